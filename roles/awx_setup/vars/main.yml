---
awx_setup_address: >-
  {{ lookup('ansible.builtin.env', 'CONTROLLER_HOST') | regex_replace('^(?!https?://|$)', 'https://') }}

# The path of the API, for the modules of awx.awx [V, module_utils/controller_api.py there], unless it is given already
awx_setup_api: >-
  {{ {'CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX': '/api/controller/'}
     if (awx_setup_gateway.json | default({})).version is defined
        and not lookup('ansible.builtin.env', 'CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX')
     else {} }}

# Lookups do not get the environment of a task, so they need the whole path.
awx_setup_api_path: "{{ '/api/controller/v2/' if awx_setup_api else '' }}"

# A single name may be given as a text.
awx_setup_notification_lists: "{{ awx_setup_notifications | mailops.exchange.awx_value('awx_setup_notifications') }}"
awx_setup_team_lists: "{{ awx_setup_teams | mailops.exchange.awx_value('awx_setup_teams') }}"

awx_setup_project_name: "{{ awx_setup_prefix }} updates"
awx_setup_inventory_name: "{{ awx_setup_prefix }} servers"
awx_setup_workflow_name: "{{ awx_setup_prefix }} maintenance"
awx_setup_environment: "{{ {'execution_environment': awx_setup_prefix ~ ' updates'} if awx_setup_image else {} }}"

# Without this setting, instance groups that were assigned by hand stay.
awx_setup_placement: >-
  {{ {'instance_groups': awx_setup_instance_groups | mailops.exchange.awx_value('awx_setup_instance_groups')}
     if awx_setup_instance_groups
     else {} }}

# Seconds for which a sync of the project is reused. Otherwise AWX syncs it before each job of the workflow.
awx_setup_cache_timeout: 300

# All objects, in the format of infra.aap_configuration. controller.yml creates them, and export.yml.j2 writes them to a file.
awx_setup_objects:
  controller_credential_types: "{{ awx_setup_credential_types }}"
  controller_execution_environments: "{{ [awx_setup_execution_environment] if awx_setup_image else [] }}"
  controller_projects: "{{ [awx_setup_git_project | combine(awx_setup_project)] if awx_setup_project else [] }}"
  controller_inventories: "{{ [awx_setup_inventory | combine(awx_setup_placement)] }}"
  controller_inventory_sources: "{{ [awx_setup_source | combine(awx_setup_environment)] }}"
  controller_templates: "{{ awx_setup_job_templates }}"
  controller_workflows: "{{ [awx_setup_workflow | combine(awx_setup_workflow_notifications)] }}"
  controller_schedules: "{{ [awx_setup_monthly] if awx_setup_schedule else [] }}"
  controller_roles: "{{ awx_setup_roles }}"

# Credentials

