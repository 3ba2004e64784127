# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For docs/speed.md: twelve sites with one standalone server each.
speed: 0
update: exchange-2026-10-su
operator: {sites_at_once: most}
hosts:
  ex1: {product: "2019", site: site1}
  ex2: {product: "2019", site: site2}
  ex3: {product: "2019", site: site3}
  ex4: {product: "2019", site: site4}
  ex5: {product: "2019", site: site5}
  ex6: {product: "2019", site: site6}
  ex7: {product: "2019", site: site7}
  ex8: {product: "2019", site: site8}
  ex9: {product: "2019", site: site9}
  ex10: {product: "2019", site: site10}
  ex11: {product: "2019", site: site11}
  ex12: {product: "2019", site: site12}
