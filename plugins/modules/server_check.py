#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action server_check, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: server_check
short_description: Check whether a server is as healthy after its update as before
version_added: 1.0.0
description:
  - Checks everything that an administrator checks before updating the next server. For Exchange 2013 and later, this is
    what clients reach over the web, whether the databases are mounted, the copies of databases, the component states,
    the health sets, and the errors in the event logs. For earlier versions and Edge Transport servers, it is the errors
    in the event logs.
  - With the result of an earlier task, it waits until the server is as healthy as then. Earlier problems are reported,
    but not waited for.
  - Data that cannot be read is unknown, and does not make the task fail.
options:
  name:
    description:
      - Computer name of the server, if Exchange knows the host by another name.
    type: str
  servers:
    description:
      - Servers with a remote shell, by the names in their certificates and tickets. The checked server itself is used
        last. Without any, only the event logs are checked.
    type: list
    elements: str
    required: false
    default: []
  web_port:
    description:
      - Port on which the server accepts clients by TLS. With V(0) it is not tested.
      - By default C(mailops_exchange_web_port).
    type: int
    default: 443
  before:
    description:
      - RV(look) of an earlier task.
    type: dict
  services:
    description:
      - The server's services before its turn, each with RV(ignore:state) and RV(ignore:start_type).
      - If Windows has restarted by itself since the restart by the run, for instance to finish an update, manual
        services that were running are started again.
    type: dict
    default: {}
  steps:
    description: The steps of its turn. Services that they have stopped are started in the same way.
    type: list
    elements: dict
    default: []
  stop_on:
    description:
      - Aspects that make the task fail if they are worse than before. For the others it only warns, and waits for five
        minutes at most.
    type: list
    elements: str
    choices:
      - web
      - databases
      - copies
      - components
      - health
      - events
    default:
      - web
      - databases
      - copies
      - components
  remember:
    description:
      - Whether the server keeps a note of its state. With O(before) the note has the earlier state of everything that
        has become worse, until it is healthy again. M(mailops.exchange.host_look) returns it as C(unwell.before), for
        O(before).
      - Without O(before), everything that is healthy in such a note also counts as healthy in RV(look), whatever its
        current state.
      - A note from before an update counts as soon as M(mailops.exchange.update_install) has started the installer.
    type: bool
    default: false
  own_installer:
    description:
      - Whether the update is installed by other means than M(mailops.exchange.update_install). The note counts at once.
    type: bool
    default: false
  settle_timeout:
    description:
      - Seconds until everything must be healthy again.
    type: int
    default: 900
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.shell
seealso:
  - module: mailops.exchange.mail_test
  - module: mailops.exchange.server_maintenance
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Check the health of the server
  mailops.exchange.server_check:
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
  register: before

- name: Check that it is as healthy as before
  mailops.exchange.server_check:
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
    before: "{{ before.look }}"
"""

RETURN = r"""
---
look:
  description:
    - The problems, and in C(at) their time by the server's clock. C(found) has for each of C(web), C(databases),
      C(copies), C(components), C(health) and C(events) the problem of each thing, empty for none, and null if unknown,
      with the reason in C(unknown). C(certificate) is the thumbprint of the one that clients get.
    - With O(before) also new problems (C(since)), and earlier or possibly earlier ones (C(before)).
  returned: success
  type: dict
  sample:
    at: 1798000000.0
    found:
      databases:
        DB01: ''
      health:
        OWA: Unhealthy
    unknown: {}
due:
  description:
    - Problems that need attention, but do not make the task fail. This includes problems that may have existed before,
      and another certificate for the clients.
    - Without O(before), problems since an earlier update after which the server was not as healthy as before.
  returned: when there is any
  type: list
  elements: str
  sample:
    - >-
      ex1 is not as well as before its update: the health set OWA is Unhealthy. On EX1: Get-ServerHealth EX1 -HealthSet
      OWA names the monitors.
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: ex1 is as well as before its update.
"""