# Their values reach a job as extra variables. AWX fills in the braces, so Ansible must not. The environment has the
# typed text as well: Ansible turns such variables into numbers or booleans, and inventory sources
# get no variables at all.
# Blank fields arrive as empty strings. plugin_utils/actions/awx.py removes them, so that the inventory applies.
# AWX freezes the inputs of a type that is in use, so a new field needs a new type.
awx_setup_credential_types:
  - name: "{{ awx_setup_prefix }} accounts"
    description: Accounts for Exchange Setup and for the package share
    kind: cloud
    inputs:
      fields:
        - id: setup_user
          type: string
          label: Exchange Setup account
        - id: setup_password
          type: string
          label: Exchange Setup password
          secret: true
        - id: share_user
          type: string
          label: Package share account
        - id: share_password
          type: string
          label: Package share password
          secret: true
      required: []
    injectors:
      extra_vars:
        mailops_exchange_setup_user: !unsafe '{{ setup_user }}'
        mailops_exchange_setup_password: !unsafe '{{ setup_password }}'
        mailops_exchange_share_user: !unsafe '{{ share_user }}'
        mailops_exchange_share_password: !unsafe '{{ share_password }}'
      env:
        MAILOPS_EXCHANGE_SETUP_USER: !unsafe '{{ setup_user }}'
        MAILOPS_EXCHANGE_SETUP_PASSWORD: !unsafe '{{ setup_password }}'
        MAILOPS_EXCHANGE_SHARE_USER: !unsafe '{{ share_user }}'
        MAILOPS_EXCHANGE_SHARE_PASSWORD: !unsafe '{{ share_password }}'
  - name: "{{ awx_setup_prefix }} product key"
    description: New product key of all servers, for the upgrade to Subscription Edition CU1 or later
    kind: cloud
    inputs:
      fields:
        - id: product_key
          type: string
          label: Product key
          secret: true
      required: [product_key]
    injectors:
      extra_vars:
        mailops_exchange_product_key: !unsafe '{{ product_key }}'
  - name: "{{ awx_setup_prefix }} directory"
    description: Domain controller and account for reading Active Directory
    kind: cloud
    inputs:
      fields:
        - id: uri
          type: string
          label: Domain controller (ldap://dc1.contoso.example)
        - id: user
          type: string
          label: Username
        - id: password
          type: string
          label: Password
          secret: true
        - id: ca_file
          type: string
          label: CA certificate file (path in the execution environment)
      required: [uri, user, password]
    injectors:
      extra_vars:
        mailops_exchange_directory:
          uri: !unsafe '{{ uri }}'
          user: !unsafe '{{ user }}'
          password: !unsafe '{{ password }}'
          ca_file: !unsafe '{{ ca_file }}'
      env:
        MAILOPS_EXCHANGE_DIRECTORY_URI: !unsafe '{{ uri }}'
        MAILOPS_EXCHANGE_DIRECTORY_USER: !unsafe '{{ user }}'
        MAILOPS_EXCHANGE_DIRECTORY_PASSWORD: !unsafe '{{ password }}'
  - name: "{{ awx_setup_prefix }} change record"
    description: Mounted folder in which jobs save their change records
    kind: cloud
    inputs:
      fields:
        - id: folder
          type: string
          label: Folder in the execution environment
      required: [folder]
    injectors:
      env:
        MAILOPS_EXCHANGE_RECORD_DIR: !unsafe '{{ folder }}'

# Separate from their types, so that no loop shows a password
awx_setup_values: >-
  {{ {awx_setup_prefix ~ ' accounts': awx_setup_accounts,
      awx_setup_prefix ~ ' product key': {'product_key': awx_setup_product_key} if awx_setup_product_key else {},
      awx_setup_prefix ~ ' directory': awx_setup_directory,
      awx_setup_prefix ~ ' change record': {'folder': awx_setup_record_folder} if awx_setup_record_folder else {}} }}
awx_setup_own_credentials: "{{ awx_setup_values | dict2items | selectattr('value') | map(attribute='key') }}"

# Execution environment, project and inventory

awx_setup_execution_environment:
  name: "{{ awx_setup_prefix }} updates"
  organization: "{{ awx_setup_organization }}"
  image: "{{ awx_setup_image }}"
awx_setup_git_project: >-
  {{ {'name': awx_setup_project_name,
      'organization': awx_setup_organization,
      'scm_type': 'git',
      'scm_update_on_launch': true,
      'scm_update_cache_timeout': awx_setup_cache_timeout,
      'update_project': true}
     | combine({'default_environment': awx_setup_execution_environment.name} if awx_setup_image else {}) }}
awx_setup_inventory:
  name: "{{ awx_setup_inventory_name }}"
  organization: "{{ awx_setup_organization }}"
awx_setup_source:
  name: "{{ awx_setup_inventory_name }}"
  inventory: "{{ awx_setup_inventory_name }}"
  organization: "{{ awx_setup_organization }}"
  source: scm
  source_project: "{{ awx_setup_project_name }}"
  source_path: "{{ awx_setup_inventory_source }}"
  overwrite: true
  overwrite_vars: true
  update_on_launch: true
  # A sync of the project does not end this time. With more than 0, a job could get new files and an old inventory.
  update_cache_timeout: 0

# Surveys

# Keep the variables' names: AWX ignores answers to removed questions, and schedules have some. No question is required
# without need, because schedules and the API would have to answer it. Blank answers are removed, as for the accounts.
awx_setup_ask_update:
  - question_name: Update
    question_description: >-
      The update to install, such as exchange-newest-su, windows-updates or pending-restart. Separate several with
      commas. Leave blank to use the inventory's setting.
    variable: mailops_exchange_update
    type: text
    required: false
    default: "{{ awx_setup_update | mailops.exchange.awx_value('awx_setup_update') }}"
awx_setup_ask_ticket:
  - question_name: Change ticket
    question_description: >-
      Any text, such as CHG0031337. The plan and the change record show it. Leave blank to use the inventory's setting.
    variable: mailops_exchange_ticket
    type: text
    required: false
    default: ""
awx_setup_ask_window:
  - question_name: Maintenance window start
    question_description: >-
      With a time zone, such as Saturday 22:00 Europe/Berlin or 2026-11-21 22:00+01:00. Leave blank to use the
      inventory's setting. Without a start time, the update starts as soon as it is approved.
    variable: mailops_exchange_start_after
    type: text
    required: false
    default: ""
  - question_name: Maintenance window end
    question_description: >-
      No server's update starts after this time, such as +6h or 2026-11-22 04:00+01:00. Leave blank to use the
      inventory's setting. Without an end time, a late approval starts the update immediately.
    variable: mailops_exchange_stop_after
    type: text
    required: false
    default: ""
awx_setup_ask_plan:
  - question_name: Approved plan
    question_description: >-
      The digest at the top of the plan. The job stops if the plan has changed since. Leave blank to accept any plan.
    variable: approved_plan
    type: text
    required: false
    default: ""

# The output quotes the names of these two questions.
awx_setup_ask_stated:
  - question_name: Completed prerequisites
    question_description: >-
      Confirm what the preflight checks cannot verify. A failed preflight job shows the text to enter, such as
      YOUR NAME: release_notes backup_system_state
    variable: stated
    type: text
    required: false
    default: ""
awx_setup_ask_mail:
  - question_name: Address for test messages
    question_description: >-
      This mailbox receives a test message before and after each server's update. Leave blank to use the inventory's
      setting, or else a system mailbox.
    variable: mail_test
    type: text
    required: false
    default: ""
awx_setup_ask_mishaps:
  - question_name: Runs with injected faults
    question_description: >-
      The number of additional rehearsals, each with a random fault. Each takes about as long as the first.
    variable: mishaps
    type: integer
    required: false
    min: 0
    max: 100
    default: 0

# Required, so that no server is restarted by default.
awx_setup_ask_maintenance:
  - question_name: Server
    question_description: The server's inventory name. Separate several with commas; they are processed one at a time.
    variable: maintenance_server
    type: text
    required: true
    min: 1
    default: ""
  - question_name: Action
    question_description: >-
      restarted: enter maintenance mode, restart, and return to service. entered: enter maintenance mode and stay there.
      left: return to service.
    variable: maintenance
    type: multiplechoice
    choices: [restarted, entered, left]
    required: true
    default: restarted

# plugin_utils/actions/settings/survey_answers.py reads these two.
awx_setup_ask_reinstall:
  - question_name: Server
    question_description: >-
      The inventory name of the server that gets its security update again. Separate several with commas.
    variable: reinstall_server
    type: text
    required: true
    min: 1
    default: ""
awx_setup_ask_ignore_window:
  - question_name: Ignore the maintenance window
    question_description: >-
      With yes, the job takes the server out of service now, even outside the inventory's maintenance window.
    variable: ignore_window
    type: multiplechoice
    choices: ["no", "yes"]
    required: false
    default: "no"

# The artifacts of the workflow's earlier jobs (set_stats). If a job has a variable that its survey lacks, only a user who
# may execute everything in the organization can relaunch it [V, awx/main/access.py: JobAccess.can_start].
awx_setup_ask_artifacts:
  - question_name: Time of confirmation (leave blank)
    question_description: &awx_setup_artifact The workflow fills this in. AWX needs the question to allow a relaunch.
    variable: stated_at
    type: text
    required: false
  - question_name: Plan data (leave blank)
    question_description: *awx_setup_artifact
    variable: approved_plan_packed
    type: text
    required: false
  - question_name: Rehearsal report (leave blank)
    question_description: *awx_setup_artifact
    variable: dress_rehearsal
    type: text
    required: false
  - question_name: Workflow data (leave blank)
    question_description: *awx_setup_artifact
    variable: workflow_run
    type: text
    required: false

# A node may only set variables that the survey of its template has.
awx_setup_ask_branch:
  - question_name: Fail if there is nothing to install (leave blank)
    question_description: The workflow fills this in, to skip the approval.
    variable: fail_if_current
    type: text
    required: false

# Job templates

# A template that changes servers must prompt for the job type. Otherwise AWX ignores a launch's type Check, and starts a
# real run [V, awx/main/models/jobs.py: _accept_or_ignore_job_kwargs].
awx_setup_templates:
  - name: "{{ awx_setup_prefix }} doctor"
    playbook: doctor.yml
    description: Tests the connection and the permissions on each server. Makes no changes.
    survey_enabled: false
  - name: "{{ awx_setup_prefix }} preflight"
    playbook: preflight.yml
    description: Runs the preflight checks. Makes no changes.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_ask_update + awx_setup_ask_stated }}"
  - name: "{{ awx_setup_prefix }} plan"
    playbook: plan.yml
    description: Shows the steps of the update and the expected user downtime. Makes no changes.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_ask_update + awx_setup_ask_ticket + awx_setup_ask_branch }}"
  - name: "{{ awx_setup_prefix }} ready"
    playbook: ready.yml
    description: >-
      Fails unless everything is ready for the next maintenance window, and lists what is missing. Makes no changes.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_ask_update + awx_setup_ask_stated }}"
  - name: "{{ awx_setup_prefix }} dress_rehearsal"
    playbook: dress_rehearsal.yml
    description: Rehearses the update on a simulation of your servers. Makes no changes.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_ask_update + awx_setup_ask_stated + awx_setup_ask_mishaps }}"
  - name: "{{ awx_setup_prefix }} rehearse"
    playbook: rehearse.yml
    ask_diff_mode_on_launch: true
    description: Runs the update in check mode against the real servers. Makes no changes.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_ask_update + awx_setup_ask_stated }}"
  - name: "{{ awx_setup_prefix }} apply"
    playbook: apply.yml
    ask_job_type_on_launch: true
    ask_diff_mode_on_launch: true
    description: Installs the update. While a job runs or waits for its maintenance window, further jobs stay pending.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: >-
        {{ awx_setup_ask_update
           + awx_setup_ask_ticket
           + awx_setup_ask_stated
           + awx_setup_ask_window
           + awx_setup_ask_plan
           + awx_setup_ask_mail
           + awx_setup_ask_artifacts }}
  - name: "{{ awx_setup_prefix }} verify"
    playbook: verify.yml
    description: Fails if the update is incomplete on any server. Makes no changes.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_ask_update }}"
  # The workflow is called maintenance.
  - name: "{{ awx_setup_prefix }} server_maintenance"
    playbook: maintenance.yml
    ask_job_type_on_launch: true
    ask_diff_mode_on_launch: true
    description: Puts a server into maintenance mode, restarts it, or returns it to service.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: "{{ awx_setup_ask_maintenance + awx_setup_ask_ticket + awx_setup_ask_ignore_window }}"
  - name: "{{ awx_setup_prefix }} reinstall"
    playbook: reinstall.yml
    ask_job_type_on_launch: true
    ask_diff_mode_on_launch: true
    description: Installs a server's security update again, if OWA or ECP has failed since the update.
    survey_enabled: true
    survey_spec:
      name: ""
      description: ""
      spec: >-
        {{ awx_setup_ask_reinstall
           + awx_setup_ask_update
           + awx_setup_ask_ticket
           + awx_setup_ask_stated
           + awx_setup_ask_ignore_window
           + awx_setup_ask_mail }}

