---
# The operator's settings (mailops_exchange_*) under the role's names. Only the argument specs of exchange_roll describe
# them and their defaults.
connection_doctor_updates: "{{ mailops_exchange_update | default(none) | mailops.exchange.setting('update') }}"
connection_doctor_shell: >-
  {{ mailops_exchange_shell | default(none) | mailops.exchange.setting('shell') | default({}, true) }}
