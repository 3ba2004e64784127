---
# A wave begins once for all of its hosts. The first one runs the custom tasks, and the others wait for it, because
# strategy free would not hold them back. This file is only included if there are such tasks.

- name: Begin the wave
  when: inventory_hostname == exchange_roll_wave_first
  block:
    - name: Run the custom tasks after the previous wave
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: after_wave
        exchange_roll_wave: "{{ exchange_roll_turn.wave | int - 1 }}"
      when:
        - exchange_roll_turn.wave | int > 0
        - "'after_wave' in exchange_roll_hooks"
        - not exchange_roll_only_finishes

    - name: Run the custom tasks before the wave
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: before_wave
        exchange_roll_wave: "{{ exchange_roll_turn.wave | int }}"
      when:
        - "'before_wave' in exchange_roll_hooks"
        - not exchange_roll_only_finishes

    - name: Record that the wave has begun
      ansible.builtin.set_fact:
        exchange_roll_wave_begun: true

- name: Announce that the server will get no heartbeat for a while
  ansible.builtin.import_tasks: still.yml
  vars:
    exchange_roll_silent: true
  when: inventory_hostname != exchange_roll_wave_first

- name: Wait until the wave has begun
  ansible.builtin.include_tasks: wave_wait.yml
  when: inventory_hostname != exchange_roll_wave_first

- name: Check that no other run has taken over the server
  ansible.builtin.import_tasks: still.yml

- name: Stop if something failed before the wave
  ansible.builtin.fail:
    msg: "{{ inventory_hostname }} is left as it is: what runs before the wave failed on {{ exchange_roll_wave_first }}."
  when:
    - hostvars[exchange_roll_wave_first].exchange_roll_wave_begun is undefined
    - not exchange_roll_only_finishes