# These change servers, and need no approval.
awx_setup_changing:
  - "{{ awx_setup_prefix }} apply"
  - "{{ awx_setup_prefix }} server_maintenance"
  - "{{ awx_setup_prefix }} reinstall"
awx_setup_harmless: "{{ awx_setup_templates | map(attribute='name') | reject('in', awx_setup_changing) | list }}"

awx_setup_template_defaults:
  organization: "{{ awx_setup_organization }}"
  project: "{{ awx_setup_project_name }}"
  inventory: "{{ awx_setup_inventory_name }}"
  credentials: >-
    {{ awx_setup_credentials | mailops.exchange.awx_value('awx_setup_credentials') + awx_setup_own_credentials }}
  forks: "{{ awx_setup_forks }}"
  # One job at a time and no slices, because a single run orders the work on all servers.
  job_slice_count: 1
  allow_simultaneous: false
  # No timeout. 0 would mean AWX's Default Job Timeout [V, awx/main/tasks/jobs.py: get_instance_timeout].
  timeout: -1
  # Ansible reads a limit @FILE and prints the file, such as the environment with the passwords. If this line were
  # missing, an existing template would keep its prompt.
  ask_limit_on_launch: false
awx_setup_complete_templates: >-
  {{ awx_setup_templates | map('combine', awx_setup_template_defaults, awx_setup_environment, awx_setup_placement) }}
