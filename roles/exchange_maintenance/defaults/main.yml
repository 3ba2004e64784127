---
exchange_maintenance_state: "{{ maintenance | default('restarted') }}"
exchange_maintenance_shell: >-
  {{ exchange_maintenance_read.results
     | map(attribute='exchange', default={})
     | mailops.exchange.remote_shell(
         mailops_exchange_shell | default(none),
         ansible_user | default(none),
         ansible_password | default(none),
         host=hostvars[inventory_hostname]) }}
