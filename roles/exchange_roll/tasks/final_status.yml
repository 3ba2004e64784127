---
# The last part of a run. If the run has begun and is not complete, each server is read again after everything was
# restored, for the end of the change record. Then the hosts fail whose part has failed.

- name: Release the locks
  ansible.builtin.include_tasks: lock_release.yml
  when: exchange_roll_locked | length > 0

- name: Read the current state of the server
  mailops.exchange.host_status:
    set: "{{ exchange_roll_load_balanced }}"
    method: "{{ exchange_roll_rotation_method }}"
    shell: "{{ exchange_roll_shell if exchange_roll_shell.servers else omit }}"
    web_port: "{{ exchange_roll_web_port }}"
  when:
    - exchange_roll_progress.begun
    - exchange_roll_progress.open | length > 0
    - not exchange_roll_rehearsal

# The change record ends with this, if it can be read.
- name: Read where the databases are, and how many copies are healthy
  mailops.exchange.database_info:
    only_on: "{{ exchange_roll_modern | map(attribute='computer_name') | list }}"
  module_defaults:
    mailops.exchange.database_info: "{{ exchange_roll_shell_once }}"
  delegate_to: "{{ exchange_roll_shell_host if exchange_roll_shell_host != inventory_hostname else omit }}"
  register: exchange_roll_databases_read
  ignore_errors: true # The state of the servers is reported without it.
  run_once: true
  when:
    - exchange_roll_modern | length > 0
    - exchange_roll_progress.begun
    - exchange_roll_shell_once.servers | length > 0
    - not exchange_roll_rehearsal

- name: Run the always hook
  ansible.builtin.include_tasks: always.yml
  run_once: true
  when: hostvars['localhost']['exchange_roll_always_due'] | default(false)

- name: List the servers that were left out, because one of them does not respond
  ansible.builtin.fail:
    msg: >-
      {{ exchange_roll_silent_servers | map(attribute='host') | join(', ') }} could not be read, so this run has only finished
      the work of an interrupted run. {{ exchange_roll_silent_servers | map(attribute='remedy') | join(' ') }}
  vars:
    exchange_roll_silent_servers: "{{ exchange_roll_gates | selectattr('leaves_out', 'defined') | selectattr('id', 'eq', 'channel') | list }}"
  when: exchange_roll_current.set_aside is defined
  run_once: true

- name: Stop the run with the reason
  ansible.builtin.fail:
    msg: "{{ exchange_roll_stopped }}"
  when: exchange_roll_stopped is defined

- name: List the servers left for the next maintenance window
  ansible.builtin.fail:
    msg: >-
      The maintenance window ended at {{ exchange_roll_stop_after }}, and the update is not complete. Remaining:
      {{ (exchange_roll_progress.left + exchange_roll_progress.open_finish) | unique | join(', ') }}. Rerun in the next window to continue.
  when:
    - exchange_roll_progress.left | length > 0 or (exchange_roll_window_closed and exchange_roll_progress.open_finish | length > 0)
  run_once: true
