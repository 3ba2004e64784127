#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action exchange_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: exchange_info
short_description: Read the Exchange version of a Windows host and the progress of an update
version_added: 1.0.0
description:
  - Reads the host's Exchange product, service pack, build, hotfixes and services, its Windows version and boot time,
    and the file version of C(store.exe). Most tasks need no option, or only O(expect) to check the version after an
    update.
  - The module changes nothing. For the version of a virtual server, use M(mailops.exchange.directory_info).
options:
  updates:
    description:
      - Catalogue keys of the updates to report on, for example V(exchange2003-sp2).
      - Prerequisite updates are included if the catalogue has a package for them (C(package.path)).
      - The module also returns whether the packages of these updates and their prerequisites are on the host, the
        progress of their installers, and the saved owners of cluster groups.
    type: list
    elements: str
    default: []
  source:
    description:
      - Path of the package, either local to the host or a UNC path. A path that ends in a backslash is a folder, and
        the file name is taken from the catalogue.
      - Defaults to C(package.path) in the catalogue. This option cannot be used with more than one update.
    type: str
  expect:
    description:
      - Version that the host must have. With O(step), it defaults to the version after that step.
      - The file version of C(store.exe) must also match, if the host returns one.
      - The automatic services that mail needs must also be running. On a front-end, W3SVC is one of them.
        Since Exchange 2013, so are W3SVC, MSExchangeRPC, MSExchangeRepl and MSExchangeServiceHost.
      - With Exchange 2003 and earlier, a run saves which services were running before the update. If the host has that
        list, the automatic services in it must be running. So must a back-end's System Attendant, store and SMTP
        service, if they are automatic.
      - With O(expect) or O(step), the task fails if the host does not have the expected version, or if automatic
        services do not start in time.
    type: dict
    suboptions:
      service_pack:
        description:
          - Service pack number.
        type: int
      build:
        description:
          - Minimum build, as V(7226), V(7226.6) or V(6.5.7226.6). Put one like V(7650.20) in quotes, or YAML drops its
            last zero.
          - For Exchange 2013 and later, specify all four parts, for example V(15.2.1748.55).
        type: raw
      hotfixes:
        description:
          - Hotfixes that must be installed, as V(KB831464), V(Q831464) or V(831464).
        type: list
        elements: str
      windows_service_pack:
        description:
          - Minimum Windows service pack.
        type: int
      suite_service_pack:
        description:
          - Minimum Small Business Server service pack.
        type: int
  services:
    description:
      - RV(exchange.services) from a task before the update. With O(expect), it counts like the list that a run saves.
    type: dict
    version_added: 1.7.0
  unfinished_work:
    description:
      - Only the collection's roles need this option.
      - Also reads what an interrupted or failed update has left on a server with Exchange 2013 or later, whichever
        update that was. The packages are not read then.
      - V(report) only returns it. V(wait) first waits until nothing is being installed, and fails if the server cannot
        return to service. For an installer that no run has started, it waits up to two hours.
    type: str
    choices:
      - report
      - wait
    version_added: 1.3.0
  timeout:
    description:
      - Seconds to wait for the services, with O(expect) or O(step), or for an installation, with O(unfinished_work).
      - With O(expect), the task also waits so long for an operator to confirm a Setup up to Exchange 2003. It fails if
        he does not, or if a Setup has failed.
      - By default C(mailops_exchange_install_timeout), if that is set and O(unfinished_work=wait).
    type: int
    default: 600
  database_timeout:
    description:
      - Seconds to wait while Exchange services are starting. An Information Store that is upgrading its databases can
        take hours.
      - By default C(mailops_exchange_database_timeout).
    type: int
    default: 14400
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.update.CATALOGUE
  - mailops.exchange.reach
  - mailops.exchange.step
  - mailops.exchange.update.VERIFY
notes:
  - The module also works on Windows NT 4.0, Windows 2000 and Windows Server 2003, which have neither Python nor a
    usable PowerShell. It reads the registry, the service manager and WMI.
seealso:
  - module: mailops.exchange.cluster_info
  - module: mailops.exchange.directory_info
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# Read a server.
- name: Read the installed version
  mailops.exchange.exchange_info:
  register: server

- name: Read the progress of an update
  mailops.exchange.exchange_info:
    updates:
      - exchange-2026-10-su
    catalogue:
      - our-updates.yml
  register: server

# Check a server after its update.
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

