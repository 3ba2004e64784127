#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action server_maintenance, which runs on the control node."""

DOCUMENTATION = r"""
---
module: server_maintenance
short_description: Put a server with Exchange 2013 or later into maintenance mode, or take it out
version_added: 1.0.0
description:
  - Puts a server with Exchange 2013 or later into maintenance mode, or takes it out. The module drains transport,
    switches over a DAG member's databases, and takes all components offline. It installs nothing, so it suits any
    maintenance.
  - Databases without another copy stay mounted. Their users are offline until the server is taken out of maintenance
    mode.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  state:
    description:
      - V(entered) puts the server into maintenance mode. V(left) takes it out of maintenance mode.
      - V(entered) drains and restarts transport, redirects the queues to other servers or waits for them to empty, and
        then takes all components offline, as Microsoft requires before an update.
      - If the server is already in maintenance mode, the module checks it again and moves off anything that has moved
        back to it. It fails if the server has a copy of a database whose active copy is on a member that is down,
        unless an installation has broken off there.
      - V(left) also reactivates components that an interrupted Setup left offline, and waits until the services are
        running and the database copies have caught up.
    type: str
    required: true
    choices:
      - entered
      - left
  name:
    description:
      - Name of the server in Exchange. Defaults to the computer name.
    type: str
  snap_in:
    description:
      - Whether O(state=left) may use the Exchange snap-in when IIS is not working on the only server in the
        organization. The snap-in is loaded only if the server does not respond otherwise, and is used only to end
        maintenance mode and mount the databases.
      - Microsoft warns that this "is not supported and may result in irreparable damage to your Exchange deployment"
        (U(https://learn.microsoft.com/exchange/release-notes-for-exchange-2013-exchange-2013-help)).
      - By default C(mailops_exchange_snap_in).
    type: bool
  hand_to:
    description:
      - FQDNs of Mailbox servers to redirect queued messages to. The first available one is used. If there is none, or
        it does not accept all messages in time, they stay on disk until maintenance mode ends. Defaults to the other
        DAG members, starting with those in the same site.
      - With O(step), the members of the server's DAG that are in service come before any other server.
    type: list
    elements: str
    aliases: [redirect_to]
    default: []
  standby_copies:
    description:
      - Whether a database with no other target may switch over to a copy that is blocked or suspended for automatic
        activation, or to a member at its C(MaximumPreferredActiveDatabases). A lagged copy is never used.
      - By default C(mailops_exchange_standby_copies).
    type: bool
  copies_left:
    description:
      - Number of usable copies of each database that must remain on other members. By default
        C(mailops_exchange_copies_left), or else one for a database with two copies, and two for a database with more.
        With V(0), databases without another copy may go offline.
    type: int
    aliases: [min_remaining_copies]
  dead_members:
    description:
      - Computer names of DAG members that are permanently offline. While their cluster node is down, they do not block
        maintenance mode on this server, as long as the cluster reports that it keeps quorum.
      - By default C(mailops_exchange_dead_members).
    type: list
    elements: str
    default: []
  at_once:
    description:
      - Computer names of DAG members that go into maintenance mode at the same time. They count as unavailable even
        while they are still in service, and the DAG must be able to lose one more vote.
    type: list
    elements: str
    aliases: [concurrent_members]
    default: []
  wait:
    description:
      - Whether to wait until the server is healthy, with O(state=left).
    type: bool
    default: true
  copies_timeout:
    description:
      - Seconds to wait for the database copies to catch up, with O(state=left). They must copy and replay the logs
        written in the meantime. On Exchange 2013 and 2016, their content indexes must also be complete.
      - The task does not wait for problems that need an administrator, such as a content index that has been in a
        failed state for 15 minutes.
    type: int
    default: 3600
  queue_timeout:
    description:
      - Seconds to wait for the queues of an Edge Transport server to drain, with O(state=entered). Remaining messages
        stay on its disk until maintenance mode ends.
      - By default C(mailops_exchange_queue_timeout).
    type: int
  databases:
    description:
      - Whether the databases that were switched over fail back to the member once it is healthy, with O(state=left).
    type: bool
    default: true
  retry:
    description:
      - Whether O(state=left) retries services and databases that did not come back when maintenance mode ended earlier.
        The state file lists them until the server is healthy.
    type: bool
    default: true
  tell_only:
    description:
      - Aspects that only cause a warning if O(state=left) cannot restore them. This can apply to mounting databases and
        to copies catching up.
    type: list
    elements: str
    aliases: [warn_only]
    choices:
      - databases
      - copies
    default: []
  timeout:
    description:
      - Seconds to wait for each cmdlet, for the queues to drain, and for the services to start.
    type: int
    default: 600
  service_timeout:
    description:
      - Seconds to wait for the transport service to stop or start, if the task or the site sets more than O(timeout).
      - By default C(mailops_exchange_service_timeout).
    type: int
    version_added: 1.9.0
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.shell
  - mailops.exchange.step
notes:
  - On a member of a database availability group (DAG), the module first switches over the active databases and blocks
    activation. It pauses the cluster node and moves the Primary Active Manager role to another member. The task fails
    if another member is unavailable, if the DAG would lose quorum, or if a database would lose its last healthy copy.
  - The module warns if the server is the last working one for a client protocol or for incoming mail.
  - The task fails if another administrator has put the server into maintenance mode.
  - The module waits for a running installer, whoever has started it, and fails if that does not end. V(left) waits up
    to two hours, and V(entered) ten minutes.
  - V(left) fails if Setup has broken off, or if a security update is half installed. If the server was already in
    service like that, the module only warns.
  - The original state is saved on the server, in C(C:\Windows\mailops\roll\server.json). V(left) restores it, even in a
    different run or from a different control node, and keeps component states set by other requesters.
  - If the cmdlets do not work yet, V(left) shows the manual commands and retries for 30 minutes, once per server and
    run. It does not retry after a refused logon, a missing role or wrong settings, nor without the saved state.
  - On an Edge Transport server, the module pauses transport so that it accepts no new mail, and waits for the queues to
    drain. This requires no cmdlets.
  - V(left) fails for an Edge Transport server whose C(ServerWideOffline) is still inactive. It lists a follow-up task
    instead if the check C(in_service) is overridden. It does the same if this collection began the maintenance, and
    either the requester is not Setup's (C(Functional)), or a later hook may bring the server online.
  - A computer with only the management tools has no users. On such a computer, V(entered) changes nothing and says so,
    and V(left) starts services that an installer left stopped.
  - The Exchange cmdlets run on one of O(servers), and on the server itself only if no other server responds. Services
    and the cluster node are managed over the connection to the host.
seealso:
  - module: mailops.exchange.organization_info
  - module: mailops.exchange.update_install
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# With the account of the connection.
- name: Put the server into maintenance mode
  mailops.exchange.server_maintenance:
    state: entered
    servers:
      - ex2.contoso.example

- name: Take the server out of maintenance mode
  mailops.exchange.server_maintenance:
    state: left
    servers:
      - ex2.contoso.example

# With another account, and a server for the queued messages.
- name: Put the server into maintenance mode
  mailops.exchange.server_maintenance:
    state: entered
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
    hand_to:
      - ex2.contoso.example
    user: exadmin@CONTOSO.EXAMPLE
    password: "{{ vault_exadmin_password }}"

- name: Take the server out of maintenance mode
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
extends_documentation_fragment:
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: EX1 is in maintenance mode.
before:
  description: Whether the server was in service (C(serving)) before the task.
  returned: when the server was read
  type: dict
  sample:
    serving: true
after:
  description: Whether the server is in service (C(serving)) after the task. In check mode, this is a prediction.
  returned: when the server was read
  type: dict
  sample:
    serving: false
by_hand:
  description: Commands to end maintenance mode manually, in order.
  returned: with O(state=entered), except for Edge Transport
  type: list
  elements: str
  version_added: 1.1.0
  sample:
    - Set-ServerComponentState EX1 -Component ServerWideOffline -Requester Maintenance -State Active
messages_left:
  description: Number of messages still queued on the server, or null if unknown. On a Mailbox server, only messages for
    other servers in the organization are counted.
  returned: with O(state=entered)
  type: int
  sample: 0
switched:
  description:
    - When all server components went offline, and when they were active again. The time in between is user downtime.
      Before and after it, mail was queued while transport was drained and restarted.
  returned: when the component state changed, except on an Edge Transport server
  type: str
  sample: "2026-11-22T22:31:07Z"
due:
  description:
    - Follow-up tasks for the change record.
    - With O(state=entered), these are the backups that were running at the time.
    - With O(state=left), these are the Exchange files in which Setup overwrote custom settings, if no run was active
      when Setup finished, copies that were suspended meanwhile, and failbacks that Exchange has suppressed.
  returned: when there are such problems
  type: list
  elements: str
  sample:
    - >-
      ex1: Setup replaced C:\Exchange\V15\Bin\EdgeTransport.exe.config, and these settings changed:
      appSettings/QueueDatabasePath. Reapply the ones you still need. The previous file:
      C:\Windows\mailops\configuration\15.2.1544.25\Bin\EdgeTransport.exe.config.
stranded:
  description: Databases that have no mail, because they cannot be moved off a DAG member that is down.
  returned: with O(state=left), if there are any
  type: list
  elements: str
  sample: [DB01]
  version_added: 1.8.0
lifted:
  description: Components that Setup had left offline and that were reactivated.
  returned: with O(state=left)
  type: list
  elements: str
  sample:
    - Monitoring
rule:
  description: Name of the rule that blocks maintenance mode. If several rules apply, this is the first.
  returned: on failure, when the DAG cannot spare the server
  type: str
  sample: quorum
progress:
  description: Progress messages of the task.
  returned: on failure, after a change
  type: list
  elements: str
  sample:
    - "ex1: 3 messages stay queued on the server until it is back in service"
"""
