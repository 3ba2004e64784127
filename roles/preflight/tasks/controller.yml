---
# Reads the backups of a domain controller for the preflight checks, and changes nothing. If it is unreachable, the
# check asks the operator to confirm the backup.

- name: Read the backups of the domain controller
  mailops.exchange.preflight_facts:
    role: controller
    updates: "{{ preflight_updates_of_run }}"
    catalogue: "{{ preflight_catalogue_of_run }}"
    lookback: "{{ preflight_lookback }}" # Hours of the event log to search for backups
    reach_timeout: "{{ preflight_controller_timeout }}"
  register: preflight_facts
  ignore_errors: true # The preflight checks report it.
  ignore_unreachable: true

- name: Save the facts of the domain controller
  ansible.builtin.set_fact:
    preflight_found: >-
      {{ {'facts': preflight_facts.facts}
         if preflight_facts.facts is defined
         else {'unreachable': preflight_facts.msg, 'remedy': preflight_facts.remedy | default('')} }}
