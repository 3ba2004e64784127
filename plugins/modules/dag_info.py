#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action dag_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: dag_info
short_description: Read the status of database availability groups (DAGs)
version_added: 1.0.0
description:
  - Reads each database availability group (DAG) of Exchange 2013 and later, with its members, its databases, and their
    active and passive copies. The module uses remote PowerShell on one Exchange server. It changes nothing.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  only:
    description:
      - Names of the DAGs to read. Defaults to all DAGs in the organization.
      - If O(only) names a single DAG, it runs up to five cmdlets per member instead, and reads no other DAG.
    type: list
    elements: str
    default: []
  dead_members:
    description:
      - Computer names of members that are permanently offline. They are ignored while their cluster node is down.
      - By default C(mailops_exchange_dead_members).
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.shell
notes:
  - The module runs five read-only cmdlets plus one per member, regardless of the number of databases. It shares many
    members among up to 8 Exchange sessions.
seealso:
  - module: mailops.exchange.database_move
  - module: mailops.exchange.organization_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read the status of the DAG
  mailops.exchange.dag_info:
    servers:
      - ex1.contoso.example
      - ex2.contoso.example
  run_once: true
  register: found

- name: Show where each database is active
  ansible.builtin.debug:
    msg: "{{ found.dags.DAG1.databases | dict2items | items2dict(value_name='value') }}"
  run_once: true
"""

RETURN = r"""
---
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: "DAG1: 3 members, 10 databases."
dags:
  description:
    - The DAGs, by name. Members are identified by their computer names, in uppercase.
  returned: success
  type: dict
  contains:
    members:
      description:
        - Each member with C(up), the state of its cluster C(node), C(site), C(fqdn), activation C(policy), C(move_now),
          C(max_active), C(max_preferred), and the components that an administrator has set inactive for maintenance
          (C(held)). C(dead) shows whether it is in O(dead_members).
        - A member that is offline for another reason has C(inactive), with the component and its requesters. A shell of
          Exchange 2013 names no requesters. The list is empty then, and the component is in C(held), too.
        - A member that has not reported its components has C(components_unread).
      type: dict
      returned: success
    manager:
      description: The member that holds the Primary Active Manager role.
      type: str
      returned: success
    witness:
      description: The witness server.
      type: str
      returned: success
    witness_works:
      description: Whether the witness share is in use, or null if no witness has a vote.
      type: bool
      returned: success
    moves_home_every:
      description: Interval in seconds at which the DAG moves databases back to their preferred copy, or null if it
        never does.
      type: float
      returned: success
    databases:
      description:
        - Each database, with the member where it is C(active), whether it is C(mounted) (null if no server reports it,
          or during a switchover), whether it is a C(recovery) database, and its C(copies) by member, each with
          C(preference), C(status), C(copy_queue), C(replay_queue), C(activation_suspended), C(lag) in seconds,
          C(index), and Exchange's C(error) if it has failed.
      type: dict
      returned: success
  sample:
    DAG1:
      members:
        EX1:
          up: true
          node: up
          site: Rome
          fqdn: ex1.contoso.example
          policy: Unrestricted
          move_now: false
          max_active: null
          max_preferred: null
          held: {}
          dead: false
      manager: EX1
      witness: FS1
      witness_works: null
      moves_home_every: 3600.0
      databases:
        DB01:
          active: EX1
          mounted: true
          recovery: false
          copies:
            EX1:
              preference: 1
              status: Mounted
              copy_queue: 0
              replay_queue: 0
              activation_suspended: false
              lag: 0.0
              index: NotApplicable
"""
