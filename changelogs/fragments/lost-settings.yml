bugfixes:
  - >-
    settings - a run that changes servers is refused if Ansible drops a setting from ``-e``, as in
    ``-e "mailops_exchange_rehearsal: true"`` or below ``vars:`` in a file, or ignores ``check_mode`` on the import of
    the playbook. Such a run used to install the update.
