# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Takes the server out of the pool with your custom tasks. Those tasks have to wait for the connections to drain.

- name: Run the custom tasks
  ansible.builtin.include_tasks: hook.yml
  vars:
    load_balancing_hook: leave

- name: Ask the load balancer for the result
  ansible.builtin.include_tasks: hook.yml
  vars:
    load_balancing_hook: state

- name: Check that the load balancer reports the server as out, and record the step
  ansible.builtin.include_tasks: switch_out.yml
