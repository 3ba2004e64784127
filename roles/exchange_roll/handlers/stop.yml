# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For tasks/run/stop.yml. These run after the rescue and always of the user's blocks.
#
# After a rescue, a handler with `meta: end_play` keeps the next batch from beginning. Two more handlers put that off
# until the `post_tasks` have run. `finish_run` then only fails. If a later play is left to update a server, the handler
# fails the batch instead, which ends the playbook. A handler cannot tell who has flushed it, so a user's own
# `flush_handlers` makes the stop come one section early.

# Ansible ends the playbook when a whole batch has failed. The run has ended, so finish_run would only fail, too.
- name: End the playbook, so that no later play begins on a server that is not updated
  ansible.builtin.fail:
    msg: The run has stopped, so no later play begins.{{ ansible_play_hosts_all | mailops.exchange.last_lines(hostvars) }}
  vars:
    expected_failure: true
  ignore_errors: false
  when: exchange_roll_play.ends_playbook and exchange_roll_run.stop_reason | length > 0
  listen: The Exchange run stops after post_tasks

# With strategy free, this would cut off the user's tasks on the other servers of the batch. So the last one does it.
- name: End the play
  ansible.builtin.meta: end_play
  when: not exchange_roll_play.is_free or ansible_play_batch | difference([inventory_hostname]) | length == 0
  listen: The Exchange run stops after post_tasks

- name: Leave the end of the play to the last server of the batch
  ansible.builtin.meta: end_host
  listen: The Exchange run stops after post_tasks

# Ansible runs handlers after each section of a play. One that a later handler notifies waits for the next time.
- name: Wait for the post_tasks
  ansible.builtin.assert: &nothing
    that: true
    quiet: true
  changed_when: true
  listen: The Exchange run stops after tasks
  notify: The Exchange run stops after post_tasks

- name: Wait for the tasks
  ansible.builtin.assert: *nothing
  changed_when: true
  listen: The Exchange run stops after pre_tasks
  notify: The Exchange run stops after tasks
