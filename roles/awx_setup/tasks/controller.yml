---
# Internal task file.
# Creates or updates the objects in AWX. awx_setup_objects in vars/main.yml describes them.

# AWX rejects any change to the inputs of a credential type that is in use, even a label (CredentialTypeSerializer in
# awx/api/serializers.py). So only a new type gets inputs.
- name: Create the missing credential types
  awx.awx.credential_type:
    name: "{{ item.name }}"
    description: "{{ item.description }}"
    kind: "{{ item.kind }}"
    inputs: "{{ item.inputs }}"
    injectors: "{{ item.injectors }}"
    state: exists
  loop: "{{ awx_setup_objects.controller_credential_types }}"
  loop_control:
    label: "{{ item.name }}"
  register: awx_setup_types

- name: Update the existing credential types
  awx.awx.credential_type:
    name: "{{ item.name }}"
    description: "{{ item.description }}"
    injectors: "{{ item.injectors }}"
  loop: "{{ awx_setup_credential_types | selectattr('name', 'in', awx_setup_existing) }}"
  loop_control:
    label: "{{ item.name }}"
  vars:
    awx_setup_existing: "{{ awx_setup_types.results | rejectattr('changed') | map(attribute='item.name') | list }}"

# The inventory comes first, so that a general error shows here. In the next task, no_log would hide the message.
- name: Create the inventory
  awx.awx.inventory:
    name: "{{ item.name }}"
    organization: "{{ item.organization }}"
    instance_groups: "{{ item.instance_groups | default(omit) }}"
  loop: "{{ awx_setup_objects.controller_inventories }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create the credentials
  awx.awx.credential:
    name: "{{ item }}"
    organization: "{{ awx_setup_organization }}"
    credential_type: "{{ item }}" # Each credential is named after its type.
    inputs: "{{ awx_setup_values[item] }}"
    update_secrets: "{{ awx_setup_new_passwords }}"
  loop: "{{ awx_setup_own_credentials }}" # The credentials for which you have set values
  register: awx_setup_credentials_result
  no_log: true

- name: Report unchanged passwords
  ansible.builtin.debug:
    msg: The credential {{ item }} keeps its current passwords. To replace them, add -e awx_setup_new_passwords=true.
  loop: "{{ awx_setup_credentials_result.results | rejectattr('changed') | map(attribute='item') | list }}"
  when:
    - not awx_setup_new_passwords | bool
    - awx_setup_values[item] | select('search', 'password') | length > 0 # The credential has a password field.

