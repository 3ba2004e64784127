#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action virtual_server, which runs on the control node."""

DOCUMENTATION = r"""
---
module: virtual_server
short_description: Upgrade an Exchange virtual server to the version of its node, or bring it back online
version_added: 1.0.0
description:
  - Upgrades an Exchange 2003 virtual server after its node's service pack, by prompting an operator or running your
    command. Most tasks need only O(group) and O(update), and O(directory) unless C(mailops_exchange_directory) is set.
  - First take the virtual server offline, then move it to the updated node. Users have no mail until you bring it
    online. The upgrade cannot be undone.
options:
  update:
    description:
      - Key of the service pack or hotfix in the catalogue, for example V(exchange2003-sp2).
    type: str
    required: true
  group:
    description:
      - Cluster group of the virtual server.
    type: str
    required: true
  state:
    description:
      - V(upgraded) upgrades the virtual server to the version of the update.
      - V(serving) brings the virtual server online if a failed update has left it offline. It tries each free node of
        its version once, beginning with its own and O(fallback_node), and then those whose version is unknown.
        Databases of Exchange 2000 that are not upgraded go to no node that may be updated.
      - V(verified) changes nothing. It checks that the virtual server is online and, if the update upgrades virtual
        servers, waits until O(directory) shows its new version.
      - After a service pack, the Exchange 5.5 group comes online on its current node. After a hotfix, it is first moved
        back to O(fallback_node) while it is offline. If its store does not start there, the other node is tried.
    type: str
    choices:
      - upgraded
      - serving
      - verified
    default: upgraded
  method:
    description:
      - V(operator) shows an operator what to do, and waits for the result.
      - V(command) runs O(command) as O(account).
      - The upgrade takes a menu command in Cluster Administrator that has no documented command line.
      - By default C(mailops_exchange_upgrade_method), if that is set and O(state=upgraded).
      - Without that setting, a task that has its own O(command) runs it. A command in the inventory alone is not run,
        and causes a warning.
    type: str
    choices:
      - operator
      - command
    default: operator
  command:
    description:
      - Custom command line that upgrades a virtual server, for O(method=command).
      - The placeholders C({group}), C({network_name}) and C({node}) are replaced. Double a brace to use it literally.
      - C(%) is literal, so C(%SystemRoot%) is not expanded.
      - By default C(mailops_exchange_upgrade_command), if that is set and O(state=upgraded).
    type: str
  account:
    description:
      - Account that runs the job on the host, as C(DOMAIN\name). It must be a local administrator and an Exchange Full
        Administrator. The session's own network logon cannot access Active Directory.
      - By default C(mailops_exchange_setup_user), or else the connection account, whose password can be entered at the
        prompt (C(-k)).
    type: str
  password:
    description:
      - Password of O(account). It is passed on the C(schtasks) command line, which administrators of the host can see
        while the command runs.
      - By default C(mailops_exchange_setup_password).
    type: str
  fallback_node:
    description:
      - Previous node of the virtual server, for O(state=serving).
    type: str
  owner:
    description:
      - Node that must own the virtual server, for O(state=verified).
    type: str
  timeout:
    description:
      - Seconds to wait for the operator or the command, or for the group.
      - By default C(mailops_exchange_upgrade_timeout).
    type: int
    default: 3600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.call
  - mailops.exchange.update.CATALOGUE
  - mailops.exchange.step
  - mailops.exchange.directory
notes:
  - With Exchange 2003, the module first checks all prerequisites in KB 328839. The virtual server must be on this host,
    the host must be updated, all resources of the group except IP Address, Network Name and Physical Disk must be
    offline, and a Distributed Transaction Coordinator must be online.
  - The upgrade is verified by the version in Active Directory, so nothing is upgraded without O(directory). That option
    is empty for an update that upgrades no virtual servers.
  - Exchange 2000 needs no upgrade by an operator. Its virtual servers upgrade themselves when they come online on an
    updated node, and O(state=verified) checks that they did.
  - While the store runs, O(state=serving) does not start a resource that mail does not need and that has failed in the
    last 15 minutes, because another failure could affect the whole group. The task starts the others, and fails.
seealso:
  - module: mailops.exchange.cluster_group
  - module: mailops.exchange.cluster_resource
  - module: mailops.exchange.directory_info
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# On a node N2 that already has the service pack, with mailops_exchange_directory. Each run takes mail offline.
- name: Take the virtual server offline, except for its address, name and disks
  mailops.exchange.cluster_resource:
    group: EVS1
    state: offline

- name: Move it to the updated node
  mailops.exchange.cluster_group:
    name: EVS1
    node: N2

- name: Have an operator upgrade the virtual server
  mailops.exchange.virtual_server:
    group: EVS1
    update: exchange2003-sp2

- name: Bring it online
  mailops.exchange.cluster_resource:
    group: EVS1
    state: online

# Exchange 2003, on the passive node N2: update the node, then have an operator upgrade the virtual server.
- name: Read the installed version
  mailops.exchange.exchange_info:
  register: server

- name: Copy the package
  mailops.exchange.update_package:
    update: exchange2003-sp2
  when: server.exchange.service_pack < 2

- name: Stop the Cluster service
  mailops.exchange.cluster_service:
    state: stopped
  when: server.exchange.service_pack < 2

- name: Install the service pack
  mailops.exchange.update_install:
    update: exchange2003-sp2
  register: installed

- name: Restart if Setup asks for it
  mailops.exchange.host_restart:
    reason: Exchange 2003 service pack 2
    required: "{{ installed.restart_required }}"
    boot_time: "{{ installed.boot_time }}"

- name: Start the Cluster service
  mailops.exchange.cluster_service:
    state: started

- name: Read the version of the virtual server
  mailops.exchange.directory_info:
    uri: ldap://dc1.contoso.example
    user: reader@contoso.example
    password: "{{ vault_reader_password }}"
  register: ad

- name: Take the virtual server offline, except for its address, name and disks
  mailops.exchange.cluster_resource:
    group: EVS1
    state: offline
  when: ad.directory.servers.EVS1.service_pack < 2

- name: Move it to the updated node
  mailops.exchange.cluster_group:
    name: EVS1
    node: N2
  when: ad.directory.servers.EVS1.service_pack < 2

- name: Have an operator upgrade the virtual server
  mailops.exchange.virtual_server:
    group: EVS1
    update: exchange2003-sp2
    directory:
      uri: ldap://dc1.contoso.example
      user: reader@contoso.example
      password: "{{ vault_reader_password }}"
    timeout: 7200

- name: Bring it online
  mailops.exchange.cluster_resource:
    group: EVS1
    state: online

# On a node N2 that already has the service pack, with your own tool and mailops_exchange_directory.
- name: Read the version of the virtual server
  mailops.exchange.directory_info:
  register: ad

- name: Take the virtual server offline, except for its address, name and disks
  mailops.exchange.cluster_resource:
    group: EVS1
    state: offline
  when: ad.directory.servers.EVS1.service_pack < 2

- name: Move it to the updated node
  mailops.exchange.cluster_group:
    name: EVS1
    node: N2
  when: ad.directory.servers.EVS1.service_pack < 2

- name: Upgrade the virtual server
  mailops.exchange.virtual_server:
    group: EVS1
    update: exchange2003-sp2
    method: command
    command: 'C:\Site\UpgradeVirtualServer.exe "{network_name}"'
    account: CONTOSO\exsetup
    password: "{{ vault_setup_password }}"

- name: Bring it online
  mailops.exchange.cluster_resource:
    group: EVS1
    state: online

# Undo the outage of a virtual server that was not upgraded. The last task belongs in a rescue section.
- name: Take the virtual server offline, except for its address, name and disks
  mailops.exchange.cluster_resource:
    group: EVS1
    state: offline

- name: Move it to the updated node
  mailops.exchange.cluster_group:
    name: EVS1
    node: N2

- name: Bring it online on a node of its own version
  mailops.exchange.virtual_server:
    group: EVS1
    state: serving
    update: exchange2003-sp2
    fallback_node: N1

# Exchange 2000, on the passive node N2: the virtual server upgrades itself when it comes online there.
- name: Read the installed version
  mailops.exchange.exchange_info:
  register: server

- name: Copy the package
  mailops.exchange.update_package:
    update: exchange2000-sp3
  when: server.exchange.service_pack < 3

- name: Stop the Cluster service
  mailops.exchange.cluster_service:
    state: stopped
  when: server.exchange.service_pack < 3

- name: Install the service pack
  mailops.exchange.update_install:
    update: exchange2000-sp3
  register: installed

- name: Restart if Setup asks for it
  mailops.exchange.host_restart:
    reason: Exchange 2000 service pack 3
    required: "{{ installed.restart_required }}"
    boot_time: "{{ installed.boot_time }}"

- name: Start the Cluster service
  mailops.exchange.cluster_service:
    state: started

- name: Read the version of the virtual server
  mailops.exchange.directory_info:
  register: ad

- name: Move the virtual server to the updated node
  mailops.exchange.cluster_group:
    name: EVS1
    node: N2
    timeout: 3600
  when: ad.directory.servers.EVS1.service_pack < 3

- name: Check that it has upgraded itself
  mailops.exchange.virtual_server:
    group: EVS1
    state: verified
    update: exchange2000-sp3
    timeout: 900
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.call
  - mailops.exchange.results.EVENTS
  - mailops.exchange.results.TROUBLE
  - mailops.exchange.results.COMMAND
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: 'The directory shows EVS1 with Version 6.5 (Build 7638.2: Service Pack 2).'
before:
  description:
    - The version of the virtual server before the task. With O(state=serving) and O(state=verified), this is the owner
      and state of its group.
  returned: success
  type: dict
  sample:
    version:
      service_pack: 1
      build: 7226
after:
  description:
    - The state after the task. In check mode, this is the predicted state.
  returned: success
  type: dict
  sample:
    version:
      service_pack: 2
      build: 7638
server:
  description: The virtual server's entry in Active Directory after the task.
  returned: with O(state=upgraded)
  type: dict
  sample:
    name: EVS1
    serial_number: "Version 6.5 (Build 7638.2: Service Pack 2)"
    product: "2003"
    service_pack: 2
    build: 7638
    front_end: false
version_shown:
  description: The version in Active Directory, as Exchange System Manager shows it.
  returned: with O(state=upgraded), and with O(state=verified) after a service pack
  type: str
  sample: "Version 6.5 (build 7638.2: Service Pack 2)"
instructions:
  description: Instructions for the operator.
  returned: with O(state=upgraded)
  type: list
  elements: str
  sample:
    - "Upgrade the virtual server EVS1 now:"
exit_code:
  description: Exit code of the command, or null if there was none.
  returned: with O(state=upgraded)
  type: int
  sample: 0
"""
