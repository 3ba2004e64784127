---
- name: Check the kinds of teams
  ansible.builtin.assert:
    that: awx_setup_strange | length == 0
    quiet: true
    fail_msg: "awx_setup_teams has {{ awx_setup_strange | join(' and ') }}; expected {{ awx_setup_kinds | join(', ') }}."
  vars:
    awx_setup_kinds: "{{ awx_setup_rights | map(attribute='team') | unique }}"
    awx_setup_strange: "{{ awx_setup_teams.keys() | difference(awx_setup_kinds) }}"

- name: Make the credential types
  awx.awx.credential_type:
    name: "{{ item.name }}"
    description: "{{ item.description }}"
    kind: cloud
    inputs:
      fields: "{{ item.fields }}"
      required: "{{ item.required | default([]) }}"
    injectors: "{{ item.injectors }}"
  loop: "{{ awx_setup_credential_types }}"
  loop_control:
    label: "{{ item.name }}"

# Before the credentials, because Ansible hides mistakes in those together with their passwords.
- name: Make the inventory
  awx.awx.inventory:
    name: "{{ awx_setup_inventory_name }}"
    organization: "{{ awx_setup_organization }}"

- name: Check the keys of the credentials
  ansible.builtin.assert:
    that: awx_setup_unknown | length == 0
    quiet: true
    fail_msg: >-
      The credential {{ item.name }} takes no {{ awx_setup_unknown | join(' and no ') }}, but
      {{ awx_setup_known | join(', ') }}.
  vars:
    awx_setup_known: "{{ item.fields | map(attribute='id') | list }}"
    # Only the keys, because Ansible would show the lines around an undefined value.
    awx_setup_unknown: "{{ (awx_setup_values[item.name] | default({}, true)).keys() | difference(awx_setup_known) }}"
  loop: "{{ awx_setup_credential_types }}"
  loop_control:
    label: "{{ item.name }}"

- name: Make the credentials whose values are given
  awx.awx.credential:
    name: "{{ item }}"
    organization: "{{ awx_setup_organization }}"
    credential_type: "{{ item }}"
    inputs: "{{ awx_setup_values[item] }}"
    update_secrets: "{{ awx_setup_new_passwords }}"
  loop: "{{ awx_setup_own_credentials }}"
  register: awx_setup_written
  no_log: true

- name: Report which passwords AWX has kept
  ansible.builtin.debug:
    msg: >-
      The credential {{ item }} was there already, and AWX has kept its passwords. If those given here are new, start this
      playbook once more with -e awx_setup_new_passwords=true.
  loop: "{{ awx_setup_written.results | rejectattr('changed') | map(attribute='item') | list }}"
  when:
    - not awx_setup_new_passwords | bool
    - awx_setup_values[item] | select('search', 'password') | length > 0

- name: Make the execution environment
  awx.awx.execution_environment:
    name: "{{ awx_setup_environment }}"
    organization: "{{ awx_setup_organization }}"
    image: "{{ awx_setup_image }}"
  when: awx_setup_image | length > 0

- name: Make the project
  awx.awx.project:
    name: "{{ awx_setup_project_name }}"
    organization: "{{ awx_setup_organization }}"
    scm_type: git
    scm_url: "{{ awx_setup_project.scm_url }}"
    scm_branch: "{{ awx_setup_project.scm_branch | default(omit) }}"
    credential: "{{ awx_setup_project.credential | default(omit) }}"
    scm_update_on_launch: true
    # After a failed first update, AWX knows no playbook of the project, and does not retry by itself.
    update_project: true
    default_environment: "{{ awx_setup_environment }}"
  when: awx_setup_project | length > 0

- name: Read the inventory from the project
  awx.awx.inventory_source:
    name: "{{ awx_setup_inventory_name }}"
    inventory: "{{ awx_setup_inventory_name }}"
    organization: "{{ awx_setup_organization }}"
    source: scm
    source_project: "{{ awx_setup_project_name }}"
    source_path: "{{ awx_setup_inventory_source }}"
    execution_environment: "{{ awx_setup_environment }}" # has the plugin that reads it from Active Directory
    overwrite: true
    overwrite_vars: true
    update_on_launch: true

