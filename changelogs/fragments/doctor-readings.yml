minor_changes:
  - >-
    doctor - it makes each kind of reading that ``apply`` relies on, including the objects of the DAG, and fails if an answer that
    an update needs cannot be read. The module ``connection_doctor`` has the new option ``web_port``.
bugfixes:
  - >-
    doctor, preflight - if WMI does not report the result of the trial scheduled task, ``schtasks`` is asked. A result that cannot
    be read is no longer blamed on the setup account.
