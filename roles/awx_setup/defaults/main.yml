---
# Copy what you want to change to a file, and pass it with -e @awx.yml. docs/awx.md has an example.

# Existing AWX organization that owns all objects
awx_setup_organization: Default
# Prefix for the names of all objects
awx_setup_prefix: Exchange
# Local checkout of your project. If set, the role adds the missing playbooks and ansible.cfg, and does not contact AWX
awx_setup_project_folder: ""
# If set, the role writes its objects to this file for infra.aap_configuration, and does not contact AWX
awx_setup_export_file: ""
# Your Git repository: scm_url, scm_branch, credential. If empty, the project "PREFIX updates" must exist
awx_setup_project: {}
# Inventory file in the project
awx_setup_inventory_source: inventory.yml
# Execution environment image that contains this collection. If empty, the organization's default is used
awx_setup_image: ""
# Existing instance groups or container groups that can reach the servers
awx_setup_instance_groups: []
# Existing credentials, including the Machine credential for the servers
awx_setup_credentials: []
# Separate accounts for Exchange Setup and the package share: setup_user, setup_password, share_user, share_password
awx_setup_accounts: {}
# New product key of all servers, for Subscription Edition CU1. Keys that differ by server belong in the inventory's vault
awx_setup_product_key: ""
# Domain controller: uri, user, password, ca_file
awx_setup_directory: {}
# Overwrite the passwords of existing credentials
awx_setup_new_passwords: false
# Default answer to the survey question "Update". If empty, the inventory specifies the update
awx_setup_update: ""
# Monthly launch of the workflow after Patch Tuesday, such as "Wednesday 09:00 Europe/Berlin". If empty, there is none
awx_setup_schedule: ""
# Launch it one week later each month
awx_setup_delay: false
# Seconds after which an unanswered approval expires. 0: never
awx_setup_approval_timeout: 86400
# Forks of the job templates: at least the number of servers that are updated at the same time
awx_setup_forks: 25
# Existing notification templates: started, success, error, approvals
awx_setup_notifications: {}
# Job templates of the workflow that send these notifications as well, such as verify
awx_setup_notifying_templates: []
# Existing teams: approvers, operators, administrators. docs/awx.md lists their permissions
awx_setup_teams: {}
# Give the administrators the role Admin, with which they can cancel any update, but also extract the stored passwords
awx_setup_admin_role: true
# Mounted folder in the execution environment for change records. If empty, they are lost with the container
awx_setup_record_folder: ""
