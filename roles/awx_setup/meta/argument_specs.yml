---
argument_specs:
  main:
    short_description: Configure AWX or Automation Controller for Exchange updates
    description:
      - Creates or updates the credentials, the project, the inventory, the job templates with their surveys, a workflow with an
        approval step, its monthly schedule, and the roles of your teams.
      - Requires the awx.awx collection, which reads the address and the token of AWX from the environment (CONTROLLER_HOST,
        CONTROLLER_OAUTH_TOKEN) or from ~/.tower_cli.cfg.
      - The role runs on the control node. In place of a list of names, it accepts a single name.
    options:
      awx_setup_organization:
        description: Existing AWX organization that owns all objects.
        default: Default
      awx_setup_prefix:
        description: Prefix for the names of all objects.
        default: Exchange
      awx_setup_project_folder:
        description:
          - Local checkout of your project. If set, the role adds the playbooks for AWX and an ansible.cfg, and does not contact AWX.
            It overwrites no file. Commit and push, then rerun without this variable.
        default: ""
      awx_setup_export_file:
        description:
          - If set, the role writes its objects to this file as the variables of C(infra.aap_configuration), such as
            C(controller_templates), and does not contact AWX.
          - The file contains no passwords. Its credentials refer to O(awx_setup_accounts), O(awx_setup_product_key) and
            O(awx_setup_directory).
          - Merge its lists into your own, and pass the files with your C(awx_setup_*) variables and their vault to the role
            C(infra.aap_configuration.dispatch).
        default: ""
        version_added: 1.1.0
      awx_setup_project:
        description: Your Git repository. If omitted, a project named after the prefix ("Exchange updates") must exist.
        type: dict
        default: {}
        options:
          scm_url:
            description: URL of the repository.
          scm_branch:
            description: Branch to check out.
          credential:
            description: Existing Source Control credential.
      awx_setup_inventory_source:
        description: Path of the inventory file in the project.
        default: inventory.yml
      awx_setup_image:
        description: Execution environment image that contains this collection. If omitted, the organization's default is used.
        default: ""
      awx_setup_instance_groups:
        description: >-
          Existing instance groups or container groups that can reach the servers, in order of preference. They run the jobs and
          the inventory sync. If omitted, the current assignments are kept.
        type: list
        elements: str
        default: []
        version_added: 1.1.0
      awx_setup_credentials:
        description: Existing credentials for the job templates, including the Machine credential for the servers.
        type: list
        elements: str
        default: []
      awx_setup_accounts:
        description: >-
          Separate accounts for Exchange Setup and the package share. If omitted, the role creates only the credential type. You can
          then create the credential in AWX and add it to O(awx_setup_credentials).
        type: dict
        default: {}
        options:
          setup_user: {description: Account that runs Exchange Setup.}
          setup_password: {description: Password of the Setup account., no_log: true}
          share_user: {description: Account that reads the package share.}
          share_password: {description: Password of the share account., no_log: true}
      awx_setup_product_key:
        description: >-
          New product key of all servers, for the upgrade to Subscription Edition CU1 or later. If omitted, the role creates only the
          credential type. Keys that differ by server belong in the inventory's vault.
        type: str
        default: ""
        no_log: true
        version_added: 3.0.0
      awx_setup_directory:
        description: Domain controller and account for reading Active Directory. If omitted, the role creates only the credential type.
        type: dict
        default: {}
        options:
          uri: {description: "Address of the domain controller, such as ldap://dc1.contoso.example."}
          user: {description: Account that reads Active Directory.}
          password: {description: Password of that account., no_log: true}
          ca_file: {description: Path of your CA certificate file in the execution environment.}
      awx_setup_new_passwords:
        description: Whether to overwrite the passwords of existing credentials.
        type: bool
        default: false
      awx_setup_update:
        description: >-
          Default answer to the survey question "Update", as a text or a list. If the answer is blank, the inventory specifies
          the update.
        type: raw
        default: ""
      awx_setup_schedule:
        description:
          - When AWX launches the workflow each month. V(Wednesday 09:00 Europe/Berlin) is the first Wednesday after Patch Tuesday.
            The time zone is a name, or C(UTC).
          - For other dates, give a rule of AWX that begins with C(DTSTART).
          - The schedule stores no answers, so the update is the survey's default, and the maintenance window is that of the inventory.
          - If empty, the schedule is deleted. One that was turned off in AWX stays off.
        default: ""
        version_added: 1.2.0
      awx_setup_delay:
        description: >-
          Whether the schedule launches the workflow one week later each month. V(Wednesday 09:00 Europe/Berlin) is then the
          second Wednesday after Patch Tuesday.
        type: bool
        default: false
        version_added: 1.5.0
      awx_setup_approval_timeout:
        description: >-
          Seconds after which an unanswered approval expires, or V(0) for never. Until then, further launches of the workflow
          stay pending.
        type: int
        default: 86400
        version_added: 1.1.0
      awx_setup_forks:
        description: Forks of the job templates. Must be at least the number of servers that are updated at the same time.
        type: int
        default: 25
      awx_setup_notifications:
        description: >-
          Existing notification templates. They are attached to the workflow and to the job templates outside of it, so that a
          workflow sends one message when it ends.
        type: dict
        default: {}
        options:
          started: {description: Sent when the workflow or a job starts., type: list, elements: str}
          success: {description: Sent when it succeeds., type: list, elements: str}
          error: {description: Sent when it fails., type: list, elements: str}
          approvals: {description: Sent when a plan needs approval., type: list, elements: str}
      awx_setup_notifying_templates:
        description: >-
          Job templates of the workflow that send the notifications as well, because you also launch or schedule them on their
          own. AWX then sends their messages during a workflow, too.
        type: list
        elements: str
        choices: [preflight, plan, dress_rehearsal, apply, verify]
        default: []
        version_added: 1.2.0
      awx_setup_teams:
        description:
          - Existing teams, which get their roles on the workflow and the job templates.
          - A team that you move to another list or remove loses its previous roles at the next run. For this purpose the workflow's
            description lists the teams. The roles of other teams and of users are not changed.
        type: dict
        default: {}
        options:
          approvers: {description: Can approve updates and read the output of all jobs., type: list, elements: str}
          operators: {description: Can launch the workflow and the templates that make no changes., type: list, elements: str}
          administrators:
            description: Can launch all templates without approval. Can also relaunch any update. See O(awx_setup_admin_role).
            type: list
            elements: str
      awx_setup_admin_role:
        description:
          - Whether the administrators get the role Admin on the templates that change servers and, with O(awx_setup_schedule),
            on the workflow. AWX requires it to cancel a job that somebody else or a schedule has launched.
          - With it they can also edit these templates, extract the stored passwords, and approve the workflow. V(false) revokes it.
        type: bool
        default: true
        version_added: 1.2.0
      awx_setup_record_folder:
        description: Mounted folder in the execution environment in which jobs save their change records.
        default: ""
