# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Puts the server back into the pool with your custom tasks.

- name: Run the custom tasks
  ansible.builtin.include_tasks: hook.yml
  vars:
    load_balancing_hook: join

- name: Ask the load balancer for the result
  ansible.builtin.include_tasks: hook.yml
  vars:
    load_balancing_hook: state

- name: Check that the load balancer reports the server as in, and record the step
  ansible.builtin.include_tasks: switch_in.yml
