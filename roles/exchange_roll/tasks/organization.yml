---
# Read once in a run. For the preflight checks, errors are ignored here, because the checks report them.

- name: Read the versions of the servers from the directory
  mailops.exchange.directory_info:
    updates: "{{ exchange_roll_updates }}"
    addresses: "{{ exchange_roll_controllers | mailops.exchange.of_hosts(hostvars, 'ansible_host', '') }}"
    try_account: "{{ exchange_roll_for_preflight | default(false) }}"
  delegate_to: "{{ exchange_roll_domain_host if exchange_roll_domain_host not in ['', inventory_hostname] else omit }}"
  register: exchange_roll_directory_read
  run_once: true
  ignore_errors: "{{ exchange_roll_for_preflight | default(false) }}"
  when:
    - exchange_roll_directory.uri is defined
    - exchange_roll_directory.user is defined or exchange_roll_domain_host | length > 0
    - (exchange_roll_directory_info | default({})).directory is undefined

- name: Record what the directory shows
  ansible.builtin.set_fact:
    exchange_roll_directory_info: "{{ exchange_roll_directory_read }}"
  run_once: true
  when: exchange_roll_directory_read is not skipped

# Read once in a run, with a few cmdlets for all DAGs, if a server of the run is a member of one.

- name: Read the DAGs
  module_defaults:
    mailops.exchange.dag_info: "{{ exchange_roll_shell_once }}"
  when:
    - exchange_roll_modern | selectattr('member') | length > 0
    - exchange_roll_dags_read is undefined
  block:
    - name: Read where each database is active, and the state of its copies
      mailops.exchange.dag_info:
      delegate_to: "{{ exchange_roll_shell_host if exchange_roll_shell_host != inventory_hostname else omit }}"
      register: exchange_roll_dags_told
      run_once: true
      ignore_errors: "{{ exchange_roll_for_preflight | default(false) }}"

    - name: Record the state of the DAGs
      ansible.builtin.set_fact:
        exchange_roll_dags_read: "{{ exchange_roll_dags_told.dags }}"
      run_once: true
      when: exchange_roll_dags_told.dags is defined

- name: Read which servers carry the mail of other sites
  module_defaults:
    mailops.exchange.organization_info: "{{ exchange_roll_shell_once }}"
  when:
    - exchange_roll_sites_at_once != '1'
    - exchange_roll_modern | length > 0
    - exchange_roll_routes is undefined
  block:
    - name: Read the hub sites, and the source servers of the Send connectors
      mailops.exchange.organization_info:
        only: "{{ exchange_roll_modern[:1] | map(attribute='computer_name') | list }}"
        aspects:
          - routes
      delegate_to: "{{ exchange_roll_shell_host if exchange_roll_shell_host != inventory_hostname else omit }}"
      register: exchange_roll_routes_told
      run_once: true
      ignore_errors: "{{ exchange_roll_for_preflight | default(false) }}"

    - name: Record the mail routes
      ansible.builtin.set_fact:
        exchange_roll_routes: "{{ exchange_roll_routes_told.organization.routes }}"
      run_once: true
      when: exchange_roll_routes_told.organization is defined
