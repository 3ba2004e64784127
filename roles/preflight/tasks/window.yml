---
# Fails now, so that nobody approves or waits for an update that would be refused in its maintenance window.
- name: Check that the update can start in its maintenance window
  ansible.builtin.assert:
    that: preflight_window_problem | length == 0
    quiet: true
    fail_msg: "{{ preflight_window_problem }}"
  vars:
    preflight_window_start: "{{ mailops_exchange_start_after | default(none) | mailops.exchange.setting('start_after') }}"
    preflight_window_stop: "{{ mailops_exchange_stop_after | default(none) | mailops.exchange.setting('stop_after') }}"
    preflight_window_problem: >-
      {{ stated | default('', true)
      | mailops.exchange.window_problem(preflight_window_start, preflight_window_stop, preflight_backup_age, stated_at | default(0)) }}
  run_once: true
