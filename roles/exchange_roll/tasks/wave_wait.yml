---
# Internal task file.
# Waits until the first server of the wave has run your hooks before that wave. before_server.yml includes this on
# the wave's other servers. The file includes itself instead of using `until`, because a task sees the facts of other
# hosts as they were when it was queued.
# Each round costs more than the one before, and Ansible ends after some 240 nested includes. So the pause grows to three
# minutes, which AWX still tolerates, and the wait ends after 150 rounds, which are six hours.

- name: Wait for the custom tasks before the wave
  ansible.builtin.wait_for:
    timeout: "{{ [5 + 3 * exchange_roll_wave_rounds | int, 180] | min }}"
  delegate_to: localhost
  vars:
    # group_vars/all may have connection variables for Windows, and those would override task keywords.
    ansible_connection: local
    ansible_become: false
    ansible_shell_type: sh
    ansible_shell_executable: /bin/sh
    ansible_remote_tmp: "{{ lookup('ansible.builtin.config', 'DEFAULT_LOCAL_TMP') }}"
  check_mode: false # The custom tasks run in check mode, too.
  when: exchange_roll_progress.wave_pending

- name: Count the rounds of the wait
  ansible.builtin.set_fact:
    exchange_roll_wave_rounds: "{{ exchange_roll_wave_rounds | int + 1 }}"

- name: Check again whether the wave has begun
  ansible.builtin.include_tasks: wave_wait.yml
  when: exchange_roll_progress.wave_pending and exchange_roll_wave_rounds | int < 150