awx_setup_job_templates: "{{ awx_setup_silent_templates + awx_setup_other_templates }}"
awx_setup_silent_templates: >-
  {{ awx_setup_complete_templates
     | selectattr('name', 'in', awx_setup_silent)
     | map('combine', awx_setup_no_notifications) }}
awx_setup_other_templates: >-
  {{ awx_setup_complete_templates
     | rejectattr('name', 'in', awx_setup_silent)
     | map('combine', awx_setup_job_notifications) }}

# Notifications

# AWX also sends those of a template for its jobs in a workflow. So these templates lose the ones of earlier releases.
awx_setup_silent: >-
  {{ awx_setup_workflow_nodes
     | rejectattr('identifier', 'in', awx_setup_notifying)
     | map(attribute='unified_job_template.name')
     | list }}
awx_setup_notifying: "{{ awx_setup_notifying_templates | mailops.exchange.awx_value('awx_setup_notifying_templates') }}"
awx_setup_workflow_notifications: >-
  {{ dict(awx_setup_notification_lists
          | map('regex_replace', '^', 'notification_templates_')
          | zip(awx_setup_notification_lists.values())) }}
awx_setup_job_notifications: >-
  {{ dict(awx_setup_workflow_notifications.items() | rejectattr(0, 'eq', 'notification_templates_approvals')) }}
