---
# Read-only. Reads the server once, for the update and for the preflight checks. The play sets ignore_unreachable, so
# that unreachable servers stay in it, and the checks report them.

- name: Read the server
  ansible.builtin.import_role:
    name: mailops.exchange.exchange_roll
    tasks_from: facts
    rolespec_validate: false
  vars:
    exchange_roll_lookback: "{{ preflight_lookback }}" # Hours of the event log to search for backups

- name: Record the settings of this server for the preflight checks
  ansible.builtin.import_tasks: own_options.yml
