# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A month's updates from Windows Update roll through a DAG, in the same maintenance as Exchange's security update.
speed: 0
update: [exchange-2026-10-su, windows-updates]
hosts:
  ex1: {product: "2019"}
  ex2: {product: "2019"}
  ex3: {product: "2019"}
dags:
  DAG1:
    members: [ex1, ex2, ex3]
    witness: fs1
    databases:
      DB01: {copies: [ex1, ex2]}
      DB02: {copies: [ex2, ex3]}
      DB03: {copies: [ex3, ex1]}
