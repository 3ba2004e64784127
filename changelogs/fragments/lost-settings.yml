bugfixes:
  - >-
    settings - a run that changes servers is refused if Ansible drops a setting from ``-e``, as in
    ``-e "mailops_exchange_rehearsal: true"`` or below ``vars:`` in a file, or ignores ``check_mode`` on the import of
    the playbook. Such a run used to install the update.
  - >-
    settings - a correct inventory is no longer refused because a host or a later line overrides a setting, because it
    shares its variables with staging, or because of a dated copy or another product's nested key. The file of a retired
    host only causes a warning, unless it has a maintenance window, check mode or an approval.
  - >-
    apply - if a worker of Ansible is killed, as for lack of memory, the run ends with its record and the command to
    continue, once the other servers of the wave have been updated. It used to hang.