- name: Create the execution environment
  awx.awx.execution_environment:
    name: "{{ item.name }}"
    organization: "{{ item.organization }}"
    image: "{{ item.image }}"
  loop: "{{ awx_setup_objects.controller_execution_environments }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create the project
  awx.awx.project:
    name: "{{ item.name }}"
    organization: "{{ item.organization }}"
    scm_type: "{{ item.scm_type }}"
    scm_url: "{{ item.scm_url }}"
    scm_branch: "{{ item.scm_branch | default(omit) }}"
    credential: "{{ item.credential | default(omit) }}"
    scm_update_on_launch: "{{ item.scm_update_on_launch }}"
    scm_update_cache_timeout: "{{ item.scm_update_cache_timeout }}"
    # After a failed first sync, AWX knows no playbook of the project, and does not retry by itself.
    update_project: "{{ item.update_project }}"
    default_environment: "{{ item.default_environment | default(omit) }}"
  loop: "{{ awx_setup_objects.controller_projects }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create the inventory source
  awx.awx.inventory_source:
    name: "{{ item.name }}"
    inventory: "{{ item.inventory }}"
    organization: "{{ item.organization }}"
    source: "{{ item.source }}"
    source_project: "{{ item.source_project }}"
    source_path: "{{ item.source_path }}"
    execution_environment: "{{ item.execution_environment | default(omit) }}" # has the plugin for Active Directory
    overwrite: "{{ item.overwrite }}"
    overwrite_vars: "{{ item.overwrite_vars }}"
    update_on_launch: "{{ item.update_on_launch }}"
    update_cache_timeout: "{{ item.update_cache_timeout }}"
  loop: "{{ awx_setup_objects.controller_inventory_sources }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create the job templates
  awx.awx.job_template:
    name: "{{ item.name }}"
    description: "{{ item.description }}"
    organization: "{{ item.organization }}"
    project: "{{ item.project }}"
    playbook: "{{ item.playbook }}"
    inventory: "{{ item.inventory }}"
    execution_environment: "{{ item.execution_environment | default(omit) }}"
    instance_groups: "{{ item.instance_groups | default(omit) }}"
    credentials: "{{ item.credentials }}"
    forks: "{{ item.forks }}"
    job_slice_count: "{{ item.job_slice_count }}"
    allow_simultaneous: "{{ item.allow_simultaneous }}"
    timeout: "{{ item.timeout }}"
    ask_limit_on_launch: "{{ item.ask_limit_on_launch }}"
    ask_job_type_on_launch: "{{ item.ask_job_type_on_launch | default(omit) }}"
    ask_diff_mode_on_launch: "{{ item.ask_diff_mode_on_launch | default(omit) }}"
    survey_enabled: "{{ item.survey_enabled }}"
    survey_spec: "{{ item.survey_spec | default(omit) }}"
    notification_templates_started: "{{ item.notification_templates_started | default(omit) }}"
    notification_templates_success: "{{ item.notification_templates_success | default(omit) }}"
    notification_templates_error: "{{ item.notification_templates_error | default(omit) }}"
  loop: "{{ awx_setup_objects.controller_templates }}"
  loop_control:
    label: "{{ item.name }}"
  register: awx_setup_templates_result
  # Every error counts, except "Playbook not found" for these three, which older projects lack. The next task reports it.
  failed_when:
    - awx_setup_templates_result is failed
    - >-
      item.playbook not in ['maintenance.yml', 'ready.yml', 'reinstall.yml']
      or 'Playbook not found' not in awx_setup_templates_result.msg

- name: Report missing playbooks
  ansible.builtin.debug:
    msg: >-
      The template {{ item.item.name }} was not created, because the project has no {{ item.item.playbook }}. Run this
      playbook with awx_setup_project_folder to add the file, push it, and rerun.
  loop: "{{ awx_setup_templates_result.results }}"
  loop_control:
    label: "{{ item.item.name }}"
  when: "'Playbook not found' in item.msg | default('', true)"

# The workflow's description ends with the teams to which this role has granted roles, as a JSON list. A team that is
# listed there, but no longer in awx_setup_teams, loses its roles below.
- name: Find the teams that are no longer in awx_setup_teams
  ansible.builtin.set_fact:
    awx_setup_former_teams: >-
      {{ awx_setup_earlier_teams | reject('in', awx_setup_named_teams)
         if awx_setup_teams_text
         else [] }}
  vars:
    awx_setup_filter:
      organization__name: "{{ awx_setup_organization }}"
    awx_setup_found_workflows: >-
      {{ query('awx.awx.controller_api',
               awx_setup_api_path ~ 'workflow_job_templates',
               query_params=awx_setup_filter | combine({'name': awx_setup_workflow_name})) }}
    # The description from the heading of the teams onward.
    awx_setup_teams_text: >-
      {{ (awx_setup_found_workflows | map(attribute='description') | join).partition(awx_setup_teams_heading)[1:]
         | join }}
    awx_setup_all_teams: >-
      {{ query('awx.awx.controller_api',
               awx_setup_api_path ~ 'teams',
               query_params=awx_setup_filter,
               return_all=true,
               max_objects=100000)
         | map(attribute='name')
         | list }}
    # The existing teams whose name, in JSON quotes, occurs in awx_setup_teams_text.
    awx_setup_earlier_teams: >-
      {{ awx_setup_all_teams
         | map('to_json', ensure_ascii=false)
         | select('in', awx_setup_teams_text)
         | map('from_json') }}

