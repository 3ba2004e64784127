# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The README's demonstration: a DAG of three servers with Subscription Edition gets a security update.
speed: 0
# It ends the same for everybody.
weather: calm
update: exchange-2026-10-su
hosts:
  ex1: {product: se, setup: {minutes: 25}}
  ex2: {product: se, setup: {minutes: 25}}
  ex3: {product: se, setup: {minutes: 25}}
dags:
  DAG1:
    members: [ex1, ex2, ex3]
    witness: fs1
    databases:
      DB01: {copies: [ex1, ex2, ex3]}
      DB02: {copies: [ex2, ex3, ex1]}
      DB03: {copies: [ex3, ex1, ex2]}
