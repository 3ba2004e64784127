# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Two single Mailbox servers of today get the security update of October 2026: one name, and for each server its package.
speed: 0
weather: calm
update: exchange-2026-10-su
hosts:
  ex1: {product: se, start_types: {MSExchangePop3: automatic}, setup: {minutes: 25}}
  ex2: {product: "2019", build: 15.2.1748.24, setup: {minutes: 25, exit_code: 3010}}
