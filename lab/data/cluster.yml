# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The Cluster service. Types: System Attendant, Information Store and Message Transfer Agent [V, KB texts], the other
# Exchange types [R]. Exchange resources of a virtual server depend on the System Attendant (2003) [R]; on 2000 the
# protocols and the search depend on the Information Store [R]. Dependencies below them: KB 821833 [V].
# online/offline: seconds that the state change takes in the lab; service: the service that runs where it is online.
types:
  IP Address: {online: 1, offline: 1}
  Network Name: {online: 3, offline: 1}
  Physical Disk: {online: 3, offline: 2}
  File Share: {online: 1, offline: 1}
  Generic Service: {online: 2, offline: 2}
  Distributed Transaction Coordinator: {online: 4, offline: 3, service: MSDTC}
  Microsoft Exchange System Attendant: {online: 14, offline: 8, service: MSExchangeSA}
  Microsoft Exchange Information Store: {online: 18, offline: 15, service: MSExchangeIS}
  Microsoft Exchange Message Transfer Agent: {online: 5, offline: 4, service: MSExchangeMTA}
  Microsoft Exchange Routing Service: {online: 3, offline: 2, service: RESvc}
  Microsoft Exchange SMTP Server Instance: {online: 2, offline: 2}
  Microsoft Exchange HTTP Server Instance: {online: 2, offline: 2}
  Microsoft Search Service Instance: {online: 4, offline: 3, service: MSSEARCH}
# One resource each in the group of a virtual server, named "Exchange <kind> (<network name>)".
# once: only the first virtual server of a cluster has it (mskb 259197 [V]).
virtual_server:
  - {kind: System Attendant, type: Microsoft Exchange System Attendant}
  - {kind: Information Store, type: Microsoft Exchange Information Store, needs: System Attendant}
  - {kind: Message Transfer Agent, type: Microsoft Exchange Message Transfer Agent, needs: System Attendant, once: true}
  - {kind: Routing Service, type: Microsoft Exchange Routing Service, needs: System Attendant}
  - {kind: SMTP Virtual Server Instance, type: Microsoft Exchange SMTP Server Instance, needs: System Attendant,
     needs_2000: Information Store}
  - {kind: HTTP Virtual Server Instance, type: Microsoft Exchange HTTP Server Instance, needs: System Attendant,
     needs_2000: Information Store}
  - {kind: MS Search Instance, type: Microsoft Search Service Instance, needs: System Attendant,
     needs_2000: Information Store}
# Exchange 5.5: one group, a Generic Service resource for each service [V, Q290651]; their names and which
# depends on which: [R]. A row whose service not every node has is left out.
virtual_server_55:
  - {name: Microsoft Exchange System Attendant, service: MSExchangeSA}
  - {name: Microsoft Exchange Directory, service: MSExchangeDS, needs: MSExchangeSA}
  - {name: Microsoft Exchange Information Store, service: MSExchangeIS, needs: MSExchangeDS}
  - {name: Microsoft Exchange Message Transfer Agent, service: MSExchangeMTA, needs: MSExchangeDS}
  - {name: Microsoft Exchange Internet Mail Service, service: MSExchangeIMC, needs: MSExchangeMTA}
  - {name: Microsoft Exchange Mailbox Manager, service: MSExchangeMCA, needs: MSExchangeIS}
# What an Exchange virtual server needs to be upgraded, and what is left online for it (KB 328839).
kept_online: [IP Address, Network Name, Physical Disk, Vendor Disk]
# Other vendors' disks have types of their own [V, Q184880]. The name of this one is made up.
disks: [Physical Disk, Vendor Disk]
# Seconds: join = from the start of the service until the node is up; detect = until a dead node is given up;
# between = between two attempts, and between the old and the new owner.
timing: {join: 8, detect: 6, between: 1, service_restart: 60}
# Constant properties of groups and resources [R].
group_properties: {FailoverThreshold: 10, FailoverPeriod: 6, AutoFailbackType: 0}
resource_properties: {LooksAlivePollInterval: 5000, IsAlivePollInterval: 60000, RestartAction: 2, RestartThreshold: 3,
                      RestartPeriod: 900000, PendingTimeout: 180000}
