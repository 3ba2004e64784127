# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Reads each server before the run waits for its maintenance window. A server that an interrupted run has left out of
# service returns now, so that its users do not wait for the window. A problem that would stop the run later, such as a
# wrong password, stops it now. window.yml and the role preflight include this. The filter last_lines adds the run's
# closing summary to a message.

- name: Log on, and read the server
  ansible.builtin.import_tasks: facts.yml
  ignore_unreachable: true

- name: Return a server to service that an earlier run has left in maintenance mode or out of its pool
  ansible.builtin.include_tasks: run/early_return.yml
  # `must_return`: that run has not finished the server. `kept_out`: the server failed the check for rejoining its pool.
  when: exchange_roll_server.must_return or exchange_roll_server.kept_out

# Each server fails by itself, so that the change record has the reason of each.
- name: Stop if the server can only return to service by finishing its interrupted update
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }}: An interrupted run has left it out of service, and Exchange 2003 or earlier returns
      only by finishing that update. So the run does not wait for its maintenance window.{{
        ansible_play_hosts_all | mailops.exchange.last_lines(hostvars, 'must_finish') }}
  vars:
    stop_cause: must_finish # For the callback: the change record takes this as the cause of the stop.
  when: exchange_roll_server.must_finish

# Out of service here means that another run is updating the server, or that the server has not returned above.
- name: Stop if the server cannot be read, or a run has left it out of service
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }}: {{ exchange_roll_server.cannot_wait }}{{
        ansible_play_hosts_all | mailops.exchange.last_lines(hostvars) }}
  when: exchange_roll_server.cannot_wait | length > 0 # The reason, or empty

- name: Report a server that is out of service for another reason than an interrupted run
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} is OUT OF SERVICE, and the run leaves it alone.
      {{ exchange_roll_server.left_alone }}
  when: exchange_roll_server.left_alone | length > 0 # The reason, or empty

# Each of these problems would stop the run when the window opens. `dropped_out` lists the failed hosts. `unusable` and
# `harmful` list error messages about the update catalogue and the custom tasks.
- name: Stop now if a host has failed, the catalogue is unusable, or custom tasks would do harm
  ansible.builtin.fail:
    msg: >-
      {{ 'The run does not wait for its maintenance window, because of '
         ~ exchange_roll_progress.dropped_out | join(', ') ~ '.'
         if exchange_roll_progress.dropped_out
         else (exchange_roll_settings.unusable + exchange_roll_settings.harmful) | join(' ') }}
  vars:
    exchange_roll_a_host_has_failed: "{{ exchange_roll_progress.dropped_out | length > 0 }}"
    exchange_roll_catalogue_is_unusable: "{{ exchange_roll_settings.unusable | default([]) | length > 0 }}"
    # Up to Exchange 2003, custom tasks are checked later, because only the plan shows where they run.
    exchange_roll_custom_tasks_would_harm: >-
      {{ exchange_roll_settings.harmful | default([]) | length > 0 and exchange_roll_any_2013_or_later }}
  when: >-
    exchange_roll_a_host_has_failed
    or exchange_roll_catalogue_is_unusable
    or exchange_roll_custom_tasks_would_harm
  run_once: true

# `slips` maps the description of each ineffective option to its remedy. The message prints both.
- name: Stop if a restriction on the command line has no effect
  ansible.builtin.fail:
    msg: "{{ exchange_roll_settings.slips.items() | map('join', ' ') | join(' ') }}"
  when: exchange_roll_settings.slips | default({}) | length > 0
  run_once: true
