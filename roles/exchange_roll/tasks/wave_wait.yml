---
# Internal task file.
# Waits until the first server of the wave has run your hooks before that wave. before_server.yml includes this on
# the wave's other servers. The file includes itself instead of using `until`, because a task sees the facts of other
# hosts as they were when it was queued.
# Parameters: exchange_roll_wave_interval, the seconds between two checks.

- name: Wait for the custom tasks before the wave
  ansible.builtin.wait_for:
    timeout: "{{ exchange_roll_wave_interval | default(5) }}"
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

- name: Check again whether the wave has begun
  ansible.builtin.include_tasks: wave_wait.yml
  when: exchange_roll_progress.wave_pending
