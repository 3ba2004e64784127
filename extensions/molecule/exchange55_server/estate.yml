---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A server with components that have a setup of their own, Key Management Server and values that were tuned by hand; and a
# Small Business Server 4.5.
update: exchange55-sp4
speed: 0
weather: 1
hosts:
  mbx1:
    os: nt4
    service_pack: 3
    addons: [mailbox_manager, interorg_replication]
    custom_tuning: true
    services: {MSExchangeKMS: running, SNMP: running}
    directory_stop_minutes: 12
  sbs1: {os: nt4, service_pack: 3, edition: small_business}
settings:
  mailops_exchange_optimizer: {users: 1, server_type: [public, private, connectors]}
