---
ansible_password: "{{ vault_exadmin_password }}"
mailops_exchange_update: [exchange-newest-su, windows-updates]
mailops_exchange_start_after: Saturday 22:00 Europe/Berlin
mailops_exchange_stop_after: +6h
mailops_exchange_overrides:
  - {gate: backup_system_state, reason: The backup team monitors the nightly job.}