# One job at a time, without slices or a time limit, because a single run orders the work on all servers.
- name: Make the job templates
  awx.awx.job_template:
    name: "{{ awx_setup_prefix }} {{ item.name | default(item.playbook) }}"
    description: "{{ item.description }}"
    organization: "{{ awx_setup_organization }}"
    project: "{{ awx_setup_project_name }}"
    playbook: "{{ item.playbook }}.yml"
    inventory: "{{ awx_setup_inventory_name }}"
    execution_environment: "{{ awx_setup_environment }}"
    credentials: "{{ awx_setup_credentials + awx_setup_own_credentials }}"
    forks: "{{ awx_setup_forks }}"
    job_slice_count: 1
    allow_simultaneous: false
    timeout: 0
    # Ansible reads a limit @FILE and prints the file, such as the environment with the passwords. If this line were
    # missing, an existing template would keep its prompt.
    ask_limit_on_launch: false
    survey_enabled: "{{ item.survey | default([]) | length > 0 }}"
    survey_spec: "{{ {'name': '', 'description': '', 'spec': item.survey} if item.survey | default([]) else omit }}"
    notification_templates_started: "{{ awx_setup_notifications.started | default(omit) }}"
    notification_templates_success: "{{ awx_setup_notifications.success | default(omit) }}"
    notification_templates_error: "{{ awx_setup_notifications.error | default(omit) }}"
  loop: "{{ awx_setup_templates }}"
  loop_control:
    label: "{{ item.playbook }}"
  register: awx_setup_made
  # A project of an earlier release lacks some of them.
  failed_when:
    - awx_setup_made is failed
    - not item.optional | default(false) or 'Playbook not found' not in awx_setup_made.msg

- name: Report the playbooks that the project lacks
  ansible.builtin.debug:
    msg: >-
      There is no template for {{ item.item.playbook }}.yml, which the project does not have. Start this playbook with
      awx_setup_project_folder to get the file, push it, and start it once more.
  loop: "{{ awx_setup_made.results }}"
  loop_control:
    label: "{{ item.item.playbook }}"
  when: "'Playbook not found' in item.msg | default('', true)"

- name: Make the workflow
  awx.awx.workflow_job_template:
    name: "{{ awx_setup_prefix }} maintenance"
    description: Gates, plan, dress rehearsal, approval of just that plan, update, verification
    organization: "{{ awx_setup_organization }}"
    allow_simultaneous: false
    ask_limit_on_launch: false # As for the job templates.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_asked + awx_setup_ask_stated + awx_setup_ask_window + awx_setup_ask_mail }}"
    notification_templates_approvals: "{{ awx_setup_notifications.approvals | default(omit) }}"
    workflow_nodes: "{{ awx_setup_workflow_nodes }}"

# A role for the workflow alone would not show the output of its jobs (https://github.com/ansible/awx/issues/9033).
- name: Give the teams their roles
  awx.awx.role:
    teams: "{{ awx_setup_teams[item.team] }}"
    role: "{{ item.role }}"
    workflows: "{{ [awx_setup_prefix ~ ' maintenance'] if item.templates is undefined else omit }}"
    job_templates: >-
      {{ item.templates | difference(awx_setup_missing) | map('regex_replace', '^', awx_setup_prefix ~ ' ') | list
      if item.templates is defined else omit }}
    lookup_organization: "{{ awx_setup_organization }}"
  vars:
    awx_setup_missing: "{{ awx_setup_made.results | rejectattr('id', 'defined') | map(attribute='item.name', default='') | list }}"
  loop: "{{ awx_setup_rights | selectattr('team', 'in', awx_setup_teams) | list }}"
  loop_control:
    label: "{{ item.team }}: {{ item.role }}"
  register: awx_setup_given
  ignore_errors: true # The next task reports errors.

# Automation Platform 2.6 refuses it (https://github.com/redhat-cop/infra.aap_configuration/pull/1198).
- name: Report the roles that AWX has not given
  ansible.builtin.fail:
    msg: >-
      AWX is set up, but has not given all teams their roles: {{ awx_setup_refused | first }} Correct the names in
      awx_setup_teams, or give the roles by hand, as the guide has them ("Who may do what?").
  vars:
    awx_setup_refused: "{{ awx_setup_given.results | selectattr('failed', 'defined') | selectattr('failed') | map(attribute='msg') | list }}"
  when: awx_setup_given is failed
