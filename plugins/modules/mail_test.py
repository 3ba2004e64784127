#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action mail_test, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: mail_test
short_description: Test the mail flow through a server
version_added: 1.0.0
description:
  - Sends a test message to the server by SMTP, from the control node, and waits until it has left the server's queue.
  - On a node of a cluster, each virtual server that is online there is tested by its own address. A node without one
    needs no test.
  - With Exchange 2013 and later and O(shell), the tracking logs show when the message is in its mailbox.
  - With earlier versions, a message that has left the queue was delivered to a mailbox, passed to the next server, or
    returned to its sender, which is the recipient, too. Only somebody who opens the mailbox can see whether it is
    there.
  - A server with Exchange 5.5 accepts mail by SMTP only if it has the Internet Mail Service.
options:
  recipient:
    description:
      - Address of a mailbox that you can open. It is also the sender of the message.
    type: str
    required: true
  port:
    description:
      - Port of SMTP.
      - By default C(mailops_exchange_mail_port).
    type: int
    default: 25
  state:
    description:
      - With V(asked) no message is sent. The server only reports whether it would accept mail for O(recipient).
      - In check mode V(tested) does the same.
    type: str
    choices:
      - asked
      - tested
    default: tested
  queues:
    description:
      - Folders of the queues, by the name of the server or virtual server in capitals, as the directory has them (see
        M(mailops.exchange.directory_info)).
      - Without them, the default folder of a single server is used. That of a virtual server is unknown then.
    type: dict
    default: {}
  closed:
    description:
      - Servers that did not accept mail before the update either. For these it is no failure afterwards.
    type: list
    elements: str
    default: []
  failure:
    description:
      - Whether the task fails if mail does not flow, or only warns.
    type: str
    choices:
      - stop
      - continue
    default: stop
  timeout:
    description:
      - Seconds for the server to accept the message, and again for the message to leave its queue.
    type: int
    default: 300
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.shell.OPTION
seealso:
  - module: mailops.exchange.host_status
  - module: mailops.exchange.directory_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Test the mail flow through the server
  mailops.exchange.mail_test:
    recipient: mailtest@contoso.example
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: "mbx1: a test message was taken and has left the queue."
mail:
  description: Result for each server.
  returned: always
  type: list
  elements: dict
  contains:
    server:
      description: The host by its name in the inventory, or C(CLUSTER/GROUP).
      type: str
      returned: always
    address:
      description: Address of the SMTP server.
      type: str
      returned: always
    result:
      description:
        - V(delivered) if it is in its mailbox, V(through) if it was accepted and has left the queue or the
          organisation, V(taken) if the queue or the tracking logs could not be read, V(refused), V(returned) if it was
          accepted and not delivered, V(stuck) if it is still in the queue, V(untested).
        - V(open) or V(closed) with O(state=asked).
      type: str
      returned: always
    why:
      description: Message of the server, or what is missing; empty for a good result.
      type: str
      returned: always
    waiting:
      description: Number of messages in the queue; null if unknown.
      type: int
      returned: always
  sample:
    - server: mbx1
      address: 192.0.2.7
      result: through
      why: ""
      waiting: 0
"""
