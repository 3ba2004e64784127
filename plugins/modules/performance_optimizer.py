#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action performance_optimizer, which runs on the control node."""

DOCUMENTATION = r"""
---
module: performance_optimizer
short_description: Run the Exchange 5.5 Performance Optimizer, and save the values that it overwrites
version_added: 1.0.0
description:
  - Runs the Performance Optimizer unattended, as required after each Exchange 5.5 service pack. The program stops
    Exchange, so users have no mail meanwhile. It also overwrites manually tuned registry values.
  - The module does not run it on a cluster node, because the cluster's registry checkpoints undo its changes.
options:
  state:
    description:
      - V(saved) exports the values that the Performance Optimizer sets to C(tuning-HOST.json), and to
        C(tuning-HOST.reg) for C(regedit.exe).
      - V(due) records that the Performance Optimizer must run after O(update). Use this before you install the service
        pack.
      - V(run) runs the Performance Optimizer if it is recorded as due, or resumes an interrupted run.
      - V(restored) starts services that a run has left stopped.
    type: str
    required: true
    choices:
      - saved
      - due
      - run
      - restored
  update:
    description:
      - Key of the service pack. Required with O(state=due).
    type: str
  folder:
    description:
      - Folder for the files on the control node. Defaults to the folder of the change record.
    type: path
  settings:
    description:
      - Server details for the answer file. Without O(settings.users) and O(settings.server_type), or
        O(settings.answer_file), the program would tune the server as the smallest kind. So it is not started, and
        becomes a follow-up task. To have it run later, begin with O(state=due) again.
      - The program runs from this answer file, as a job on the host. It never analyzes disks or moves files, unless a
        custom answer file tells it to.
      - By default C(mailops_exchange_optimizer).
    type: dict
    default: {}
    suboptions:
      users:
        description:
          - Number of users on the server, as an answer file code. V(0) is fewer than 500, V(1) fewer than 1000, V(2)
            fewer than 5000, V(3) fewer than 25000, V(4) fewer than 50000, and V(5) more.
        type: int
      org_users:
        description:
          - Number of users in the organization, as an answer file code from V(0) (fewer than 1000) to V(4) (500000 or
            more).
        type: int
      server_type:
        description:
          - The server's functions in lowercase, from V(public), V(private), V(connectors), V(several_servers) and
            V(pop3). With an empty list, the Performance Optimizer becomes a follow-up task.
        type: list
        elements: str
      limit_memory:
        description:
          - Megabytes of memory that Exchange may use.
        type: int
      answer_file:
        description:
          - A complete custom answer file that replaces the other settings. Specify its text, starting with
            C([Perfwiz]), or its path on the control node.
        type: str
  account:
    description:
      - Local administrator account that runs the Performance Optimizer.
      - By default C(mailops_exchange_setup_user), or else the connection account, whose password can be entered at the
        prompt (C(-k)).
    type: str
  password:
    description:
      - Password of O(account).
      - By default C(mailops_exchange_setup_password).
    type: str
  timeout:
    description:
      - Seconds to wait for the Performance Optimizer. After that, the task fails with a remedy, and the program keeps
        running.
      - By default C(mailops_exchange_optimizer_timeout).
    type: int
    default: 3600
  service_timeout:
    description:
      - Seconds to wait for each service to stop or start.
      - By default C(mailops_exchange_service_timeout).
    type: int
    default: 600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - Use O(state=saved) before the service pack. The module then saves the tuned values next to the change record, and
    reports any changes afterward.
  - The Performance Optimizer hangs while Key Management Server is running, so the module stops that service first and
    starts it afterward.
  - Progress is saved on the host, in C(mailops\roll\optimizer.json), so that a rerun can resume after an interruption
    and no service is left stopped.
seealso:
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.rpc
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# On a server that already has the service pack. Each run stops Exchange.
- name: Record that the Performance Optimizer has to run
  mailops.exchange.performance_optimizer:
    state: due
    update: exchange55-sp4

- name: Run it for fewer than 500 mailboxes
  mailops.exchange.performance_optimizer:
    state: run
    settings:
      users: 0
      server_type:
        - private

# With the installation of the service pack.
- name: Read the installed version
  mailops.exchange.exchange_info:
  register: server

- name: Copy the package
  mailops.exchange.update_package:
    update: exchange55-sp4
  when: server.exchange.service_pack < 4

- name: Stop antivirus and backup agents
  mailops.exchange.interfering_services:
    state: stopped
  when: server.exchange.service_pack < 4

- name: Save the values that the Performance Optimizer will overwrite
  mailops.exchange.performance_optimizer:
    state: saved
  when: server.exchange.service_pack < 4

- name: Record that it has to run after the service pack
  mailops.exchange.performance_optimizer:
    state: due
    update: exchange55-sp4
  when: server.exchange.service_pack < 4

- name: Stop Exchange
  mailops.exchange.exchange_services:
    state: stopped
  when: server.exchange.service_pack < 4

- name: Install the service pack
  mailops.exchange.update_install:
    update: exchange55-sp4
  register: installed

- name: Restart if Setup asks for it
  mailops.exchange.host_restart:
    reason: Exchange 5.5 service pack 4
    required: "{{ installed.restart_required }}"
    boot_time: "{{ installed.boot_time }}"

- name: Start the services that were running before
  mailops.exchange.exchange_services:
    state: restored

- name: Start antivirus and backup agents again
  mailops.exchange.interfering_services:
    state: restored

- name: Run the Performance Optimizer
  mailops.exchange.performance_optimizer:
    state: run
    settings:
      users: 2
      server_type:
        - public
        - private
    account: CONTOSO\exsetup
    password: "{{ vault_setup_password }}"
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.COMMAND
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The Performance Optimizer has run.
before:
  description: Whether the values had been saved, or the Performance Optimizer had run, before the task.
  returned: with O(state=saved), O(state=run) and O(state=restored)
  type: dict
  sample:
    optimized: false
after:
  description: The state after the task, or in check mode its prediction. Without answers, it has C(left_to_operator).
  returned: with O(state=saved), O(state=run) and O(state=restored)
  type: dict
  sample:
    optimized: true
files:
  description: The files on the control node.
  returned: with O(state=saved)
  type: list
  elements: str
  sample:
    - /var/lib/rolls/record/tuning-mbx1.json
    - /var/lib/rolls/record/tuning-mbx1.reg
set:
  description: Values that the Performance Optimizer set, according to its log.
  returned: with O(state=run)
  type: list
  elements: dict
  sample:
    - option: "# of background threads"
      before: 96
      after: 25
changes:
  description: Values that differ from the saved ones. A missing value is null.
  returned: with O(state=run)
  type: list
  elements: dict
  sample:
    - key: SYSTEM\CurrentControlSet\Services\MSExchangeIS\ParametersSystem
      name: Background Threads
      before: 96
      after: 25
problems:
  description: Problems, each with its remedy.
  returned: with O(state=run)
  type: list
  elements: dict
  sample: []
due:
  description: Follow-up tasks for the change record.
  returned: with O(state=run), when values were changed, or an operator has to run it
  type: list
  elements: str
  sample:
    - "mbx1: the Performance Optimizer changed these values; reapply any that you had tuned manually."
exit_code:
  description: Exit code of the Performance Optimizer, or of a command that failed.
  returned: with O(state=run), and when a command fails
  type: int
  sample: 0
output:
  sample: Access is denied.
progress:
  sample:
    - "waiting for service MSExchangeDS to stop: 30 s of at most 30 min"
"""
