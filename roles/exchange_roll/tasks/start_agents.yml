# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Starts the antivirus and backup agents after an update, before the Information Store runs. Some agents need the store,
# so a failure is only recorded, and retry_agents.yml tries again later. The roles for Exchange 5.5 to 2003 include
# this.
# Parameters: exchange_roll_todo (this server's steps by name), exchange_roll_step (the one item of
# exchange_roll_steps below).

- name: Try to start antivirus and backup agents
  vars:
    exchange_roll_steps: ["{{ exchange_roll_todo.start_services_first }}"] # The first try of the step start_services
  block:
    - name: Start antivirus and backup agents
      # steps/start_services.yml, or your replacement
      ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}"

  rescue:
    # If the server responded again for a later step, it would get mail without its virus scanner.
    - name: Stop if the agents were not started because the server does not respond
      ansible.builtin.fail:
        msg: "{{ exchange_roll_failure }}"
      when: exchange_roll_failed_result.details.silent | default(false)

    # In a cluster, the store may return to this node only during another node's update or the failback. The node that
    # does that work (`retry_by`) then retries by delegation, which is not possible with custom tasks.
    - name: Stop if another node would have to repeat this one's custom tasks
      ansible.builtin.fail:
        msg: "{{ exchange_roll_failure }}"
      when: "'start_services' in exchange_roll_step_tasks and exchange_roll_step.retry_by != inventory_hostname"

    - name: Record that the start has to be repeated
      ansible.builtin.set_fact:
        exchange_roll_failed_start: "{{ exchange_roll_step }}"

    - name: Report that the start will be repeated
      ansible.builtin.debug:
        msg: >-
          An agent on {{ inventory_hostname }} has not started, and may need the store.
          The run tries again when the store runs there.
      vars:
        replaces_failure: true # The change record lists this message instead of the failure.
