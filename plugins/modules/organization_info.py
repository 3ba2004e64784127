#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action organization_info, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: organization_info
short_description: Read the servers and databases of Exchange 2013 and later, and what is wrong with them
version_added: 1.0.0
description:
  - Reads all servers of the organisation through the remote shell of one Exchange server, as the Exchange Management
    Shell does, with product, cumulative update, edition and site. For each Mailbox server it also reads inactive
    components and who requested that, services, health, queues, certificates and databases.
  - RV(problems) lists all problems, each with its remedy. A problem is no failure.
  - It sends cmdlets with their parameters, no script, and only cmdlets that read.
  - The directory knows the cumulative update of a server, not its security updates.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  only:
    description:
      - Names of the servers to read. By default all of the organisation.
    type: list
    elements: str
    default: []
  aspects:
    description:
      - What to read in addition to the list of servers. Each aspect but V(databases), V(rights) and V(routes) needs a
        request for every server.
      - V(rights) checks, without changing anything, whether the account may use the cmdlets that put a server into
        maintenance.
    type: list
    elements: str
    choices:
      - components
      - services
      - health
      - queues
      - certificates
      - connectors
      - databases
      - overrides
      - rights
      - routes
    default:
      - components
      - services
      - health
      - queues
      - certificates
      - databases
      - overrides
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.shell
seealso:
  - module: mailops.exchange.directory_info
  - module: mailops.exchange.exchange_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Check whether the organisation is ready for an update
  mailops.exchange.organization_info:
    servers:
      - ex1.contoso.example
      - ex2.contoso.example
    user: reader@CONTOSO.EXAMPLE
    password: "{{ vault_reader_password }}"
  run_once: true
  register: found

- name: Fail if there are problems
  ansible.builtin.assert:
    that: found.problems | length == 0
    fail_msg: "{{ found.problems | map(attribute='what') | join('; ') }}"
  run_once: true

