---
# Internal task file.
# Tests that Setup can start: a scheduled task logs on with the setup account, and the server connects to the
# package share. The task and the connection are removed afterwards. Check mode skips both tests, and reports that.
# Also tries the readings of the health checks.
# Parameters: exchange_roll_before_window.

- name: Test the logon of the setup account, and read the packages from each server
  mailops.exchange.setup_trial:
    updates: "{{ preflight_updates }}"
    verify: "{{ preflight_verify_package }}"
    found: "{{ exchange_roll_facts }}"
    directory: >-
      {{ preflight_directory_read.directory | default(omit, true)
         if exchange_roll_facts.exchange.clustered | default(false)
         else omit }}
    # Skip the logon if Active Directory has already rejected the password: more attempts would lock the account.
    try_account: "{{ not preflight_password_was_rejected }}"
    # Whether the Setup of Active Directory Connector runs unattended, and so needs the account, too
    connector_by_job: "{{ preflight_connector_by_job }}"
  vars:
    # `accepted` is missing or null if Active Directory was not asked.
    preflight_password_was_rejected: >-
      {{ (preflight_directory_read.directory | default({}, true)).account.accepted | default(none) is false }}
  register: preflight_trial
  ignore_errors: true # The preflight checks report what was not tested, and why.
  ignore_unreachable: true
  when:
    - preflight_setup_trial # The setting that turns this test on
    - not exchange_roll_before_window | default(false) # Not in the early checks before the maintenance window
    - exchange_roll_facts.exchange is defined # The server could be read.

- name: Note which servers have the Exchange Management Shell # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    exchange_roll_shell_servers: "{{ exchange_roll_survey.shells }}"
  run_once: true

- name: Try whether the health checks can be read
  mailops.exchange.health_trial:
    updates: "{{ preflight_updates }}"
    found: "{{ exchange_roll_facts }}"
    # Their defaults would read the facts of all servers again, for each server.
    servers: "{{ omit if exchange_roll_shell_servers else [] }}"
    cmdlets: "{{ mailops_exchange_cmdlets | default(none) | mailops.exchange.setting('cmdlets') }}"
  register: preflight_health_trial
  ignore_errors: true # The preflight checks report it.
  ignore_unreachable: true
  when:
    - exchange_roll_facts.exchange is defined # The server could be read.
    - preflight_organization is not failed # Otherwise the check remote_shell fails, and more logons could lock the account.
