# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Everything is well but for one thing: the server has a security update that is newer than the cumulative update.
speed: 0
update: exchange2019-cu15
directory: {prepared_for: exchange2019-cu15}
hosts:
  ex1: {product: "2019", build: 15.2.1544.36}