- name: Check the version, and wait for the services
  mailops.exchange.exchange_info:
    expect:
      service_pack: 2
      build: 7638
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Exchange 2003 with service pack 1, build 7226.
exchange:
  description: The Exchange installation on the host.
  returned: when the host was read
  type: dict
  contains:
    computer_name:
      description: Name of the computer, in uppercase.
      type: str
      returned: always
    domain:
      description: DNS domain of the computer, in lowercase, or null if it has none.
      type: str
      returned: always
    names:
      description: What the inventory confirms of these names, for C(remote_shell).
      type: dict
      returned: for Exchange 2013 and later
      version_added: 1.1.0
    installed:
      description: Whether Exchange is installed.
      type: bool
      returned: always
    product:
      description: The Exchange product, which is V(5.5), V(2000), V(2003), V(2013), V(2016), V(2019) or V(se). Null
        without Exchange.
      type: str
      returned: always
    version:
      description: The Exchange version, which is V(5.5), V(6.0), V(6.5), V(15.0), V(15.1) or V(15.2). Null without
        Exchange.
      type: str
      returned: always
    version_shown:
      description: Version, build and service pack as Exchange System Manager shows them, or null without Exchange.
      type: str
      returned: always
    build:
      description:
        - Exchange build, or null without Exchange.
        - For Exchange 2013 and later, this is the four-part file version of C(ExSetup.exe), which reflects security
          updates.
      type: raw
      returned: always
    service_pack:
      description: Exchange service pack, 0 for none, or null without Exchange.
      type: int
      returned: always
    cumulative_update:
      description:
        - The cumulative update of Exchange 2013 and later, such as V(CU15) or V(RTM). Null if unknown, and for older
          versions.
      type: str
      returned: always
    security_update:
      description:
        - The installed security update release, for example V(exchange-2026-10-su). Null if there is none or the build
          is unknown.
      type: str
      returned: always
    unfinished_setup:
      description:
        - The interrupted Setup action on Exchange 2013 or later, V(upgrade) or V(install). Empty if there is none.
      type: str
      returned: always
    left_disabled:
      description:
        - Services that an update of Exchange 2013 or later left disabled, each with its normal startup type.
      type: dict
      returned: with Exchange 2013 or later
    role:
      description:
        - Server role on Exchange 2013 or later, which is V(mailbox), V(client_access) or V(edge), or V(tools) for a
          computer with only the management tools. Null for earlier versions.
      type: str
      returned: always
    site:
      description: Active Directory site of a computer with only the management tools, or null otherwise.
      type: str
      returned: with Exchange 2013 or later
    hotfixes:
      description: Exchange hotfixes for this service pack, and Windows hotfixes, as C(KBnnnnnn).
      type: list
      elements: str
      returned: always
    failed_setup:
      description:
        - Path of the file which records that Setup of RV(exchange.service_pack) has failed. The service pack is
          unfinished until Setup succeeds, or you delete this file after a manual repair.
      type: str
      version_added: 1.7.0
      returned: when O(updates) is specified, and the collection has seen Setup fail
    unproven_hotfixes:
      description:
        - Hotfixes that appear in the registry, although their Setup has failed, or a file was in use. They must
          be reinstalled, so RV(exchange.hotfixes) omits them.
      type: list
      elements: str
      returned: when O(updates) is specified
    broken_hotfixes:
      description: The keys of those hotfixes, each with the file that you delete after a manual repair.
      type: dict
      version_added: 2.0.0
      returned: when RV(exchange.unproven_hotfixes) has any
    unconfirmed_setups:
      description:
        - The Setups up to Exchange 2003 that have left no proof of their success, each with C(key), C(title), and the
          C(file) that the operator deletes to confirm it.
      type: list
      elements: dict
      version_added: 2.0.0
      returned: when O(updates) is specified, and there is such a Setup
    store_version:
      description: File version of C(store.exe). Null without Exchange, or if the host does not return it.
      type: str
      returned: always
    later_releases:
      description: Those of the hotfixes that are registered with an ending, such as C(KB925902-v2).
      type: list
      elements: str
      returned: if there are any
      version_added: 1.13.0
    release_numbers:
      description: Each of these with the number in its ending, such as 2.
      type: dict
      returned: if there are any
      version_added: 2.0.0
    earlier_hotfixes:
      description: Hotfixes for an earlier service pack, which do not apply to this one.
      type: list
      elements: str
      returned: always
    edition:
      description: The Exchange edition, which is V(small_business), V(conferencing) or null.
      type: str
      returned: always
    suite_service_pack:
      description: Small Business Server service pack, 0 for none, or null if it is not in the registry.
      type: int
      returned: always
    os:
      description:
        - The Windows version, with C(name), C(version), C(build) and C(service_pack). The name is V(nt4), V(2000),
          V(server2003) through V(server2025), or V(workstation) for a client version.
      type: dict
      returned: always
    windows_build:
      description: The build of Windows with its last number, such as V(20348.5870), or null if Windows has none.
      type: str
      returned: on Windows Server 2012 R2 and later
      version_added: 1.3.0
    windows_updated:
      description: The day on which the newest Windows update was installed, such as V(2026-12-09), or null.
      type: str
      returned: on Windows Server 2012 R2 and later
      version_added: 1.3.0
    clustered:
      description: Whether the host is a node of a cluster with Exchange virtual servers.
      type: bool
      returned: always
    member:
      description: Whether the host is a member of a database availability group (DAG).
      type: bool
      returned: always
    services:
      description: The Exchange services and the Cluster service, each with C(state) and C(start_type).
      type: dict
      returned: always
    boot_time:
      description: When Windows last started, in WMI format.
      type: str
      returned: always
    pending_restart:
      description: Whether a restart is pending for Windows, or for Windows or Exchange files.
      type: bool
      returned: always
  sample:
    computer_name: N1
    domain: contoso.example
    installed: true
    product: "2003"
    version: "6.5"
    version_shown: "Version 6.5 (build 7226.6: Service Pack 1)"
    build: 7226
    service_pack: 1
    cumulative_update: null
    security_update: null
    hotfixes:
      - KB831464
    unproven_hotfixes: []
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
    member: false
    services:
      MSExchangeSA:
        state: running
        start_type: manual
    boot_time: "20261122101500.500000+060"
    pending_restart: false
