#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action nlb_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: nlb_info
short_description: Read the status of a front-end server in its load-balanced pool
version_added: 1.0.0
description:
  - Checks whether Network Load Balancing (NLB) is configured on the host, and whether the host accepts new client
    connections. The module changes nothing.
options:
  set:
    description:
      - Name of the load-balanced pool that the host belongs to.
      - Without a pool, RV(rotation) is null, and a host without Network Load Balancing is not an error.
      - By default C(mailops_exchange_load_balanced), if that is set.
    type: str
    aliases: [pool]
  method:
    description:
      - How pool members leave and join the rotation.
      - V(auto) and V(nlb) use Network Load Balancing on the host, which must be configured if O(set) is specified.
      - V(hook) means that custom tasks control a load balancer. Only those tasks can determine the state of the host,
        so this module returns null for it.
      - V(none) means that nothing takes the host out of the rotation.
      - By default C(mailops_exchange_rotation), if that is set.
    type: str
    choices:
      - auto
      - nlb
      - hook
      - none
    default: auto
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.reach
notes:
  - The state is read from WMI if available, and otherwise from the output of C(wlbs query). If it is ambiguous, it is
    reported as V(unknown).
seealso:
  - module: mailops.exchange.nlb_node
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read the status of the front-end server in the pool named web
  mailops.exchange.nlb_info:
    set: web
  register: found

- name: Show the status
  ansible.builtin.debug:
    msg: "{{ found.rotation.state }}"
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.COMMAND
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: "Network Load Balancing: converged."
rotation:
  description: Status of the host in its pool, in the format that the plan needs. Null without O(set).
  returned: success
  type: dict
  contains:
    set:
      description: Name of the pool.
      type: str
      returned: always
    method:
      description: How the host leaves and joins the pool, which is V(nlb), V(hook) or V(none).
      type: str
      returned: always
    state:
      description: State of the host, which is V(in), V(out), V(draining) or V(unknown). Null with V(hook).
      type: str
      returned: always
    held:
      description: Whether the collection is keeping the host out of the rotation, according to the state file on the
        host.
      type: bool
      returned: with V(nlb)
  sample:
    set: web
    method: nlb
    state: in
    held: false
balancing:
  description: Status of Network Load Balancing, or null if it is not configured or was not read.
  returned: success
  type: dict
  contains:
    present:
      description: Whether Network Load Balancing is configured on the host.
      type: bool
      returned: always
    state:
      description: The NLB state, which is V(stopped), V(suspended), V(draining), V(converging), V(converged) or
        V(unknown).
      type: str
      returned: always
    source:
      description: Source of the state, which is V(number) for WMI, V(words) for program output, or V(none).
      type: str
      returned: always
    clusters:
      description:
        - The NLB clusters that the host belongs to, each with its address and whether the host joins it at startup.
      type: list
      elements: dict
      returned: always
    held:
      description: Whether the collection is keeping the host out of the rotation, according to the state file on the
        host.
      type: bool
      returned: always
  sample:
    present: true
    state: converged
    source: number
    clusters:
      - address: 10.20.1.10
        starts_with_windows: true
    held: false
"""
