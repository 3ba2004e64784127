# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The estate of `make benchmark`: two standalone servers and a DAG of three. With one lane, servers are updated one after
# the other, so that the load of the machine does not decide whose calls move the lab's clock.
speed: 0
update: exchange-2026-10-su
settings: {mailops_exchange_lanes: 1}
hosts:
  ex1: {product: se}
  ex2: {product: "2019"}
  ex3: {product: "2019"}
  ex4: {product: "2019"}
  ex5: {product: "2019"}
dags:
  DAG1:
    members: [ex3, ex4, ex5]
    witness: fs1
    databases:
      DB01: {copies: [ex3, ex4]}
      DB02: {copies: [ex4, ex5]}
      DB03: {copies: [ex5, ex3]}
