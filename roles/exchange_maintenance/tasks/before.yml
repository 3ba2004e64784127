# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Right before maintenance mode, if you have custom tasks or a load balancer: runs the hooks, and takes the server
# out of its pool.

- name: Record that this run begins the maintenance, unless the server is in maintenance mode already
  ansible.builtin.set_fact:
    exchange_maintenance_begun: "{{ not exchange_maintenance_already_offline }}"
  vars:
    # From the task "Read the locks on the servers" in main.yml. Its last result is this server's.
    exchange_maintenance_already_offline: >-
      {{ (exchange_maintenance_seen.results | last).maintenance.offline | default(false) is truthy }}

- name: Report that this playbook ignores custom tasks for the steps of an update
  ansible.builtin.debug:
    msg: mailops_exchange_step_tasks only replaces steps of an update. Its task files do not run in this playbook.
  when: exchange_maintenance_step_tasks | length > 0

- name: Run the hooks before maintenance mode
  ansible.builtin.include_tasks: hooks.yml
  vars:
    exchange_maintenance_places: [before_run, before_wave, before_turn] # The hooks that precede a server's update
  when: exchange_maintenance_begun # The hooks are not repeated for a server in maintenance mode.

- name: Take the server out of its load balancer's pool
  ansible.builtin.include_tasks: pool.yml
  vars:
    exchange_maintenance_wanted: out
  when: exchange_maintenance_in_pool # The inventory assigns the server to a pool.