awx_setup_no_notifications: "{{ dict(awx_setup_job_notifications | product([[]])) }}"

# Workflow

awx_setup_workflow:
  name: "{{ awx_setup_workflow_name }}"
  description: >-
    Updates the Exchange servers: preflight checks, plan, dress rehearsal, approval, installation, verification.
  organization: "{{ awx_setup_organization }}"
  allow_simultaneous: false
  ask_limit_on_launch: false # As for the job templates.
  survey_enabled: true
  survey_spec:
    name: ""
    description: ""
    spec: >-
      {{ awx_setup_ask_update
         + awx_setup_ask_ticket
         + awx_setup_ask_stated
         + awx_setup_ask_window
         + awx_setup_ask_mail }}
  workflow_nodes: "{{ awx_setup_workflow_nodes }}"

# The update gets the digest of the approved plan, and the maintenance window that the first job has resolved.
awx_setup_workflow_nodes:
  - identifier: preflight
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' preflight'}) }}"
    related:
      success_nodes:
        - identifier: plan
  # AWX branches only on success and failure (https://github.com/ansible/awx/issues/6672). So with nothing to install this
  # job fails, and the verification decides how the workflow ends. It fails, too, if the plan had another reason.
  - identifier: plan
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' plan'}) }}"
    extra_data:
      fail_if_current: "yes"
    related:
      success_nodes:
        - identifier: dress_rehearsal
      failure_nodes:
        - identifier: verify
  # The approver decides whether a failed rehearsal matters.
  - identifier: dress_rehearsal
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' dress_rehearsal'}) }}"
    related:
      always_nodes:
        - identifier: approval
  - identifier: approval
    unified_job_template: "{{ awx_setup_approval | combine({'type': 'workflow_approval'}) }}"
    related:
      success_nodes:
        - identifier: apply
  - identifier: apply
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' apply'}) }}"
    related:
      success_nodes:
        - identifier: verify
  - identifier: verify
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' verify'}) }}"
awx_setup_job:
  type: job_template
  organization:
    name: "{{ awx_setup_organization }}"
