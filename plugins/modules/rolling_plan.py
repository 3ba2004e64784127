#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action rolling_plan, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: rolling_plan
short_description: "Internal: Plan the updates of all servers from their current state"
version_added: 1.0.0
description:
  - Makes the ordered steps that install one or several updates on all servers, with as little outage as the procedure
    of Microsoft's article 328839 allows. Each step has its reason.
  - Each server has one turn, in which all of its updates are installed in the order of O(updates). A prerequisite from
    the catalogue is installed before the update that needs it, if its package is given.
  - The plan only depends on the current state, so an interrupted run continues with a new plan.
  - The plan is shown on the terminal, step by step.
  - If no plan can be made, the task fails with all reasons and their remedies.
  - A plan has a digest. A run with an approved digest stops if its own plan differs, and shows the difference.
options:
  updates:
    description:
      - Keys of the updates in the catalogue, in the order of their installation.
    type: list
    elements: str
    required: true
  estate:
    description:
      - Data of the servers.
    type: dict
    required: true
    suboptions:
      hosts:
        description:
          - Name of each host with its data; null for a host that could not be read.
          - RV(mailops.exchange.exchange_info#module:exchange), RV(mailops.exchange.exchange_info#module:packages),
            RV(mailops.exchange.exchange_info#module:installations) and
            RV(mailops.exchange.exchange_info#module:note) under the same names, and
            RV(mailops.exchange.cluster_info#module:cluster) for a node.
          - C(front_end), true or false if the operator has set it. Without it, the host is a front-end if the directory
            shows that, or if it belongs to a load-balanced set.
          - C(rotation), C(interfering) and C(connector) as the actions for load balancing, interfering services and
            Active Directory Connector return them; null if there is none.
          - C(backup_due), the update after which a backup is due according to the host's note; null for none, missing
            if it was not read.
          - C(dag_note), the note of an earlier run on a member of a database availability group (C(dag), C(databases),
            C(moves_home_every)); null without a note.
          - C(exchange55), for a server with Exchange 5.5, its running services, the notes of an earlier run and its
            add-ons (C(running), C(note), C(optimizer), C(tuning_saved), C(addons)); otherwise null. It may be missing
            for a cluster node.
        type: dict
        required: true
      directory:
        description:
          - RV(mailops.exchange.directory_info#module:directory). Without it the level of a virtual server and the
            front-ends outside of the run are unknown.
        type: dict
      dags:
        description:
          - The database availability groups of which hosts are members, as M(mailops.exchange.dag_info) returns them.
        type: dict
        default: {}
      routes:
        description:
          - C(routes) of RV(mailops.exchange.organization_info#module:organization), for O(sites_at_once).
        type: dict
      absent:
        description:
          - Hosts of the inventory outside of the run (excluded by C(--limit)), each with true or false if the operator
            has set whether it is a front-end, otherwise null. No back-end is planned before all front-ends among them
            are known to be updated.
        type: dict
        default: {}
      absent_sets:
        description:
          - The same hosts, each with its load-balanced set or null. A member of a set counts as a front-end. If the
            members of a set are updated together, none is planned without the others.
        type: dict
        default: {}
      absent_exchange:
        description:
          - Those of them that were read, each with RV(mailops.exchange.exchange_info#module:exchange). For the others
            the directory shows the service pack, and O(front_ends_done) the rest.
        type: dict
        default: {}
  home:
    description:
      - Final places of a cluster's groups; their preferred owners, their original nodes, or wherever the roll leaves
        them.
      - By default C(mailops_exchange_home).
    type: str
    choices:
      - preferred
      - as_found
      - stay
    default: preferred
  failover_test:
    description:
      - Nodes to which each virtual server is moved at the end to test its failover; all of its possible owners, one of
        them, or none.
      - By default C(mailops_exchange_failover_test).
    type: str
    choices:
      - all
      - one
      - none
    default: all
  upgrade_method:
    description:
      - How virtual servers are upgraded, by an operator or by a custom command line.
      - By default C(mailops_exchange_upgrade_method).
    type: str
    choices:
      - operator
      - command
    default: operator
  setup_method:
    description:
      - How setup is run; by the catalogue's command line if there is one and otherwise by an operator, always by an
        operator, or always by a command line.
      - By default C(mailops_exchange_setup_method).
    type: str
    choices:
      - auto
      - operator
      - command
    default: auto
  connector:
    description:
      - Whether Active Directory Connector is upgraded, or left as it is and listed as due.
      - By default C(mailops_exchange_connector).
    type: str
    choices:
      - upgrade
      - leave
    default: upgrade
  set_failure:
    description:
      - What the updated members of a load-balanced set do if another one fails. They stay out of the rotation, or
        return to it.
      - By default C(mailops_exchange_set_failure).
    type: str
    choices:
      - hold
      - serve_with_updated
    default: hold
  addons:
    description:
      - Whether the add-ons of Exchange 5.5 that a service pack does not include (Mailbox Manager, InterOrg Replication)
        are upgraded in the turn of their server, or left as they are and listed as due.
      - By default C(mailops_exchange_addons).
    type: str
    choices:
      - upgrade
      - leave
    default: upgrade
  passive_cluster_service:
    description:
      - Whether the Cluster service of the passive node of an Exchange 5.5 cluster is stopped while a service pack is
        installed on it. That of the active node always runs.
      - By default C(mailops_exchange_passive_cluster_service).
    type: str
    choices:
      - stopped
      - running
    default: stopped
  databases_home:
    description:
      - Where the databases of an availability group are active at the end; on the first possible member in their
        activation preference, or on their original member.
      - By default C(mailops_exchange_databases_home).
    type: str
    choices:
      - preference
      - found
    default: preference
  directory_preparation:
    description:
      - Who prepares Active Directory if a cumulative update needs it. This is the run, as the setup account, or an
        operator.
      - By default C(mailops_exchange_directory_preparation).
    type: str
    choices:
      - run
      - person
    default: run
  copies_left:
    description:
      - Minimum number of usable copies of each database of an availability group while a member is updated.
      - Without it, one is enough if no more than two are meant to serve, and two must remain if there are more.
      - With V(0) databases without a copy elsewhere may be offline. All others keep one copy.
      - By default C(mailops_exchange_copies_left).
    type: int
  members_at_once:
    description:
      - How many members of an availability group are updated at the same time. V(most) is as many as the group can
        spare.
      - The group then keeps its majority even if one more member fails, each database keeps the copies of
        O(copies_left), and no member gets more active databases than it may have.
      - By default C(mailops_exchange_members_at_once).
    type: str
    default: "1"
  sites_at_once:
    description:
      - In how many sites of Active Directory a single Mailbox server is updated at the same time, one in each of them.
        V(most) is in all.
      - The last server with a function for other sites waits, such as the last source of a Send connector.
      - By default C(mailops_exchange_sites_at_once).
    type: str
    default: "1"
  addon_commands:
    description:
      - Add-ons of Exchange 5.5 whose setup has a custom command line, so that it needs no operator.
    type: list
    elements: str
    default: []
  max_virtual_servers:
    description:
      - How many virtual servers a node may run at the same time. V(0) means only Exchange's own limit.
      - By default C(mailops_exchange_max_virtual_servers).
    type: int
    default: 0
  front_ends_done:
    description:
      - Front-ends outside of the run that have the updates. The directory does not show hotfixes, so only the operator
        can know this.
      - By default C(mailops_exchange_front_ends_done).
    type: list
    elements: str
    default: []
  dead_members:
    description:
      - Front-ends outside of the run that will not return. While they are unreachable, neither back-ends nor the other
        members of their load-balanced set wait for them.
      - By default C(mailops_exchange_dead_members).
    type: list
    elements: str
    default: []
  lanes:
    description:
      - Maximum number of clusters and single servers that are updated in parallel. V(0) means all of them. Nodes of one
        cluster are always updated one after the other.
      - By default C(mailops_exchange_lanes).
    type: int
    default: 0
  canary:
    description:
      - Whether the first turn of each kind has its own wave. It is verified before anything else begins.
      - By default C(mailops_exchange_canary).
    type: bool
    default: false
  windows_categories:
    description:
      - Categories that the update C(windows-updates) installs. The digest of its plan covers them.
      - By default C(mailops_exchange_windows_categories).
    type: list
    elements: str
    default: [CriticalUpdates, SecurityUpdates, UpdateRollups]
    version_added: 1.1.0
  windows_accept:
    description:
      - Titles or KB numbers to which C(windows-updates) is limited. The digest of its plan covers them.
      - By default C(mailops_exchange_windows_accept).
    type: list
    elements: str
    default: []
    version_added: 1.1.0
  windows_reject:
    description:
      - Titles or KB numbers that C(windows-updates) leaves out. The digest of its plan covers them.
      - By default C(mailops_exchange_windows_reject).
    type: list
    elements: str
    default: []
    version_added: 1.1.0
  records:
    description:
      - Change records of earlier runs, or folders with them. The estimate in RV(schedule) uses their durations.
      - By default C(mailops_exchange_records).
    type: list
    elements: path
    default: []
  gates:
    description:
      - C(gates) of M(mailops.exchange.preflight). RV(rollback) names the backups that they found.
    type: list
    elements: dict
    default: []
  approved_digest:
    description:
      - RV(digest) of the approved plan, or its RV(scope_digest), which stays the same when an interrupted run is
        continued. The task fails for any other plan. An empty value approves any plan.
    type: str
  approved_plan:
    description:
      - RV(plan) of the approved plan. With it, differences are described.
    type: dict
  approved_file:
    description:
      - File C(plan.json) of the approved plan, from the change record's callback. It is used to describe differences if
        it has the plan of O(approved_digest). By default those next to the change record.
    type: path
  approved_packed:
    description:
      - The approved plan as a text of the filter P(mailops.exchange.packed#filter). It is used if there is no such
        file, and only if it is the plan of O(approved_digest). If there are several texts, the matching one counts.
    type: list
    elements: str
    default: []
  left_out:
    description:
      - Servers in the inventory that a limit excludes. If the approved plan has them, the task fails. It also fails in
        a relaunched job of AWX without an approved plan, because that may only be for failed hosts. But work that an
        earlier run has begun on the others is finished.
    type: list
    elements: str
    default: []
  mail_test:
    description:
      - Address to which a test message is sent after each turn. If it is empty, the plan lists the test as manual work.
    type: str
  rehearsal:
    description:
      - Report of a dress rehearsal, as M(mailops.exchange.dress_rehearsal) returns it. It only counts for the same
        plan. By default the one next to the change record is used, but not in a job of AWX, where other jobs can have
        written it.
    type: dict
    default: {}
  rehearsed:
    description:
      - Whether the plan requires a successful dress rehearsal. Work that an earlier run has begun is finished without
        one.
    type: bool
    default: false
  hooks:
    description:
      - Places with custom tasks, such as V(before_run). The plan lists manual work besides the run, and what these
        tasks may do of it.
    type: list
    elements: str
    default: []
  documents:
    description:
      - Whether the change record's callback writes the plan next to the record, as C(plan.md), C(plan.html) and
        C(plan.json). Otherwise an existing plan stays there.
    type: bool
    default: true
  whole:
    description:
      - Whether to show the whole plan. Otherwise a single line replaces a plan that the same user has seen within the
        last four hours, according to C(plan.json) next to the change record. A job of AWX always shows it.
    type: bool
    default: true
  show_steps:
    description:
      - Whether the terminal lists every step, as it does with C(-v) and in AWX. Otherwise it shows the waves, and the
        updates of each server.
      - By default C(mailops_exchange_show_plan).
    type: bool
    default: false
    version_added: 1.1.0
  predict:
    description:
      - Whether check mode returns in RV(steps) what each step would do. The change record takes it from there, so that
        no tasks are needed for the steps.
      - They are needed if O(hooks) has places between the steps, if a gate holds a server back, or if a server has not
        recovered since an earlier update.
    type: bool
    default: false
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.cluster_info
  - module: mailops.exchange.directory_info
  - module: mailops.exchange.exchange_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Plan the roll
  mailops.exchange.rolling_plan:
    updates:
      - exchange-2026-10-su
    estate:
      hosts: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, 'found'))) }}"
      directory: "{{ directory.directory }}"
    failover_test: one
  run_once: true
  register: planned

- name: Show it
  ansible.builtin.debug:
    msg: "{{ planned.runbook.splitlines() }}"
  run_once: true
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: 23 steps on 2 servers in 2 waves.
plan:
  description:
    - The plan, with C(updates), C(waves) (lists of hosts), C(front_waves), C(sets), C(turns) (host with its steps),
      C(prepare), C(finish), C(steps) (all of them in order), C(outages), C(databases), C(predicted), C(notices),
      C(due), C(changes), C(digest) and C(scope_digest).
    - It also has C(peers) (node and the other nodes of its cluster), C(clusters) (node and its cluster),
      C(first_owners) (cluster, its virtual servers and their nodes at the first run) and C(in_directory) (server, with
      its expected C(name) and C(service_pack) in the directory).
    - Each step has C(index), C(host), C(cluster), C(step), C(object), C(phase), C(reason), C(changed), C(before) and
      C(after).
  returned: when a plan could be made
  type: dict
  sample:
    updates:
      - exchange2003-sp2
    changes: true
    waves:
      - - n2
      - - n1
digest:
  description: SHA-256 of this plan and the state of the servers.
  returned: when a plan could be made
  type: str
  sample: 5d41402abc4b2a76b9719d911017c5925d41402abc4b2a76b9719d911017c592
scope_digest:
  description: SHA-256 of the scope of the update. It is the same for the first run and for every continuation.
  returned: when a plan could be made
  type: str
  sample: 7d793037a0760186574b0282f2f435e77d793037a0760186574b0282f2f435e7
schedule:
  description:
    - Estimated times of the plan in seconds from the first step on, with C(steps), C(prepare), C(waves), C(finish),
      C(outages), C(servers), C(sets), C(persons) and C(seconds).
  returned: when a plan could be made
  type: dict
  sample:
    seconds: 5400.0
rollback:
  description: Steps to undo the updates, and the backups for it, in sentences.
  returned: when a plan could be made
  type: list
  elements: str
  sample:
    - A service pack cannot be uninstalled.
due:
  description: Servers that stay on an older Exchange because no setup upgrades them in place, and the alternative.
  returned: when a plan could be made
  type: list
  elements: str
  sample:
    - "ex1: stays on Exchange 2016. No setup upgrades that in place to Exchange Subscription Edition RTM."
repeated:
  description: Whether a single line replaced the plan, because the same user was shown it recently.
  returned: when a plan could be made
  type: bool
  sample: false
steps:
  description: Predicted result of each step, with C(step), C(changed), C(before), C(after), C(started) and C(ended).
  returned: in check mode with O(predict), unless the steps need tasks
  type: list
  elements: dict
  sample:
    - step:
        host: ex1
        step: restart_host
        object: ex1
      changed: true
      before: {restart_pending: true}
      after: {restart_pending: false}
      started: "2026-11-22T21:04:11.250+00:00"
      ended: "2026-11-22T21:04:11.250+00:00"
documents:
  description:
    - Whether the change record's callback writes the plan next to the record, as C(plan.md), C(plan.html) and
      C(plan.json). Otherwise an existing plan stays there.
  returned: when a plan could be made
  type: bool
  sample: true
runbook:
  description: The plan as text.
  returned: when a plan could be made
  type: str
  sample: "Exchange Server 2003 Service Pack 2"
problems:
  description: All reasons why no plan can be made.
  returned: when no plan can be made
  type: list
  elements: dict
  contains:
    host:
      description: The host; empty if it concerns no single one.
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
    rule:
      description: Name of the rule that holds the host back, such as V(last-copy).
      type: str
      returned: when it is about a rule
  sample:
    - host: DAG1
      what: "Archive has no copy but that on EX3: its users have no mail while EX3 is away."
      remedy: Add a copy of Archive on another member.
      rule: last-copy
differences:
  description: How the plan differs from O(approved_plan).
  returned: when another plan was approved
  type: list
  elements: str
  sample:
    - "not approved: Move EVS2 from N1 to N2"
"""
