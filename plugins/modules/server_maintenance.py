#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action server_maintenance, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: server_maintenance
short_description: Put a server of Exchange 2013 or later into maintenance, or return it to service
version_added: 1.0.0
description:
  - For any work on a server. V(entered) drains and restarts transport, moves the queues to other servers or waits for
    them, and then takes all components offline, as Microsoft requires before an update.
  - A member of a database availability group first moves its databases away and is blocked for others. Its cluster node
    is paused, and the role of the primary active manager moves to another member. The task refuses if another member is
    away, if the group would lose its majority, or if a database would lose its last healthy copy.
  - On an Edge Transport server, transport is paused, so that it accepts no new mail and delivers its queues, which the
    task waits for. This needs no cmdlets.
  - A computer with only the management tools has no users. There V(entered) changes nothing and reports this, and
    V(left) starts services that an installer has left stopped.
  - Databases without a copy elsewhere stay mounted. Their users are offline until the server returns to service.
  - The original state is noted on the server, in C(C:\Windows\mailops\roll\server.json). V(left) restores it, also
    in another run from another control node, but keeps what others have requested. It also reactivates components that
    an interrupted setup has left offline, and waits until the services run and the copies of databases have caught up.
  - A server that is already out of service is read again, and anything that has returned to it is moved away again.
  - Exchange's cmdlets run on one of O(servers), and on the server itself only if no other responds. Services and the
    cluster node are managed over the connection to the host.
  - It refuses a server that another administrator has put into maintenance.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  state:
    description:
      - V(entered) takes the server out of service, V(left) returns it to service.
    type: str
    required: true
    choices:
      - entered
      - left
  name:
    description:
      - Name of the server in Exchange. By default the computer's own.
    type: str
  snap_in:
    description:
      - With O(state=left), on the only server of an organisation whose IIS does not work, run the cmdlets by Exchange's
        snap-in. It is loaded only if the server does not respond otherwise, and only returns the server to service and
        mounts its databases.
      - Microsoft warns that this "is not supported and may result in irreparable damage to your Exchange deployment"
        (U(https://learn.microsoft.com/exchange/release-notes-for-exchange-2013-exchange-2013-help)).
      - By default C(mailops_exchange_snap_in).
    type: bool
  hand_to:
    description:
      - Full names of Mailbox servers. The first one that can takes over the waiting messages of this server. Without
        any, and if it does not accept all in time, the messages wait on the server's disk until it returns to service.
        By default the other members of its database availability group, those of its site first.
    type: list
    elements: str
    default: []
  copies_left:
    description:
      - How many usable copies of each database must remain on other members. By default
        C(mailops_exchange_copies_left), without it one if the database has two copies, and two if it has more. With
        V(0) databases without a copy elsewhere may be offline.
    type: int
  dead_members:
    description:
      - Computer names of members of its group that will not return. While their cluster node is down, they do not
        prevent the maintenance of this one, as long as the cluster reports that it keeps its majority.
      - By default C(mailops_exchange_dead_members).
    type: list
    elements: str
    default: []
  at_once:
    description:
      - Computer names of members of its group that are out of service at the same time. They count as away even while
        they are still in service, and one more vote may be lost.
    type: list
    elements: str
    default: []
  wait:
    description:
      - Whether to wait until the server is healthy, with O(state=left).
    type: bool
    default: true
  copies_timeout:
    description:
      - Seconds for the copies of databases to catch up, with O(state=left). They must copy and replay what was written
        in the meantime. With Exchange 2013 and 2016 their content indexes must be complete, too.
      - The task does not wait for problems that need an administrator, such as a content index that has failed for 15
        minutes.
    type: int
    default: 3600
  queue_timeout:
    description:
      - Seconds to wait for the queues of an Edge Transport server to become empty, with O(state=entered). Remaining
        messages stay on its disk until it returns to service.
      - By default C(mailops_exchange_queue_timeout).
    type: int
  databases:
    description:
      - Whether the databases that a member has moved away become active there again once it is healthy, with
        O(state=left).
    type: bool
    default: true
  retry:
    description:
      - With O(state=left), whether to retry services and databases that did not return when the maintenance ended
        earlier. They are noted on the server until it is healthy.
    type: bool
    default: true
  tell_only:
    description:
      - Aspects that only cause a warning with O(state=left) if they are not restored, which can be mounted databases,
        and copies that have to catch up.
    type: list
    elements: str
    choices:
      - databases
      - copies
    default: []
  timeout:
    description:
      - Seconds for each cmdlet, for the queues to become empty, and for the services to run.
    type: int
    default: 600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.shell
  - mailops.exchange.step
seealso:
  - module: mailops.exchange.organization_info
  - module: mailops.exchange.update_install
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Take the server out of service
  mailops.exchange.server_maintenance:
    state: entered
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
    hand_to:
      - ex2.contoso.example
    user: exadmin@CONTOSO.EXAMPLE
    password: "{{ vault_exadmin_password }}"

- name: Return it to service
  mailops.exchange.server_maintenance:
    state: left
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
    user: exadmin@CONTOSO.EXAMPLE
    password: "{{ vault_exadmin_password }}"
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: EX1 is out of service.
before:
  description: Whether the server was C(serving).
  returned: when the server was read
  type: dict
  sample:
    serving: true
after:
  description: Whether it is C(serving) now; in check mode, whether it would be.
  returned: when the server was read
  type: dict
  sample:
    serving: false
by_hand:
  description: Commands that end the maintenance without this collection, in their order.
  returned: with O(state=entered), except for Edge Transport
  type: list
  elements: str
  version_added: 1.1.0
  sample:
    - Set-ServerComponentState EX1 -Component ServerWideOffline -Requester Maintenance -State Active
messages_left:
  description: Messages that still wait on the server, for a Mailbox server only those for others of the organisation;
    null if unknown.
  returned: with O(state=entered)
  type: int
  sample: 0
switched:
  description:
    - Times when all components of the server were offline, and when they were active again. In between, its users were
      without service. Before and afterwards its transport was drained and restarted, and mail waited.
  returned: when that has changed, not on an Edge Transport server
  type: str
  sample: "2026-11-22T22:31:07Z"
due:
  description:
    - Manual work, for the change record.
    - With O(state=entered) backups that were running at that moment.
    - With O(state=left) files of Exchange in which a setup has replaced custom settings, if no run was there when it
      ended.
  returned: when there is any
  type: list
  elements: str
  sample:
    - >-
      ex1: setup has replaced C:\Exchange\V15\Bin\EdgeTransport.exe.config, and not all of its settings are as before:
      appSettings/QueueDatabasePath. Write into the new file what is still wanted. As it was before:
      C:\Windows\mailops\configuration\15.2.1544.25\Bin\EdgeTransport.exe.config.
lifted:
  description: Components that a setup had left offline and that are active again.
  returned: with O(state=left)
  type: list
  elements: str
  sample:
    - Monitoring
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) was given
  type: dict
  sample:
    index: 2
    host: fe1
    cluster: null
    step: leave_rotation
    object: web
    phase: leave
    unpredictable: false
    reason: Users are served by the others of the set, or by nobody, while the front-end is updated.
rule:
  description: Name of the rule that keeps the server in service, the first of several.
  returned: on failure, where the rest of its availability group cannot do without it
  type: str
  sample: quorum
progress:
  description: Progress messages of the task.
  returned: on failure, after a change
  type: list
  elements: str
  sample:
    - "ex1: 3 messages wait on the server until it serves again"
"""
