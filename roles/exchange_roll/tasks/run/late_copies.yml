# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Copies the update packages to a server whose copy was deferred. A rerun first finishes the servers that were left out
# of service, so that their users do not wait while packages are copied to the other servers.
# The playbook apply runs this file between two waves. run/deferred.yml includes it for a server that needs them sooner.

- name: Make the deferred copy of the packages, if this server will still be updated
  # A server is postponed if the maintenance window has ended before its update has begun.
  when: exchange_roll_progress.gets_late_copies and not exchange_roll_postponed
  block:
    - name: Copy the packages (update_package)
      ansible.builtin.include_tasks: steps/stage_package.yml
      vars:
        exchange_roll_steps: "{{ exchange_roll_current.late_copies.steps[inventory_hostname] }}"

  rescue:
    - name: Record that the copy has failed, so that no further update begins
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('failed', exchange_roll_failure) }}"

# A server that became unreachable never gets here, which tells the run that it has dropped out.
- name: Record that the deferred copy has ended
  ansible.builtin.set_fact:
    exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('late_copies_ended') }}"
