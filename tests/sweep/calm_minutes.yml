# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The minutes without mail in the calm night of each topology, and that part of them in which a server could serve.
# No command writes this file: change a figure only if the planned outage is meant to change.
---
2003-sp:
  lost: {EVS1: 3.5}
  avoidable: {EVS1: 3.5}
2003-operator:
  lost: {EVS1: 4.1}
  avoidable: {EVS1: 4.1}
2003-hotfix:
  lost: {EVS1: 2.3}
  avoidable: {EVS1: 2.3}
2003-2+1:
  lost: {EVS1: 4.8, EVS2: 4.8}
  avoidable: {EVS1: 4.8, EVS2: 4.8}
2000-ap:
  lost: {EVS1: 7.7}
  avoidable: {EVS1: 7.7}
2000-aa:
  lost: {EVS1: 7.7, EVS2: 9.9}
  avoidable: {EVS1: 7.7, EVS2: 9.9}
55-cluster:
  lost: {EVS1: 8.0}
  avoidable: {EVS1: 7.3}
55-hotfix:
  lost: {EVS1: 17.4}
  avoidable: {EVS1: 17.4}
2003-single:
  lost: {s1: 6.9}
  avoidable: {}
2000-single:
  lost: {s1: 11.9}
  avoidable: {}
55-single:
  lost: {s1: 9.3}
  avoidable: {s1: 3.3}
2003-pool:
  lost: {be: 9.3, web: 24.8}
  avoidable: {be: 0.6, web: 6.2}
dag:
  lost: {DB1: 0.4, DB2: 0.4, DB3: 0.4}
  avoidable: {DB1: 0.4, DB2: 0.4, DB3: 0.4}
dag2:
  lost: {DB1: 0.4, DB2: 0.4}
  avoidable: {DB1: 0.4, DB2: 0.4}
se-two:
  lost: {DB1: 13.0, DB2: 13.0}
  avoidable: {DB1: 3.5, DB2: 3.5}
se-single:
  lost: {Mailbox Database 0336935152: 13.0}
  avoidable: {Mailbox Database 0336935152: 3.5}
cu-single:
  lost: {Mailbox Database 0336935152: 15.2}
  avoidable: {Mailbox Database 0336935152: 3.7}
quiet-2003-operator:
  lost: {EVS1: 4.1}
  avoidable: {EVS1: 4.1}
quiet-2000-ap:
  lost: {EVS1: 7.7}
  avoidable: {EVS1: 7.7}
quiet-55-cluster:
  lost: {EVS1: 8.0}
  avoidable: {EVS1: 7.3}
quiet-55-hotfix:
  lost: {EVS1: 19.6}
  avoidable: {EVS1: 19.6}
quiet-2003-single:
  lost: {s1: 6.9}
  avoidable: {}
quiet-2000-single:
  lost: {s1: 14.2}
  avoidable: {s1: 0.6}
quiet-55-single:
  lost: {s1: 8.7}
  avoidable: {s1: 2.7}
quiet-2003-pool:
  lost: {be: 9.3, web: 26.8}
  avoidable: {be: 0.6, web: 7.2}
