# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The end of a run that start_run has begun: fail back, check, clean up, release the locks, and fail if anything is open.
- name: Refuse to finish a run that has not started
  hosts: >-
    {{ []
       if hostvars['localhost']['exchange_roll_remaining'] is defined
       else mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
            | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: &on_servers # A site's ansible.cfg must not change how a run behaves.
    gather_facts: false
    any_errors_fatal: false
    become: false
    debugger: never
    force_handlers: false
    no_log: false
    timeout: 0
    check_mode: >-
      {{ ansible_check_mode
         or mailops_exchange_rehearsal | default(none) | mailops.exchange.setting('rehearsal') }}
  tasks:
    - name: Stop if there is no run to finish
      ansible.builtin.fail:
        msg: >-
          mailops.exchange.finish_run ends a run that mailops.exchange.start_run has begun in the same playbook. Nothing
          was changed. To continue an interrupted run, rerun its playbook, or run mailops.exchange.apply.
      run_once: true # noqa: run-once[task]

# In your own play, the role ends the run before it fails. If that was rescued, the following plays have no hosts.
- name: Fail if the role has ended the run
  hosts: "{{ hostvars['localhost']['exchange_roll_failed_servers'] | default([]) }}"
  strategy: ansible.builtin.linear
  <<: *on_servers
  tasks:
    - name: Stop the run with the reason
      ansible.builtin.fail:
        msg: >-
          {{ exchange_roll_state.problems | join(' ') }}{{
             ansible_play_hosts_all | mailops.exchange.last_lines(hostvars) }}

# The last server of a DAG or cluster (`by` in the plan) fails back. This play retries where that has failed.
- name: Fail back in the DAGs and clusters that had to wait
  hosts: >-
    {{ []
       if hostvars['localhost']['exchange_roll_failed_servers'] | default([])
       else (hostvars['localhost']['exchange_roll_plan']['finish'] | default({})).values()
            | map(attribute='by')
            | list }}
  strategy: ansible.builtin.free
  <<: *on_servers
  tasks:
    - name: Fail back in the DAG or cluster
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: failback
        rolespec_validate: false

    - &go_on # See start_run.yml.
      name: Keep the servers in the run after a missing include
      ansible.builtin.meta: clear_host_errors
      when:
        - ansible_play_batch | length == 0
        - "'updating' not in ansible_play_hosts_all | map('extract', hostvars, ['exchange_roll_state', 'status'])"

# The end. A custom task can end a play, so each hook is the last task of one, and the last play has none.
- name: Check the servers and clean up
  hosts: "{{ hostvars['localhost']['exchange_roll_remaining'] | default([]) }}"
  strategy: ansible.builtin.linear
  <<: *on_servers
  tasks:
    - name: Check the server, and clean up
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: cleanup
        rolespec_validate: false

    - *go_on

- name: Run the last hook
  hosts: "{{ hostvars['localhost']['exchange_roll_remaining'] | default([]) }}"
  strategy: ansible.builtin.linear
  <<: *on_servers
  tasks:
    - name: Run the always hook
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: last_hook
        rolespec_validate: false

    - *go_on

- name: Report the state of the servers if the run is not complete
  hosts: "{{ hostvars['localhost']['exchange_roll_remaining'] | default([]) }}"
  strategy: ansible.builtin.linear
  <<: *on_servers
  tasks:
    - name: Remove the progress, release the lock, and report the status
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: final_status
        rolespec_validate: false
