# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For docs/development/benchmarks.md: a DAG of eight members, and a database with three copies for each.
speed: 0
update: exchange-2026-10-su
operator: {members_at_once: most}
hosts:
  ex1: {product: "2019"}
  ex2: {product: "2019"}
  ex3: {product: "2019"}
  ex4: {product: "2019"}
  ex5: {product: "2019"}
  ex6: {product: "2019"}
  ex7: {product: "2019"}
  ex8: {product: "2019"}
dags:
  DAG1:
    members: [ex1, ex2, ex3, ex4, ex5, ex6, ex7, ex8]
    witness: fs1
    databases:
      DB01: {copies: [ex1, ex2, ex3]}
      DB02: {copies: [ex2, ex3, ex4]}
      DB03: {copies: [ex3, ex4, ex5]}
      DB04: {copies: [ex4, ex5, ex6]}
      DB05: {copies: [ex5, ex6, ex7]}
      DB06: {copies: [ex6, ex7, ex8]}
      DB07: {copies: [ex7, ex8, ex1]}
      DB08: {copies: [ex8, ex1, ex2]}
