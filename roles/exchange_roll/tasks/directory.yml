---
# Read once in a run. For the preflight checks, errors are ignored here, because the checks report them.

- name: Read the versions of the servers from the directory
  mailops.exchange.directory_info:
    updates: "{{ exchange_roll_updates }}"
    addresses: "{{ exchange_roll_controllers | mailops.exchange.of_hosts(hostvars, 'ansible_host', '') }}"
    try_account: "{{ exchange_roll_judges | default(false) }}"
  delegate_to: "{{ exchange_roll_domain_host if exchange_roll_domain_host not in ['', inventory_hostname] else omit }}"
  register: exchange_roll_directory_read
  run_once: true
  ignore_errors: "{{ exchange_roll_judges | default(false) }}"
  when:
    - exchange_roll_directory.uri is defined
    - exchange_roll_directory.user is defined or exchange_roll_domain_host | length > 0
    - (exchange_roll_directory_info | default({})).directory is undefined

- name: Record what the directory shows
  ansible.builtin.set_fact:
    exchange_roll_directory_info: "{{ exchange_roll_directory_read }}"
  run_once: true
  when: exchange_roll_directory_read is not skipped
