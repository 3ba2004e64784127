#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action update_install, which runs on the control node."""

DOCUMENTATION = r"""
---
module: update_install
short_description: Install an Exchange update on a host, exactly once
version_added: 1.0.0
description:
  - Installs an update, unattended or by prompting an operator. Most tasks need only O(update).
  - Setup stops Exchange, so users on the host have no mail. The module neither drains nor restarts the host.
  - On a node of Exchange 2000 or 2003, first move the groups away with M(mailops.exchange.cluster_group), and stop the
    Cluster service with M(mailops.exchange.cluster_service).
options:
  source:
    description:
      - Path of the package, either local to the host or a UNC path. A path that ends in a backslash is a folder, and
        the file name is taken from the catalogue.
      - Defaults to C(package.path) in the catalogue.
    type: str

  state:
    description:
      - V(installed) installs the update if it is missing.
      - V(cleared) removes the job and its files from the host. The installer's log, the package and the saved owners
        are kept.
      - V(evaluated) only checks a Setup that has ended while no task was watching, and fails if that Setup has failed.
        It never starts Setup. It leaves a job of Exchange 2013 or later to V(installed).
      - V(observed) changes nothing. It returns C(node), which you pass to O(peers) when you install on another node.
      - V(proved) verifies the package and returns C(proof), which you pass to O(proof) when you install. Without WinRM,
        a host cannot compute hashes, so the whole package is read back, which takes minutes. Do this before you stop
        anything for the installation. On such a host, a package from the host's own disk is first copied to the working
        folder. Nothing else changes, and the task reports no change.
    type: str
    choices:
      - installed
      - proved
      - cleared
      - observed
      - evaluated
    default: installed
  method:
    description:
      - V(command) runs a command line as O(account).
      - V(operator) prepares for an operator to run Setup at the server. It shows the instructions, writes
        C(WAITING-FOR-OPERATOR.txt) to the update's folder, and waits for the result.
      - V(auto) uses V(command) if a command line is known, and V(operator) otherwise. Outside clusters, the
        catalogue's C(answer_file) counts as one.
      - An operator may bring a missing package on a CD, so the prompt is shown all the same, and the task warns.
      - An operator may restart the host after Setup, or cancel Setup and try again. If the host showed the update
        before the prompt, and for every security update, the task waits for the installer's event of a success, or
        until somebody deletes the file that the prompt names.
      - If the host restarts before the operator's Setup, the task restores what the host had at the prompt. It stops
        the Cluster service, moves an offline group back, starts the mail scanner, and pauses the transport of an Edge
        Transport server. If it cannot, it warns and keeps waiting. It fails if an offline group cannot return.
      - By default C(mailops_exchange_setup_method).
    type: str
    choices:
      - auto
      - operator
      - command
    default: auto
  command:
    description:
      - Command line for unattended Setup. It overrides the catalogue.
      - The placeholders C({package}), C({folder}) and C({log}) are replaced. Double a brace to use it literally.
      - C(%) is literal, so C(%SystemRoot%) is not expanded.
      - The command runs as a background job on the host.
    type: str
  account:
    description:
      - Account that runs the job on the host, as C(DOMAIN\name). It must be a local administrator and, before Exchange
        2013, an Exchange Full Administrator. The session's own network logon cannot access Active Directory.
      - By default C(mailops_exchange_setup_user), or else the connection account, whose password can be entered at the
        prompt (C(-k)).
    type: str
  password:
    description:
      - Password of O(account). On Windows Server 2012 R2 and later, it is sent in an encrypted message. On Windows
        Server 2003, it is passed on the C(schtasks) command line, which administrators of the host can see while the
        command runs.
      - By default C(mailops_exchange_setup_password).
    type: str
  product_key:
    description:
      - The server's new product key, for an upgrade of Exchange 2019 or Subscription Edition RTM to CU1 or later. The
        job appends it to Setup's command line as C(/ProductKey). Other updates do not use it.
      - By default C(mailops_exchange_product_key).
    type: str
    version_added: 3.0.0
  pages:
    description:
      - Only the collection's roles need this option.
      - Whether the task returns RV(call) and ends if the server does not respond for several minutes, so that the next
        task can page someone. The installer keeps running. To resume waiting, run the same task without this option.
    type: bool
    aliases: [return_if_unresponsive]
    default: false
  peers:
    description:
      - The current state of every other node in an Exchange 5.5 cluster (C(node) from O(state=observed)).
      - Nothing is started if another node is installing something, or if that is unknown. A service pack is started
        only if this node owns the Exchange group, or the owner already has the service pack. A hotfix is started only
        if this node owns the group and the Exchange resources are offline.
    type: list
    elements: dict
    default: []
  proof:
    description:
      - Only the collection's roles need this option.
      - The C(proof) from O(state=proved). If the package has not changed since, it is not read back again.
    type: dict
  force:
    description:
      - Whether to install a service pack of Exchange 2000 or 2003 on a back-end even if a front-end lacks it.
    type: bool
    default: false
    version_added: 2.0.0
  timeout:
    description:
      - Seconds to wait for Setup to finish.
      - If Setup is waiting on a hidden dialog box, the task times out. Setup keeps running, and a rerun waits for it
        again.
      - By default C(mailops_exchange_install_timeout).
      - If neither the option nor that setting is given, the unattended Setup of a cumulative update gets four hours.
    type: int
    default: 7200
  database_timeout:
    description:
      - Seconds to wait while Exchange services are starting. An Information Store that is upgrading its databases can
        take hours.
      - By default C(mailops_exchange_database_timeout).
    type: int
    default: 14400
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.call
  - mailops.exchange.update
  - mailops.exchange.update.CATALOGUE
  - mailops.exchange.step
  - mailops.exchange.update.VERIFY
notes:
  - M(mailops.exchange.update_package) copies the package beforehand. The exit code, the log and the installed version
    decide the result.
  - Up to Exchange 2003, an operator confirms a Setup that logs no success, by deleting the file that the prompt names.
    The task waits for that on a cluster node without a virtual server, and before a hotfix. Elsewhere it returns, so
    that later tasks can bring mail back, and M(mailops.exchange.exchange_info) with C(expect) fails until then.
  - A hotfix of Exchange 2003 or earlier is not installed on top of a failed service pack or hotfix.
  - On a node of Exchange 2000 or 2003, Setup is not started while the Cluster service runs.
  - A service pack is not begun on a back-end of Exchange 2000 or 2003 while C(mailops_exchange_directory) shows a
    front-end without it. Check mode counts the front-ends that earlier tasks would have updated. The directory shows no
    hotfixes, so their order is up to you.
  - An Exchange 5.5 cluster begins with its active node. See O(peers).
  - With Exchange 2013 and later, put a member of a database availability group (DAG) into maintenance mode first, with
    M(mailops.exchange.server_maintenance). Otherwise the module warns. The member's Cluster service runs until the
    installer stops it.
  - On a DAG member, an update of Exchange is not started if the DAG would lose quorum, or a database its last usable
    copy. Other members in the same batch count as down. The copies are read as by M(mailops.exchange.host_restart).
  - Restart the host afterward with M(mailops.exchange.host_restart). A rerun reports a change for as long as the
    restart is pending, so that it notifies its handlers again. The module warns if a service pack or cumulative update,
    whose job is not cleared, still awaits its restart.
  - After an interruption, a rerun picks up the running or finished Setup, also that of an operator. A running or
    successful Setup is not started again.
  - Setup is not started if another Setup is running, if the package is missing or wrong, or if the update does not
    apply to this version of Exchange or Windows.
  - An operator must not restart a cluster node of Exchange 2003 or earlier before Setup. If its Cluster service was
    stopped for Setup, the operator begins only while it is stopped, and never stops it by hand.
  - If the Setup log reports a file in use, the installation has not succeeded, regardless of the exit code and the
    registry. The update counts as not installed until Setup runs again with no file in use.
  - If a service pack or a hotfix of Exchange 2003 or earlier fails although the registry shows it, the host is marked.
    The update counts as not installed until Setup succeeds, or somebody deletes the file that the failure names.
  - A security update for Exchange 2013 and later disables the Exchange services, and leaves them disabled if it is
    interrupted. The module saves their original state on the host, and restores and starts them after a failure.
  - If a security update for Exchange 2013 or later has broken off after the server got its build, the module fails
    until Windows Installer has logged a success, and does not remove its job.
seealso:
  - module: mailops.exchange.exchange_info
  - module: mailops.exchange.host_restart
  - module: mailops.exchange.update_package
  - module: mailops.exchange.virtual_server
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# A service pack on an Exchange 2003 server that is no cluster node. mailops_exchange_catalogue has its path.
- name: Copy the package
  mailops.exchange.update_package:
    update: exchange2003-sp2

- name: Install the service pack
  mailops.exchange.update_install:
    update: exchange2003-sp2
  register: installed

- name: Restart if Setup asks for it
  mailops.exchange.host_restart:
    reason: Exchange 2003 service pack 2
    required: "{{ installed.restart_required }}"
    boot_time: "{{ installed.boot_time }}"

# A security update for Exchange 2013 and later.
- name: Read the installed version
  mailops.exchange.exchange_info:
  register: server

- name: Copy the package
  mailops.exchange.update_package:
    update: exchange-2026-10-su
    catalogue:
      - our-updates.yml
  when: (server.exchange.security_update or '') < 'exchange-2026-10-su'

- name: Put the server into maintenance mode
  mailops.exchange.server_maintenance:
    state: entered
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
  when: (server.exchange.security_update or '') < 'exchange-2026-10-su'

- name: Stop antivirus and backup agents
  mailops.exchange.interfering_services:
    state: stopped
  when: (server.exchange.security_update or '') < 'exchange-2026-10-su'

- name: Install the security update
  mailops.exchange.update_install:
    update: exchange-2026-10-su
    catalogue:
      - our-updates.yml
    timeout: 5400
    account: CONTOSO\exsetup
    password: "{{ vault_setup_password }}"
  register: installed

- name: Restart if Setup asks for it
  mailops.exchange.host_restart:
    reason: Security update of October 2026
    required: "{{ installed.restart_required }}"
    boot_time: "{{ installed.boot_time }}"

- name: Start antivirus and backup agents again
  mailops.exchange.interfering_services:
    state: restored

- name: Take the server out of maintenance mode
  mailops.exchange.server_maintenance:
    state: left
    servers:
      - ex2.contoso.example
      - ex1.contoso.example

- name: Remove the job
  mailops.exchange.update_install:
    update: exchange-2026-10-su
    state: cleared

# A service pack on the active node of an Exchange 5.5 cluster, whose other node is n2.
- name: Copy the package
  mailops.exchange.update_package:
    update: exchange55-sp4

- name: Read the other node
  mailops.exchange.update_install:
    update: exchange55-sp4
    state: observed
  delegate_to: n2
  register: other

- name: Install the service pack
  mailops.exchange.update_install:
    update: exchange55-sp4
    peers:
      - "{{ other.node }}"
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.call
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Exchange Server 2003 Service Pack 2 is installed. A restart is needed.
restart_required:
  description:
    - Whether a restart is still needed. This is true if Setup or C(restart) in the catalogue requires one, or if an
      operator ran service pack Setup outside the console session on a nonclustered server.
    - In check mode, the value is null if it depends on Setup.
  returned: when the installation succeeds or fails
  type: bool
  sample: true
boot_time:
  description:
    - Boot time for M(mailops.exchange.host_restart), as last read. If the installer or an operator has restarted the
      host and no further restart is needed, it is the boot time before that, which prevents a second restart.
  returned: when the installation succeeds or fails, and since Exchange 2013 with V(cleared)
  type: str
  sample: "20261122101500.500000+060"
due:
  description: Manual checks, for the change record.
  returned: when a service pack left no log, or a cumulative update overwrote settings
  type: list
  elements: str
  sample:
    - >-
      mbx1: Setup for Exchange 5.5 Service Pack 4 left no log (D:\Exchange Server Setup.log), so it could not be
      searched for errors. Check the Application log for errors.
proof:
  description: Value to pass to O(proof). Null if the host computes the hash itself just before the package runs.
  returned: with O(state=proved)
  type: dict
  contains:
    path:
      description: Path of the package on the host.
      type: str
      returned: always
    sha256:
      description: SHA-256 of the package.
      type: str
      returned: always
    stamp:
      description: Size and modification time of the package.
      type: str
      returned: always
  sample:
    path: 'C:\Windows\mailops\exchange2000-sp3\E2KSP3_ENGLISH.EXE'
    sha256: 5f4dcc3b5aa765d61d8327deb882cf992b95990a9151374abd8ff8c5a7a0fe08
    stamp: 184549376 1027587600.0
call:
  returned: with O(call=only), or with O(pages=true) if the server does not respond
exit_code:
  description:
    - Exit code of Setup, or null if an operator ran it or the update was already installed. If a command failed, this
      is the exit code of that command.
  returned: when the installation succeeds or fails
  type: int
  sample: 3010
installation:
  description: Progress of the installer's job on the host.
  returned: when the installation succeeds or fails
  type: dict
  contains:
    phase:
      description:
        - Phase of the installer, which is V(none), V(prepared), V(armed), V(running), V(finished) or V(interrupted).
        - An interrupted installer is never restarted automatically.
      type: str
      returned: always
    exit_code:
      description: Exit code of the installer, or null until it has ended.
      type: int
      returned: always
    restart_pending:
      description: Whether the installer requires a restart that has not happened yet.
      type: bool
      returned: always
  sample:
    phase: finished
    exit_code: 3010
    restart_pending: true
method:
  description: How Setup was run, V(command) or V(operator).
  returned: when the installation succeeds or fails
  type: str
  sample: command
log_lines:
  description: The last relevant lines of the Setup log.
  returned: when the installation succeeds or fails
  type: list
  elements: str
  sample:
    - "[21:44:12] Setup has completed successfully"
problems:
  description: Problems that occurred during the installation.
  returned: when the installation succeeds or fails
  type: list
  elements: dict
  contains:
    host:
      description: Name of the host.
      type: str
      returned: always
    what:
      description: What is wrong.
      type: str
      returned: always
    remedy:
      description: Remedy.
      type: str
      returned: always
  sample: []
node:
  description: The state of this node, for an installation on another node.
  returned: with O(state=observed)
  type: dict
  contains:
    node:
      description: Computer name of the node.
      type: str
      returned: always
    installing:
      description: Running installers.
      type: list
      elements: str
      returned: always
    exchange:
      description: The node's C(product), C(service_pack), C(build) and C(hotfixes).
      type: dict
      returned: always
    cluster:
      description: The cluster as seen from the node, in the format of M(mailops.exchange.cluster_info).
      type: dict
      returned: always
  sample:
    node: N1
    installing: []
    exchange:
      product: "5.5"
      service_pack: 4
      build: 2653
      hotfixes: []
    cluster:
      service: running
stopped_at:
  description: When Exchange was last seen running before Setup, in epoch seconds. Null if it has kept running.
  returned: when an operator was prompted at a running server with Exchange 2003 or earlier, outside a cluster
  type: float
  sample: 1795377600.0
  version_added: 1.8.0
restart_outages:
  description: The outages by restarts before Setup, each with C(from) and C(to) in epoch seconds.
  returned: with RV(stopped_at), if the server has restarted at the prompt
  type: list
  elements: dict
  sample:
    - from: 1795375200.0
      to: 1795375500.0
  version_added: 1.11.0
events:
  description:
    - When the Exchange 5.5 group went offline and came online, from which the change record calculates downtime.
      Service pack Setup does both on the node that owns the group.
  returned: when there were events
  type: list
  elements: dict
  contains:
    virtual_server:
      description: Name of the cluster group.
      type: str
      returned: always
    event:
      description: Type of event, which is V(offline) or V(online).
      type: str
      returned: always
    at:
      description: Time of the event in seconds since 1970, by the session's clock.
      type: float
      returned: always
  sample:
    - virtual_server: Exchange
      event: offline
      at: 1795381462.5
exchange:
  description: Exchange on the host after the task, with the keys of RV(mailops.exchange.exchange_info#module:exchange).
  returned: when the installation succeeds or fails
  type: dict
  sample:
    computer_name: N1
    domain: contoso.example
    installed: true
    product: "2003"
    version: "6.5"
    build: 7226
    service_pack: 1
    hotfixes:
      - KB831464
    earlier_hotfixes: []
    store_version: 6.5.7226.6
    edition: null
    suite_service_pack: null
    os:
      name: server2003
      version: "5.2"
      build: 3790
      service_pack: 2
    clustered: true
    services:
      MSExchangeSA:
        state: running
        start_type: manual
    boot_time: "20261122101500.500000+060"
    pending_restart: false
before:
  description: The version before the task.
  returned: success
  type: dict
  sample:
    service_pack: 1
    build: 7226
    hotfixes:
      - KB831464
after:
  description: The version after the task. In check mode, this is the predicted version.
  returned: success
  type: dict
  sample:
    service_pack: 2
    build: 7638
    hotfixes:
      - KB831464
output:
  description: Output of a command.
  returned: when a command fails
  type: str
  sample: "ERROR: The parameter is incorrect."
"""