- name: Create the workflow
  awx.awx.workflow_job_template:
    name: "{{ item.name }}"
    # Former teams stay in the list until their roles are revoked.
    description: >-
      {{ item.description
         ~ (awx_setup_teams_heading ~ awx_setup_all_managed_teams | to_json(ensure_ascii=false)
            if awx_setup_all_managed_teams
            else '') }}
    organization: "{{ item.organization }}"
    allow_simultaneous: "{{ item.allow_simultaneous }}"
    ask_limit_on_launch: "{{ item.ask_limit_on_launch }}"
    survey_enabled: "{{ item.survey_enabled }}"
    survey_spec: "{{ item.survey_spec }}"
    notification_templates_started: "{{ item.notification_templates_started | default(omit) }}"
    notification_templates_success: "{{ item.notification_templates_success | default(omit) }}"
    notification_templates_error: "{{ item.notification_templates_error | default(omit) }}"
    notification_templates_approvals: "{{ item.notification_templates_approvals | default(omit) }}"
    # With a complete approval node, this module would report a change at every run. So the node gets an empty template
    # here, and the next task completes it.
    workflow_nodes: >-
      {{ item.workflow_nodes | rejectattr('identifier', 'eq', 'approval') | list
         + [awx_setup_approval_node | combine(awx_setup_no_template)] }}
  vars:
    awx_setup_approval_node: "{{ item.workflow_nodes | selectattr('identifier', 'eq', 'approval') | first }}"
    awx_setup_no_template:
      unified_job_template:
        name: ""
        type: ""
    awx_setup_all_managed_teams: "{{ awx_setup_named_teams + awx_setup_former_teams }}"
  loop: "{{ awx_setup_objects.controller_workflows }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create the approval node
  awx.awx.workflow_job_template_node:
    workflow_job_template: "{{ awx_setup_workflow_name }}"
    organization: "{{ awx_setup_organization }}"
    identifier: approval
    approval_node: "{{ awx_setup_approval | combine({'timeout': awx_setup_approval.timeout | int}) }}"

- name: Create or delete the monthly schedule
  awx.awx.schedule:
    name: "{{ awx_setup_monthly.name }}"
    description: "{{ awx_setup_monthly.description }}"
    organization: "{{ awx_setup_monthly.organization }}"
    unified_job_template: "{{ awx_setup_monthly.unified_job_template }}"
    rrule: "{{ awx_setup_monthly.rrule }}"
    state: "{{ 'present' if awx_setup_schedule else 'absent' }}"

- name: Grant and revoke the roles of the teams
  awx.awx.role:
    teams: "{{ item.teams }}"
    role: "{{ item.role }}"
    state: "{{ item.state }}"
    workflows: "{{ item.workflows | default(omit) }}"
    job_templates: >-
      {{ item.job_templates | reject('in', awx_setup_missing) | list
         if item.job_templates is defined
         else omit }}
    lookup_organization: "{{ item.lookup_organization }}"
  vars:
    awx_setup_missing: >-
      {{ awx_setup_templates_result.results | rejectattr('id', 'defined') | map(attribute='item.name') | list }}
  loop: "{{ awx_setup_objects.controller_roles }}"
  loop_control:
    label: "{{ item.role }} {{ item.state }}: {{ item.teams | join(', ') }}"
  register: awx_setup_roles_result
  ignore_errors: true # The next task reports errors.

# Automation Platform 2.6 refuses to set roles in this way
# (https://github.com/redhat-cop/infra.aap_configuration/pull/1198).
- name: Report the roles that could not be set
  ansible.builtin.fail:
    msg: >-
      The templates are ready, but the roles of the teams could not be set: {{ awx_setup_refused | first }} Correct the
      names in awx_setup_teams, or assign the roles manually as described in docs/awx.md ("Permissions").
  vars:
    awx_setup_refused: >-
      {{ awx_setup_roles_result.results | selectattr('failed', 'defined') | selectattr('failed') | map(attribute='msg') }}
  when: awx_setup_roles_result is failed

- name: Remove the former teams from the workflow's description
  awx.awx.workflow_job_template:
    name: "{{ awx_setup_workflow_name }}"
    organization: "{{ awx_setup_organization }}"
    description: >-
      {{ awx_setup_workflow.description
         ~ (awx_setup_teams_heading ~ awx_setup_named_teams | to_json(ensure_ascii=false)
            if awx_setup_named_teams
            else '') }}
  when: awx_setup_former_teams | length > 0
