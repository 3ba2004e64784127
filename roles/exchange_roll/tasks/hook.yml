---
# Custom task files. The including task sets the place in exchange_roll_hook (before_run, after_run, before_wave,
# after_wave, before_turn, after_turn, before_installation, after_installation, attention, always).
# They run for the current
# server. A failure in them stops the run like any other, except for attention. Ansible's own setting decides whether
# their results are hidden, which the plays override for the collection's tasks.

- name: Announce that the run will send no heartbeat for a while
  ansible.builtin.import_tasks: lock_check.yml
  vars:
    exchange_roll_silent: true

# Each item holds the host's whole list. Ansible merges equal items of several hosts, in the order of the first host.
- name: Run the custom tasks
  ansible.builtin.include_tasks:
    file: "{{ exchange_roll_hook_file | mailops.exchange.control_file('mailops_exchange_hooks') }}"
    apply:
      no_log: "{{ lookup('ansible.builtin.config', 'DEFAULT_NO_LOG') }}"
      ignore_unreachable: "{{ (inventory_hostname | mailops.exchange.unreachable_task is not none) | int }}"
      when: not inventory_hostname | mailops.exchange.unreachable_task
  vars:
    exchange_roll_hook_files: "{{ [exchange_roll_hooks[exchange_roll_hook]] | flatten }}"
    exchange_roll_hook_file: "{{ exchange_roll_hook_item[0] }}"
  loop: "{{ exchange_roll_hook_files | product([exchange_roll_hook_files]) | map('list') | list }}"
  loop_control:
    loop_var: exchange_roll_hook_item
    label: "{{ exchange_roll_hook }}: {{ exchange_roll_hook_file }}"

# Ansible would run no rescue for an unreachable host, also if only the task's delegate is.
- name: Fail if a custom task was unreachable
  ansible.builtin.fail:
    msg: "{{ inventory_hostname | mailops.exchange.unreachable_task }}"
  when: inventory_hostname | mailops.exchange.unreachable_task is ansible.builtin.truthy

- name: Check that this run still has the lock
  ansible.builtin.import_tasks: lock_check.yml

# exchange_roll_saved_on: the servers whose state files list this hook as pending.
- name: Record that the hook has finished
  mailops.exchange.hook_state:
    finished: ["{{ exchange_roll_saved_as | default(exchange_roll_hook) }}"]
  loop: "{{ [] if exchange_roll_rehearsal or exchange_roll_saved_on is undefined else exchange_roll_saved_on | unique }}"
  delegate_to: "{{ item }}"
  register: exchange_roll_ignored
  ignore_errors: true # The next run runs the hook once more.
  ignore_unreachable: true
