---
- name: Check the keys of the variables
  ansible.builtin.assert:
    that: awx_setup_unknown | length == 0
    quiet: true
    fail_msg: "{{ item.key }} has {{ awx_setup_unknown | join(' and ') }}; expected {{ item.value | join(', ') }}."
  vars:
    awx_setup_keys:
      awx_setup_teams: [approvers, operators, administrators]
      awx_setup_notifications: [started, success, error, approvals]
      awx_setup_project: [scm_url, scm_branch, credential]
      awx_setup_accounts: "{{ awx_setup_credential_types[0].inputs.fields | map(attribute='id') | list }}"
      awx_setup_directory: "{{ awx_setup_credential_types[1].inputs.fields | map(attribute='id') | list }}"
    # Only the keys, because Ansible would show the lines around an undefined value.
    awx_setup_unknown: "{{ (lookup('ansible.builtin.vars', item.key) | default({}, true)).keys() | reject('in', item.value) | list }}"
  loop: "{{ awx_setup_keys | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Check the approval timeout
  ansible.builtin.assert:
    that: awx_setup_approval_timeout | string is match('[0-9]{1,9}$')
    quiet: true
    fail_msg: "awx_setup_approval_timeout is {{ awx_setup_approval_timeout }}; expected a number of seconds, or 0 for no timeout."