- name: Find out who has taken components of a server out of service
  mailops.exchange.organization_info:
    servers:
      - ex2.contoso.example
    only:
      - ex1
    aspects:
      - components
  run_once: true
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: 3 Exchange servers, no problems.
organization:
  description: Data from the organisation's cmdlets.
  returned: success
  type: dict
  contains:
    asked:
      description: The server that responded.
      type: str
      returned: always
    servers:
      description:
        - Name of each server in capitals. An Edge Transport server, and one older than Exchange 2013, only has the
          entries up to RV(organization.servers.activation_policy).
        - An aspect that could not be read from a server is null, and a problem.
      type: dict
      returned: always
      contains:
        name:
          description: The name.
          type: str
          returned: always
        fqdn:
          description: DNS name in small letters.
          type: str
          returned: always
        product:
          description: V(2013), V(2016), V(2019) or V(se); null for an older one.
          type: str
          returned: always
        cumulative_update:
          description: For example V(CU15), V(RTM); null if unknown.
          type: str
          returned: always
        newest_update:
          description:
            - The last security update that the collection knows for that cumulative update, with C(name) and C(build);
              null if it gets none any more. Downloaded packages do not count here.
            - M(mailops.exchange.exchange_info) and the playbook C(mailops.exchange.verify) show whether the server has
              it.
          type: dict
          returned: always
        version:
          description: Version of the cumulative update. Security updates do not change it.
          type: str
          returned: always
        edition:
          description: V(Standard), V(Enterprise), or one of these with V(Evaluation) behind it.
          type: str
          returned: always
        roles:
          description: V(mailbox), V(edge), V(clientaccess).
          type: list
          elements: str
          returned: always
        mitigations:
          description: Mitigations that Exchange's own service has applied, such as V(M2.1.0).
          type: list
          elements: str
          returned: always
        site:
          description: The site of Active Directory.
          type: str
          returned: always
        dag:
          description: The database availability group; null if it is in none.
          type: str
          returned: always
        activation_policy:
          description: Whether copies of databases may be activated there by themselves, V(Unrestricted),
            V(IntrasiteOnly) or V(Blocked).
          type: str
          returned: always
        components:
          description:
            - Name of each component that is inactive, or that is requested to be inactive or draining, with C(state),
              and with the requests in the C(registry) of the server and in the C(directory).
          type: dict
          returned: when asked for by O(aspects)
        services:
          description: Services that its roles need and that do not run.
          type: list
          elements: str
          returned: when asked for by O(aspects)
        health:
          description: Health sets that are not healthy.
          type: list
          elements: str
          returned: when asked for by O(aspects)
        queues:
          description: Queues that hold messages, with C(name), C(messages), C(delivery), C(status), C(next_hop) and
            C(last_error).
          type: list
          elements: dict
          returned: when asked for by O(aspects)
        certificates:
          description:
            - Certificates that Exchange uses or may use, with C(thumbprint), C(subject), DNS C(names), C(services) and
              C(ends).
            - The remote shell does not return which services use a certificate. V(SMTP), for mail between the servers,
              and V(server-to-server authentication) are found by other cmdlets. C(services) is empty if no use is
              known. The certificates of IIS are in RV(mailops.exchange.preflight_facts#module:facts.web_certificates).
          type: list
          elements: dict
          returned: when asked for by O(aspects)
        unread_certificates:
          description: How many further certificates cannot be read.
          type: int
          returned: when V(certificates) are asked for by O(aspects)
        connectors:
          description:
            - Receive connectors with C(name), C(role), the transport service that they belong to, and C(bindings),
              addresses with ports.
          type: list
          elements: dict
          returned: when asked for by O(aspects)
    databases:
      description:
        - Name of each mailbox database with C(server), C(mounted), C(size) in bytes, C(last_full_backup), whether a
          backup of it is under way (C(backup_running)), C(copies), whether it has any, and whether it is for
          C(recovery).
      type: dict
      returned: always; null when not asked for by O(aspects)
    lacking:
      description:
        - Cmdlets that the maintenance of a server needs, but that the account may not use; null if O(aspects) does not
          include them.
      type: list
      elements: str
      returned: always
    overrides:
      description:
        - Overridden settings, with C(name) and C(parameters).
        - Null if O(aspects) does not include them, or if the account may not see them.
      type: list
      elements: dict
      returned: always
    routes:
      description:
        - The sites through which mail between others is relayed (C(hub_sites)), and the source servers of each Send
          connector (C(send_connectors)); null if O(aspects) does not include them.
      type: dict
      returned: always
    authentication:
      description:
        - Thumbprint of the certificate of server-to-server authentication, the same for all servers. Empty if none is
          set, null if unknown or not in O(aspects).
      type: str
      returned: always
  sample:
    asked: ex1.contoso.example
    servers:
      EX1:
        name: EX1
        fqdn: ex1.contoso.example
        product: se
        cumulative_update: RTM
        newest_update:
          name: exchange-2026-12-su
          build: 15.2.2562.58
        version: 15.2.2562.17
        edition: Standard
        roles:
          - mailbox
        site: Rome
        dag: null
        activation_policy: Unrestricted
        components:
          HubTransport:
            state: Draining
            registry:
              Maintenance: Draining
            directory:
              Maintenance: Draining
        services: []
        health: []
        queues: []
        certificates:
          - thumbprint: 78E1BE82F683EE6D8CB9B9266FC1185AE0890C41
            subject: CN=mail.contoso.example
            names:
              - mail.contoso.example
              - autodiscover.contoso.example
            services:
              - SMTP
            ends: "2027-12-30T14:39:08+00:00"
        unread_certificates: 0
    databases: null
    authentication: 5B1C6E2D0F4A83977E60B1D2C3A4F5061728394A
problems:
  description: Problems that need attention, each with C(what) and C(remedy).
  returned: success
  type: list
  elements: dict
  sample:
    - what: "EX1: HubTransport is Draining by request of Maintenance"
      remedy: >-
        unless an administrator is working on the server: Set-ServerComponentState EX1 -Component HubTransport
        -Requester Maintenance -State Active
"""