notices:
  description: Informational notices for the operator, for example about an unknown file version.
  returned: when the host was read
  type: list
  elements: str
  sample: []
packages:
  description:
    - The package of each update on the host, by update key. With O(step), packages are not read, because the updates
      are already installed.
  returned: when O(updates) is specified
  type: dict
  contains:
    needed:
      description: Whether the package must be copied to the host.
      type: bool
      returned: always
    staged:
      description: Whether the package is at C(path), complete and verified.
      type: bool
      returned: always
    path:
      description: Current or future path of the package, or null if the catalogue specifies no package.
      type: str
      returned: always
    size:
      description: Size of the package in bytes, or null if there is no file.
      type: int
      returned: always
    sha256:
      description: Hash of the package, or null if none was computed.
      type: str
      returned: always
    problem:
      description: Why the package is not staged, with C(what) and C(remedy), or null.
      type: dict
      returned: always
  sample:
    exchange2003-sp2:
      needed: true
      staged: true
      path: 'C:\Windows\mailops\exchange2003-sp2\E3SP2ENG.EXE'
      size: 113246208
      sha256: 9f2b1c6e0f0c5d0a6e1b2f3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f70
      problem: null
installations:
  description: Progress of each installer on the host, by update key.
  returned: when O(updates) is specified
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
    folder:
      description: Folder on the host that contains the job's files.
      type: str
      returned: always
    unproven:
      description: Whether the host shows the update although a file was in use, or no Setup has succeeded.
      type: bool
      returned: always
    in_use:
      description: The files that were in use.
      type: list
      elements: str
      returned: always
    reported:
      description: Whether an earlier run has already reported the failure. The next attempt starts from scratch.
      type: bool
      returned: always
    attempt:
      description:
        - Progress of a Setup that no task has evaluated, which is V(waiting), V(running), V(succeeded) or V(failed).
        - V(void) means that only its files are left to delete.
      type: str
      returned: while an attempt is open
    attempt_file:
      description: File to delete after a manual repair.
      type: str
      returned: when the open attempt has failed
    scanners:
      description: Mail scanners that the prompt has asked the operator to stop, with their earlier state.
      type: dict
      returned: when a run has to start them
  sample:
    exchange2003-sp2:
      phase: finished
      exit_code: 3010
      restart_pending: true
      folder: 'C:\Windows\mailops\exchange2003-sp2'
      unproven: false
      in_use: []
      reported: false
unfinished_work:
  description: What has to end, or to happen, before the server returns to service.
  returned: with O(unfinished_work), on a server with Exchange 2013 or later
  type: dict
  version_added: 1.3.0
  contains:
    installing:
      description: What a run has begun and is still being installed, and what ends that. Empty if nothing is.
      type: str
      returned: always
    broken_off:
      description: The installation that has broken off, how to finish it, and how to return the server without that.
      type: str
      returned: when that keeps the server out of service
      version_added: 1.4.0
    half_installed:
      description: Whether that installation is a security update, which has to be completed manually.
      type: bool
      returned: when an installation keeps the server out of service
      version_added: 1.4.0
    failed_reinstall:
      description: The C(update) and the C(exit_code) of an installer that the playbook C(reinstall) has started.
      type: dict
      returned: when that installer has failed, and its maintenance has not ended
      version_added: 1.6.0
    other_installers:
      description: The programs that are installing something, and that no run has started.
      type: list
      elements: str
      returned: when there are any
      version_added: 1.4.0
    restart_pending:
      description: Whether the maintenance of a run has not ended, and Windows or an installer wants a restart.
      type: bool
      returned: always
  sample:
    installing: ""
    restart_pending: true
note:
  description:
    - The saved owners of cluster groups, and the saved possible owners of the resources that restrict virtual servers.
      Null if the host has no such state file.
  returned: when O(updates) is specified
  type: dict
  sample:
    owners:
      Cluster Group: N1
      EVS1: N1
    possible_owners:
      EVS1:
        - N1
        - N2
before:
  description: The predicted version before O(step), in check mode.
  returned: in check mode with O(step)
  type: dict
  sample:
    service_pack: 2
after:
  description: The predicted version after O(step), in check mode.
  returned: in check mode with O(step)
  type: dict
  sample:
    service_pack: 2
"""
