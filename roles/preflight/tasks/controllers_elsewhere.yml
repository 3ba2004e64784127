---
# Internal task file.
# Reads the backups of the domain controllers that --limit excludes, and changes nothing. No play runs on those
# controllers, so one Exchange server of the run delegates the task to them.

- name: Read the backups of domain controllers outside this run
  mailops.exchange.preflight_facts:
    role: controller
    updates: "{{ preflight_updates_of_run }}"
    catalogue: "{{ preflight_catalogue_of_run }}"
    lookback: "{{ preflight_lookback }}" # Hours of the event log to search for backups
    reach_timeout: "{{ preflight_controller_timeout }}"
  delegate_to: "{{ item }}"
  loop: "{{ preflight_controllers_elsewhere }}"
  register: preflight_elsewhere
  run_once: true
  ignore_errors: true # The preflight checks report it.
  ignore_unreachable: true

- name: Save the facts of these domain controllers
  ansible.builtin.set_fact:
    preflight_found: >-
      {{ {'facts': item.facts}
         if item.facts is defined
         else {'unreachable': item.msg, 'remedy': item.remedy | default('')} }}
  delegate_to: "{{ item.item }}"
  delegate_facts: true
  loop: "{{ preflight_elsewhere.results | default([]) }}"
  loop_control:
    label: "{{ item.item }}"
  run_once: true