awx_setup_approval:
  name: Approve the plan
  description: >-
    Before you approve, read TO BE APPROVED at the end of the job "{{ awx_setup_prefix }} dress_rehearsal". It shows the
    servers, the KB articles, the maintenance window, the user downtime and what cannot be undone. If that section is
    missing, deny. The job "{{ awx_setup_prefix }} plan" lists every step. Further launches of this workflow stay
    pending until this one ends.
  timeout: "{{ awx_setup_approval_timeout | int }}"

# Without answers: a stored confirmation would hold for every future update.
awx_setup_monthly:
  name: "{{ awx_setup_workflow_name }} after Patch Tuesday"
  description: Managed by the playbook mailops.exchange.awx (awx_setup_schedule).
  organization: "{{ awx_setup_organization }}"
  unified_job_template: "{{ awx_setup_workflow_name }}"
  rrule: "{{ awx_setup_schedule | mailops.exchange.awx_value('awx_setup_schedule', delay=awx_setup_delay | bool) }}"

# Roles

# The kinds of teams that get each role. A role on the workflow alone would not show the output of its jobs
# (https://github.com/ansible/awx/issues/9033). Only Admin can cancel the job of another user or of a schedule [V,
# awx/main/access.py: JobAccess.can_cancel, WorkflowJobAccess.can_cancel]. On the workflow it includes Approve, so it is
# granted only for a schedule.
awx_setup_rights:
  - kinds: [approvers]
    role: approval
    workflows:
      - "{{ awx_setup_workflow_name }}"
  - kinds: [operators, administrators]
    role: execute
    workflows:
      - "{{ awx_setup_workflow_name }}"
  - kinds: [approvers, operators, administrators]
    role: read
    job_templates: "{{ awx_setup_harmless + awx_setup_changing }}"
  - kinds: [operators, administrators]
    role: execute
    job_templates: "{{ awx_setup_harmless }}"
  - kinds: [administrators]
    role: execute
    job_templates: "{{ awx_setup_changing }}"
  - kinds: "{{ awx_setup_admins }}"
    role: admin
    job_templates: "{{ awx_setup_changing }}"
  - kinds: "{{ awx_setup_admins if awx_setup_schedule else [] }}"
    role: admin
    workflows:
      - "{{ awx_setup_workflow_name }}"
awx_setup_admins: "{{ ['administrators'] if awx_setup_admin_role | bool else [] }}"
awx_setup_named_teams: "{{ awx_setup_team_lists.values() | flatten | unique | sort }}"

# Each role is granted to its teams, and revoked from the other teams that are named now or were named before.
awx_setup_roles: "{{ lookup('ansible.builtin.template', 'roles.yml.j2') | from_yaml | default([], true) }}"

# AWX does not record who has granted a role. So the workflow's description ends with the teams whose roles come from here.
awx_setup_teams_heading: " Teams managed by the playbook mailops.exchange.awx: "
