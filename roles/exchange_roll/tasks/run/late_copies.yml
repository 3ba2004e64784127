# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Copies the packages that prepare.yml has left for later. A rerun first finishes the servers that were left out of
# service, so that their users do not wait for the copies to the other servers.
# The playbook apply runs this file between two waves. main.yml includes it for a server whose wave comes before that.

- name: Copy the packages, unless this server will not be updated
  when: exchange_roll_progress.gets_late_copies and not exchange_roll_postponed
  block:
    - name: Copy the packages (update_package)
      ansible.builtin.include_tasks: steps/stage_package.yml
      vars:
        exchange_roll_steps: "{{ exchange_roll_current.late_copies.steps[inventory_hostname] }}"

  rescue:
    - name: Record that the copy has failed, so that nothing new begins
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('failed', exchange_roll_failure) }}"

- name: Record that the server is still in the run
  ansible.builtin.set_fact:
    exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('late_copies_ended') }}"
