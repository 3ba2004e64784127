#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action host_status, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: host_status
short_description: "Internal: Read the current state of a mail server"
version_added: 1.0.0
description:
  - Reads once whether Exchange runs, where virtual servers are online, and which services are stopped although they
    should run.
  - It changes nothing and never fails. Data that cannot be read is reported as such.
  - The playbook C(apply) reads every server in this way after a failure, for the end of the change record.
options:
  set:
    description:
      - Name of the load-balanced set of a front-end, to tell whether it is in the rotation.
    type: str
  method:
    description:
      - How the front-end leaves and joins its set.
    type: str
    choices:
      - auto
      - nlb
      - hook
      - none
    default: auto
  web_port:
    description:
      - Port on which clients reach the server over the web. With 0, that is not tested.
    type: int
    default: 0
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.shell.OPTION
seealso:
  - module: mailops.exchange.cluster_info
  - module: mailops.exchange.exchange_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Test the mail flow
  mailops.exchange.host_status:
  register: now
"""

RETURN = r"""
---
msg:
  description: State of the host, in a sentence.
  returned: always
  type: str
  sample: "The Cluster service is running; EVS1 is online on N1."
standing:
  description: State of the host.
  returned: always
  type: dict
  contains:
    exchange:
      description:
        - V(running), V(starting), V(partly) or V(stopped), by the services of Exchange that start with Windows.
        - V(tools) for a computer with only the management tools; null without Exchange, and on a node of a cluster.
      type: str
      returned: when the host was reachable
    stopped:
      description: Services that should run and do not. These are services of Exchange, and those that a run has
        stopped.
      type: list
      elements: str
      returned: when the host was reachable
    rotation:
      description: V(in), V(out) or V(draining) for a front-end of O(set), else null.
      type: str
      returned: when the host was reachable
    cluster:
      description:
        - Null, or C(name), C(node), C(service) (the state of the Cluster service) and C(virtual_servers) (group with
          its C(owner) and C(state)).
      type: dict
      returned: when the host was reachable
    today:
      description:
        - Null, or for Exchange 2013 and later C(service) (V(in), V(out) or V(unknown)), C(databases) (each one with a
          copy on the server, and whether it is mounted here or elsewhere) and C(by_hand), the commands that return the
          server to service, in their order. C(missing) has the stopped services without which no mail flows there,
          C(unreached) what clients cannot reach over the web, if that was tested.
      type: dict
      returned: when the host was reachable
    problem:
      description: Data that could not be read, and why; empty for none.
      type: str
      returned: always
  sample:
    exchange:
    stopped: []
    rotation:
    cluster:
      name: MAIL
      node: N1
      service: running
      virtual_servers:
        EVS1:
          owner: N1
          state: online
    today:
    problem: ""
"""
