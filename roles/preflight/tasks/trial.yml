---
# Internal task file.
# A scheduled task on each server tests the logon of the setup account, and the share is connected. Both are removed
# afterwards. Check mode does neither, and the preflight checks report that.
# Parameters: exchange_roll_before_window.

- name: Test the logon of the setup account, and read the packages from each server
  mailops.exchange.setup_trial:
    updates: "{{ preflight_updates }}"
    verify: "{{ preflight_verify_package }}"
    found: "{{ exchange_roll_facts }}"
    # A password that the domain has refused would only lock the account.
    try_account: >-
      {{ (preflight_directory_read.directory | default({}, true)).account.accepted | default(none) is not false }}
    connector_by_job: "{{ preflight_connector_by_job }}"
  register: preflight_trial
  ignore_errors: true # The preflight checks report what was not tested, and why.
  ignore_unreachable: true
  when:
    - preflight_setup_trial
    - not exchange_roll_before_window | default(false)
    - exchange_roll_facts.exchange is defined
