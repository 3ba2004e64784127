#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action organization_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: organization_info
short_description: Read the servers, databases and health of an organization with Exchange 2013 or later
version_added: 1.0.0
description:
  - Reads the product, cumulative update, edition and site of every server with Exchange 2013 or later, and the health
    of each Mailbox server. The module changes nothing.
  - RV(problems) lists all problems, each with its remedy. Problems do not fail the task.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  only:
    description:
      - Names of the servers to read. Defaults to all servers in the organization.
    type: list
    elements: str
    default: []
  aspects:
    description:
      - What to read in addition to the list of servers. Every aspect except V(databases), V(rights) and V(routes) needs
        one request per server.
      - V(rights) checks whether the account is allowed to run the cmdlets for maintenance mode. It changes nothing.
      - For each Mailbox server, the default reads inactive components and their requesters, services, health sets,
        queues, certificates and databases.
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
notes:
  - Active Directory shows a server's cumulative update, but not its security updates.
  - Like the Exchange Management Shell, the module uses remote PowerShell on one Exchange server. It sends only
    read-only cmdlets with their parameters, never a script.
seealso:
  - module: mailops.exchange.directory_info
  - module: mailops.exchange.exchange_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Check whether the organization is ready for an update
  mailops.exchange.organization_info:
    servers:
      - ex1.contoso.example
      - ex2.contoso.example
  run_once: true
  register: found

- name: Fail if there are problems
  ansible.builtin.assert:
    that: found.problems | length == 0
    fail_msg: "{{ found.problems | map(attribute='what') | join('; ') }}"
  run_once: true

- name: Find out who set server components to inactive
  mailops.exchange.organization_info:
    servers:
      - ex2.contoso.example
    only:
      - ex1
    aspects:
      - components
    user: reader@CONTOSO.EXAMPLE
    password: "{{ vault_reader_password }}"
  run_once: true
"""

RETURN = r"""
---
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: 3 Exchange servers, no problems.
organization:
  description: The data returned by the cmdlets.
  returned: success
  type: dict
  contains:
    asked:
      description: The server that responded.
      type: str
      returned: always
    servers:
      description:
        - The servers, by name in uppercase. Edge Transport servers and servers older than Exchange 2013 have only the
          entries up to RV(organization.servers.activation_policy).
        - An aspect that could not be read from a server is null, and is reported as a problem.
      type: dict
      returned: always
      contains:
        name:
          description: Name of the server.
          type: str
          returned: always
        fqdn:
          description: DNS name in lowercase.
          type: str
          returned: always
        product:
          description: The Exchange product, which is V(2013), V(2016), V(2019) or V(se). Null for an older version.
          type: str
          returned: always
        cumulative_update:
          description: The cumulative update, such as V(CU15) or V(RTM), or null if unknown.
          type: str
          returned: always
        newest_update:
          description:
            - The latest security update that the collection knows for this cumulative update, with C(name) and
              C(build). Null if it no longer receives security updates. Downloaded packages are not considered.
            - To see whether the server has this update, use M(mailops.exchange.exchange_info) or the
              C(mailops.exchange.verify) playbook.
          type: dict
          returned: always
        version:
          description: Version of the cumulative update. Security updates do not change it.
          type: str
          returned: always
        edition:
          description: The edition, which is V(Standard) or V(Enterprise), optionally followed by V(Evaluation).
          type: str
          returned: always
        roles:
          description: The server roles, from V(mailbox), V(edge) and V(clientaccess).
          type: list
          elements: str
          returned: always
        mitigations:
          description: Mitigations applied by the Exchange Emergency Mitigation service, such as V(M2.1.0).
          type: list
          elements: str
          returned: always
        blocked_mitigations:
          description: Mitigations that an administrator has blocked, so that this service does not apply them.
          type: list
          elements: str
          returned: always
          version_added: 3.0.0
        site:
          description: The Active Directory site.
          type: str
          returned: always
        dag:
          description: The server's database availability group (DAG), or null if it has none.
          type: str
          returned: always
        activation_policy:
          description: The automatic activation policy for database copies, which is V(Unrestricted), V(IntrasiteOnly)
            or V(Blocked).
          type: str
          returned: always
        components:
          description:
            - Components that are inactive, or requested to be inactive or draining, by name. Each has its C(state), and
              the requests in the server's C(registry) and in Active Directory (C(directory)). C(requests) has those
              that count. For an active component, the registry overrules the directory.
            - A shell of Exchange 2013 names no requesters. C(unread_requests) then has the number of requests.
          type: dict
          returned: when requested in O(aspects)
        services:
          description: Services that the server's roles require but that are not running.
          type: list
          elements: str
          returned: when requested in O(aspects)
        health:
          description: Unhealthy health sets.
          type: list
          elements: str
          returned: when requested in O(aspects)
        queues:
          description: Queues that hold messages, with C(name), C(messages), C(delivery), C(status), C(next_hop) and
            C(last_error).
          type: list
          elements: dict
          returned: when requested in O(aspects)
        certificates:
          description:
            - Certificates that Exchange uses or may use, with C(thumbprint), C(subject), DNS C(names), C(services) and
              expiration date (C(ends)).
            - Remote PowerShell does not report which services use a certificate. Other cmdlets identify the
              certificates for V(SMTP) between the servers and for V(server-to-server authentication). C(services) is
              empty if no use is known. It does not show which certificates IIS uses.
          type: list
          elements: dict
          returned: when requested in O(aspects)
        unread_certificates:
          description: Number of additional certificates that could not be read.
          type: int
          returned: when O(aspects) includes V(certificates)
        connectors:
          description:
            - Receive connectors, each with its C(name), its transport service (C(role)), and its addresses and ports
              (C(bindings)).
          type: list
          elements: dict
          returned: when requested in O(aspects)
    databases:
      description:
        - The mailbox databases, by name. Each has C(server), C(mounted), C(size) in bytes and C(last_full_backup), and
          shows whether a backup is in progress (C(backup_running)), whether it has C(copies), and whether it is a
          C(recovery) database.
        - Since version 1.6.0, each also has C(last_incremental_backup) and C(last_differential_backup).
        - Null if they could not be read. So is C(backup_running) if Exchange does not report it.
      type: dict
      returned: always; null unless requested in O(aspects)
    lacking:
      description:
        - Cmdlets that maintenance mode requires but that the account is not allowed to run. Null unless requested in
          O(aspects).
      type: list
      elements: str
      returned: always
    overrides:
      description:
        - Setting overrides, each with C(name) and C(parameters).
        - The value is null unless requested in O(aspects), or if the account cannot view the overrides.
      type: list
      elements: dict
      returned: always
    routes:
      description:
        - The hub sites that relay mail between other sites (C(hub_sites)), and the source servers of each Send
          connector (C(send_connectors)). Null unless requested in O(aspects).
      type: dict
      returned: always
    authentication:
      description:
        - Thumbprint of the Auth certificate for server-to-server authentication, which all servers share. Empty if none
          is set, and null if it is unknown or not requested in O(aspects).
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
