#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action mail_test, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: mail_test
short_description: Test mail flow through a server
version_added: 1.0.0
description:
  - Sends a test message from the control node to the server over SMTP, and waits until it has left the server's queue.
  - On Exchange 2013 and later with O(shell), the message tracking logs confirm delivery to the mailbox. Otherwise the
    module does not prove delivery.
options:
  recipient:
    description:
      - Address of a mailbox that you can open. It is also the sender of the message.
      - By default C(mailops_exchange_mail_test), if that is set.
    type: str
    required: true
  port:
    description:
      - SMTP port.
      - By default C(mailops_exchange_mail_port).
    type: int
    default: 25
  state:
    description:
      - With V(asked), no message is sent. The module only checks whether the server would accept mail for O(recipient).
      - In check mode, V(tested) does not send a message either, and performs only this check.
    type: str
    choices:
      - asked
      - tested
    default: tested
  queues:
    description:
      - Queue folders from Active Directory, by server or virtual server name in uppercase (see
        M(mailops.exchange.directory_info)).
      - Without this option, a standalone server's default folder is used, and the folder of a virtual server is
        unknown.
    type: dict
    default: {}
  closed:
    description:
      - Servers that already refused mail before the update. The task does not fail if they still refuse it.
    type: list
    elements: str
    aliases: [already_refusing]
    default: []
  failure:
    description:
      - Whether the task fails or only warns if mail does not flow.
    type: str
    aliases: [on_failure]
    choices:
      - stop
      - continue
    default: stop
  updates:
    description:
      - Only the collection's roles need this option.
      - Catalogue keys of the updates that the server has got.
      - With it, a failure is saved in the server's state file until a later test passes. Meanwhile, no run installs
        these updates on another server.
    type: list
    elements: str
    version_added: 1.7.0
  timeout:
    description:
      - Seconds to wait for the server to accept the message, and again for the message to leave the queue.
    type: int
    default: 300
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.shell.OPTION
notes:
  - Up to Exchange 2003, a message that has left the queue was delivered, relayed to the next server, or returned to the
    sender, which is also the recipient. To confirm delivery, open the mailbox.
  - On a cluster node of Exchange 2003 or earlier, each virtual server that is online there is tested at its own
    address. A node without one is not tested.
  - An Exchange 5.5 server accepts SMTP mail only if it has the Internet Mail Service.
seealso:
  - module: mailops.exchange.directory_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Test mail flow through the server
  mailops.exchange.mail_test:
    recipient: mailtest@contoso.example
"""

RETURN = r"""
---
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: "mbx1: a test message was accepted and has left the queue."
mail:
  description: Result for each server.
  returned: always
  type: list
  elements: dict
  contains:
    server:
      description: Inventory name of the host, or C(CLUSTER/GROUP).
      type: str
      returned: always
    address:
      description: Address of the SMTP server.
      type: str
      returned: always
    result:
      description:
        - Result of the test. V(delivered) means that the message is in the mailbox. V(through) means that it was
          accepted and has left the queue or the organization. V(taken) means that the queue or the tracking logs could
          not be read. V(returned) means that it was accepted but not delivered. V(stuck) means that it is still in the
          queue. V(refused) means that it was rejected, and V(untested) that no test was possible, as for an address
          that the server already rejected before the update.
        - With O(state=asked), the result is V(open) or V(closed).
      type: str
      returned: always
    why:
      description: The server's response, or what is missing. Empty if the test passed.
      type: str
      returned: always
    waiting:
      description: Number of messages in the queue, or null if unknown.
      type: int
      returned: always
  sample:
    - server: mbx1
      address: 192.0.2.7
      result: through
      why: ""
      waiting: 0
"""
