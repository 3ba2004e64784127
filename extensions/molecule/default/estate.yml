---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The cluster of KB 328839 gets a service pack and a hotfix.
update: [exchange2003-sp2, exchange2003-sp2-kb912442]
speed: 0
weather: 1
hosts:
  n1: {cluster: mail}
  n2: {cluster: mail}
clusters:
  mail:
    virtual_servers:
      EVS1: {owner: n1, preferred_owners: [n1]}
