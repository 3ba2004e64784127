---
# The operator's settings (mailops_exchange_*) under the names of the roles. Only meta/argument_specs.yml describes them
# and their defaults. The filter `setting` checks a value, and returns that default for a missing one.
exchange_roll_update: "{{ mailops_exchange_update | default(none) | mailops.exchange.setting('update') }}"
exchange_roll_directory: "{{ mailops_exchange_directory | default(none) | mailops.exchange.setting('directory') }}"
# How to reach the Exchange Management Shell. The survey reads the facts of all servers, hence the lookup: as a plain
# name it would be evaluated even where `or` does not need it.
exchange_roll_shell: >-
  {{ (exchange_roll_shell_servers or lookup('ansible.builtin.vars', 'exchange_roll_survey').shells)
     | mailops.exchange.remote_shell(
         mailops_exchange_shell | default(none),
         ansible_user | default(none),
         ansible_password | default(none),
         exchange_roll_turn.shells | default([]),
         host=hostvars[inventory_hostname]) }}
exchange_roll_verify_package: "{{ mailops_exchange_verify_package | default(none) | mailops.exchange.setting('verify_package') }}"
exchange_roll_upgrade_method: "{{ mailops_exchange_upgrade_method | default(none) | mailops.exchange.setting('upgrade_method') }}"
exchange_roll_upgrade_command: >-
  {{ mailops_exchange_upgrade_command | default(none) | mailops.exchange.setting('upgrade_command')
     | default(omit, true) }}
exchange_roll_approved_plan: >-
  {{ (approved_plan | default(none) | mailops.exchange.setting('approved_plan')
      or mailops_exchange_approved_plan | default(none) | mailops.exchange.setting('approved_plan'))
     | default(omit, true) }}
exchange_roll_connector: "{{ mailops_exchange_connector | default(none) | mailops.exchange.setting('connector') }}"
exchange_roll_connector_maps: "{{ mailops_exchange_connector_maps | default(none) | mailops.exchange.setting('connector_maps') }}"
exchange_roll_addon_commands: "{{ mailops_exchange_addon_commands | default(none) | mailops.exchange.setting('addon_commands') }}"
exchange_roll_front_end: "{{ mailops_exchange_front_end | default(none) | mailops.exchange.setting('front_end') }}"
exchange_roll_load_balanced: "{{ mailops_exchange_load_balanced | default(none) | mailops.exchange.setting('load_balanced') | default('', true) }}"
exchange_roll_rotation_method: "{{ mailops_exchange_rotation | default(none) | mailops.exchange.setting('rotation') }}"
exchange_roll_set_failure: "{{ mailops_exchange_set_failure | default(none) | mailops.exchange.setting('set_failure') }}"
exchange_roll_sites_at_once: "{{ mailops_exchange_sites_at_once | default(none) | mailops.exchange.setting('sites_at_once') }}"
exchange_roll_rehearsed: "{{ mailops_exchange_rehearsed | default(none) | mailops.exchange.setting('rehearsed') }}"
exchange_roll_show_plan: "{{ mailops_exchange_show_plan | default(none) | mailops.exchange.setting('show_plan') }}"
exchange_roll_start_after: "{{ mailops_exchange_start_after | default(none) | mailops.exchange.setting('start_after') | default('', true) }}"
exchange_roll_stop_after: "{{ mailops_exchange_stop_after | default(none) | mailops.exchange.setting('stop_after') | default('', true) }}"
exchange_roll_statements: >-
  {{ mailops_exchange_statements | default(none) | mailops.exchange.setting('statements')
     | mailops.exchange.with_stated(stated | default('', true), stated_at | default(exchange_roll_run.began, true)) }}
exchange_roll_mail_test: >-
  {{ (mail_test | default(none) | mailops.exchange.setting('mail_test')
      or mailops_exchange_mail_test | default(none) | mailops.exchange.setting('mail_test'))
     | default('', true) }}
exchange_roll_mail_failure: "{{ mailops_exchange_mail_failure | default(none) | mailops.exchange.setting('mail_failure') }}"
exchange_roll_web_failure: "{{ mailops_exchange_web_failure | default(none) | mailops.exchange.setting('web_failure') }}"
exchange_roll_databases_failure: "{{ mailops_exchange_databases_failure | default(none) | mailops.exchange.setting('databases_failure') }}"
exchange_roll_copies_failure: "{{ mailops_exchange_copies_failure | default(none) | mailops.exchange.setting('copies_failure') }}"
exchange_roll_components_failure: "{{ mailops_exchange_components_failure | default(none) | mailops.exchange.setting('components_failure') }}"
exchange_roll_health_failure: "{{ mailops_exchange_health_failure | default(none) | mailops.exchange.setting('health_failure') }}"
exchange_roll_events_failure: "{{ mailops_exchange_events_failure | default(none) | mailops.exchange.setting('events_failure') }}"
exchange_roll_web_port: "{{ mailops_exchange_web_port | default(none) | mailops.exchange.setting('web_port') }}"
exchange_roll_hooks: "{{ mailops_exchange_hooks | default(none) | mailops.exchange.setting('hooks') }}"
exchange_roll_step_tasks: "{{ mailops_exchange_step_tasks | default(none) | mailops.exchange.setting('step_tasks') }}"

# Seconds
exchange_roll_reach_timeout: "{{ mailops_exchange_reach_timeout | default(none) | mailops.exchange.setting('reach_timeout') }}"
exchange_roll_elsewhere_timeout: "{{ mailops_exchange_elsewhere_timeout | default(none) | mailops.exchange.setting('elsewhere_timeout') }}"
exchange_roll_group_timeout: "{{ mailops_exchange_group_timeout | default(none) | mailops.exchange.setting('group_timeout') }}"
exchange_roll_database_timeout: "{{ mailops_exchange_database_timeout | default(none) | mailops.exchange.setting('database_timeout') }}"
