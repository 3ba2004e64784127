---
# The operator's settings (mailops_exchange_*) under the role's names. Only the argument specs of exchange_roll describe
# them and their defaults.
preflight_updates: "{{ mailops_exchange_update | default(none) | mailops.exchange.setting('update') }}"
preflight_verify_package: >-
  {{ mailops_exchange_verify_package | default(none) | mailops.exchange.setting('verify_package') }}
preflight_directory: "{{ mailops_exchange_directory | default(none) | mailops.exchange.setting('directory') }}"
preflight_shell: >-
  {{ preflight_today
     | mailops.exchange.remote_shell(
         hostvars[preflight_speaker].mailops_exchange_shell | default(none),
         host=hostvars[preflight_speaker] | default(none),
         listed=(preflight_directory_read.directory | default({})).servers | default({}))
     | combine({'cmdlets': preflight_cmdlets}) }}

# The setting of the server that is asked or that of the play, never that of the first host
preflight_cmdlets: >-
  {{ (hostvars[preflight_speaker].mailops_exchange_cmdlets | default(none)
      or (none
          if hostvars[inventory_hostname].mailops_exchange_cmdlets is defined
          else mailops_exchange_cmdlets | default(none)))
     | mailops.exchange.setting('cmdlets') }}
preflight_statements: >-
  {{ mailops_exchange_statements | default(none) | mailops.exchange.setting('statements')
     | mailops.exchange.with_stated(stated | default('', true), stated_at | default(exchange_roll_run.began, true)) }}
preflight_overrides: "{{ mailops_exchange_overrides | default(none) | mailops.exchange.setting('overrides') }}"
preflight_backup_age: "{{ mailops_exchange_backup_age | default(none) | mailops.exchange.setting('backup_age') }}"
preflight_setup_trial: "{{ mailops_exchange_setup_trial | default(none) | mailops.exchange.setting('setup_trial') }}"

# A domain controller is not in the group of the servers, where this is usually set
preflight_controller_timeout: >-
  {{ [mailops_exchange_controller_timeout | default(none),
      preflight_first_server.mailops_exchange_controller_timeout | default(none)]
     | reject('in', [none, ''])
     | first | default(none) | mailops.exchange.setting('controller_timeout') }}

# Whether a job on the host runs the connector's setup, by a custom command line
preflight_connector_by_job: >-
  {{ mailops_exchange_connector_method | default(none) | mailops.exchange.setting('connector_method') != 'operator'
     and mailops_exchange_connector_command | default(none) | mailops.exchange.setting('connector_command')
         is not none }}
