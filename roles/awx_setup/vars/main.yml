---
awx_setup_address: "{{ lookup('ansible.builtin.env', 'CONTROLLER_HOST') | regex_replace('^(?!https?://|$)', 'https://') }}"
# The path of the API, for the modules of awx.awx [V, module_utils/controller_api.py there], unless it is given already
awx_setup_api: >-
  {{ {'CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX': '/api/controller/'}
  if (awx_setup_gateway.json | default({})).version is defined
  and not lookup('ansible.builtin.env', 'CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX') else {} }}
awx_setup_project_written: >-
  The playbooks for AWX are in {{ awx_setup_project_folder }}. Files that were there already are as they were. Commit and push
  them, then start this playbook again without awx_setup_project_folder.
awx_setup_done: >-
  AWX has the workflow "{{ awx_setup_prefix }} maintenance", its job templates ("{{ awx_setup_prefix }} ..."), and what they need.
  To update the servers, launch that workflow.
awx_setup_project_name: "{{ awx_setup_prefix }} updates"
awx_setup_inventory_name: "{{ awx_setup_prefix }} servers"
awx_setup_environment: "{{ (awx_setup_prefix ~ ' updates') if awx_setup_image else omit }}"

# Their values reach a job as extra variables. AWX fills in the braces, so Ansible must not. The environment has the
# typed text as well: ansible-core 2.19 and later turn such variables into numbers or booleans, and inventory sources
# get no variables at all.
# Fields that nobody has filled in arrive as empty texts. plugin_utils/actions/awx.py removes them, so that the
# inventory applies.
# Fields can only be made required in a type without credentials.
awx_setup_credential_types:
  - name: "{{ awx_setup_prefix }} accounts"
    description: Accounts of Exchange setup and of the share with the packages
    fields:
      - {id: setup_user, type: string, label: Account of Exchange setup}
      - {id: setup_password, type: string, label: Its password, secret: true}
      - {id: share_user, type: string, label: Account that reads the share with the packages}
      - {id: share_password, type: string, label: Its password, secret: true}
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
  - name: "{{ awx_setup_prefix }} directory"
    description: The domain controller from which versions of virtual servers are read
    fields:
      - {id: uri, type: string, label: Address (ldap://dc1.contoso.example)}
      - {id: user, type: string, label: Account}
      - {id: password, type: string, label: Its password, secret: true}
      - {id: ca_file, type: string, label: Certificates of the site's own authority (a path in the execution environment)}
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
    description: The mounted folder that keeps the change record of each job
    fields:
      - {id: folder, type: string, label: Folder in the execution environment}
    required: [folder]
    injectors:
      env:
        MAILOPS_EXCHANGE_RECORD_DIR: !unsafe '{{ folder }}'
# Separate from their types, so that no loop shows a password
awx_setup_values: >-
  {{ {awx_setup_prefix ~ ' accounts': awx_setup_accounts, awx_setup_prefix ~ ' directory': awx_setup_directory,
  awx_setup_prefix ~ ' change record': {'folder': awx_setup_record_folder} if awx_setup_record_folder else {}} }}
awx_setup_own_credentials: "{{ awx_setup_values | dict2items | selectattr('value') | map(attribute='key') | list }}"

# Not required, because schedules and the API would have to answer it then, and AWX only uses the default for them. No
# blank answer either, because it would hide the value of the inventory.
awx_setup_ask_update:
  - question_name: Update
    question_description: A key of the update catalogue; several with commas, in their order.
    variable: mailops_exchange_update
    type: text
    required: false
    min: 1
    default: "{{ awx_setup_update }}"
# Keep the name: AWX ignores answers to removed questions, and schedules have some. Blank answers are removed, as for
# the accounts above.
awx_setup_ask_begin:
  - question_name: Beginning of the maintenance window
    question_description: >-
      The approved update waits until then. A time with its zone, for example 2026-11-21 22:00+01:00. Blank: as the
      inventory says, else the update begins at once when it is approved.
    variable: mailops_exchange_start_after
    type: text
    required: false
    default: ""
awx_setup_ask_end:
  - question_name: End of the maintenance window
    question_description: >-
      No server's turn begins later. A time with its zone, for example 2026-11-22 04:00+01:00. Blank: as the inventory
      says.
    variable: mailops_exchange_stop_after
    type: text
    required: false
    default: ""
awx_setup_ask_window: "{{ awx_setup_ask_begin + awx_setup_ask_end }}"
awx_setup_ask_plan:
  - question_name: Approved plan
    question_description: >-
      The digest at the top of the plan. The job stops where what it finds has changed. Blank: any plan.
    variable: approved_plan
    type: text
    required: false
    default: ""
# The output quotes the names of these two questions.
awx_setup_ask_stated:
  - question_name: What you have seen to
    question_description: >-
      What no server can prove, with your name, as the job that was refused shows it: YOUR NAME: release_notes
      backup_system_state
    variable: stated
    type: text
    required: false
    default: ""
awx_setup_ask_mail:
  - question_name: Address for test messages
    question_description: >-
      A mailbox to which a message is sent through each server when its turn is over. Blank: as the inventory says.
    variable: mail_test
    type: text
    required: false
    default: ""
awx_setup_ask_mishaps:
  - question_name: Mishaps
    question_description: >-
      So many more nights are played, each with something that goes wrong. Each takes about as long as the first.
    variable: mishaps
    type: integer
    required: false
    min: 0
    max: 100
    default: 0
# Required, so that no server is restarted by default.
awx_setup_ask_maintenance:
  - question_name: Server
    question_description: Its name in the inventory. Several with commas, which are worked on one after the other.
    variable: maintenance_server
    type: text
    required: true
    min: 1
    default: ""
  - question_name: Maintenance
    question_description: >-
      restarted: out of service, restarted and back. entered: out of service until it is left.
    variable: maintenance
    type: multiplechoice
    choices: [restarted, entered, left]
    required: true
    default: restarted
awx_setup_asked: "{{ awx_setup_ask_update if awx_setup_update else [] }}"

awx_setup_templates:
  - {playbook: doctor, description: Looks step by step whether a server can be worked with}
  - playbook: preflight
    description: Judges the gates; changes nothing
    survey: "{{ awx_setup_asked + awx_setup_ask_stated }}"
  - {playbook: plan, description: Shows what would be done and why; changes nothing, survey: "{{ awx_setup_asked }}"}
  - playbook: dress_rehearsal
    description: The whole night on a model of the servers, and what would happen with mishaps; changes nothing
    survey: "{{ awx_setup_asked + awx_setup_ask_stated + awx_setup_ask_mishaps }}"
  - playbook: rehearse
    description: The whole run in check mode; changes nothing
    survey: "{{ awx_setup_asked + awx_setup_ask_stated }}"
  - playbook: apply
    description: Brings the updates onto the servers
    survey: "{{ awx_setup_asked + awx_setup_ask_stated + awx_setup_ask_window + awx_setup_ask_plan + awx_setup_ask_mail }}"
  - {playbook: verify, description: Fails where an update is not complete; changes nothing, survey: "{{ awx_setup_asked }}"}
  # The workflow is called maintenance.
  - playbook: maintenance
    name: server_maintenance
    optional: true
    description: Takes a server out of service, restarts it and puts it back, for work that is no update
    survey: "{{ awx_setup_ask_maintenance }}"

# Each one runs only after the previous one has succeeded, except after the dress rehearsal. The update gets the digest
# of the approved plan.
awx_setup_workflow_nodes:
  - identifier: preflight
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' preflight'}) }}"
    related: {success_nodes: [{identifier: plan}]}
  - identifier: plan
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' plan'}) }}"
    related: {success_nodes: [{identifier: dress_rehearsal}]}
  # The approver decides whether a failed rehearsal matters.
  - identifier: dress_rehearsal
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' dress_rehearsal'}) }}"
    related: {always_nodes: [{identifier: approval}]}
  - identifier: approval
    unified_job_template:
      type: workflow_approval
      name: Approve the plan
      description: >-
        This allows the update. It begins at the beginning of the maintenance window, or at once if none is given. The output
        of the job "{{ awx_setup_prefix }} dress_rehearsal" ends with TO BE APPROVED: which servers, when, for how long, how
        the rehearsal went, and what was only stated. Every step is in the output of "{{ awx_setup_prefix }} plan".
    related: {success_nodes: [{identifier: apply}]}
  - identifier: apply
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' apply'}) }}"
    related: {success_nodes: [{identifier: verify}]}
  - identifier: verify
    unified_job_template: "{{ awx_setup_job | combine({'name': awx_setup_prefix ~ ' verify'}) }}"
awx_setup_job: {type: job_template, organization: {name: "{{ awx_setup_organization }}"}}

# Roles of the teams: for the workflow, or for some job templates. Who may execute may also read.
awx_setup_rights:
  - {team: approvers, role: approval}
  - {team: approvers, role: read, templates: "{{ awx_setup_harmless + awx_setup_changing }}"}
  - {team: operators, role: execute}
  - {team: operators, role: execute, templates: "{{ awx_setup_harmless }}"}
  - {team: operators, role: read, templates: "{{ awx_setup_changing }}"}
  - {team: administrators, role: execute}
  - {team: administrators, role: execute, templates: "{{ awx_setup_harmless + awx_setup_changing }}"}
awx_setup_harmless: [doctor, preflight, plan, dress_rehearsal, rehearse, verify]
# Their templates need no approval
awx_setup_changing: [apply, server_maintenance]
