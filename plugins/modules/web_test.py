#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action web_test, which runs on the control node."""

DOCUMENTATION = r"""
---
module: web_test
short_description: Test client access to a server over the web
version_added: 1.0.0
description:
  - Requests the health check page of each client protocol from a server with Exchange 2013 or later, as a load balancer
    does. The module changes nothing.
  - The requests come from the control node and need no logon. The certificate is not validated.
options:
  port:
    description:
      - TLS port for client connections.
      - By default C(mailops_exchange_web_port), if that is set.
      - V(0), with which a run skips this test, stands for 443 here.
    type: int
    default: 443
  before:
    description:
      - The baseline, which is RV(pages) from an earlier task. The module does not wait for pages that were already
        unhealthy.
      - With an empty mapping, no page is requested.
      - With the result of an earlier task as a baseline, the module waits until all pages that were healthy then are
        healthy again.
    type: dict
    aliases: [baseline]
  failure:
    description:
      - Whether the task fails or only warns if clients cannot reach the same pages as before.
    type: str
    aliases: [on_failure]
    choices:
      - stop
      - continue
    default: stop
  timeout:
    description:
      - Seconds to wait for the server to become healthy again.
    type: int
    default: 900
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
seealso:
  - module: mailops.exchange.mail_test
  - module: mailops.exchange.server_maintenance
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Test client access
  mailops.exchange.web_test:
  register: before

- name: Check that client access works again
  mailops.exchange.web_test:
    before: "{{ before.pages }}"
"""

RETURN = r"""
---
pages:
  description: The problem of each page, by virtual directory. The value is an empty string for a healthy page.
  returned: success
  type: dict
  sample:
    owa: ''
    ews: 503 Service Unavailable
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Clients can reach Outlook on the web, Autodiscover on ex1.
"""
