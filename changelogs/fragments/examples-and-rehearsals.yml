---
minor_changes:
  - examples - the new folder has a playbook, an inventory and a configuration to copy, for the cluster of KB 328839 and for a DAG.
  - lab - in the default rehearsal an operator runs Setup, and the package is on the control node, as at a real site.
  - lab - estates keep their defaults, and gain the keys ``package.on_control_node``, ``package.unpacks``, ``directory_connector.by_hand``,
    ``recovery_storage_group`` and ``disk_type``.
bugfixes:
  - lab - a rehearsal no longer changes the site's metrics, confirmations, timer or other files of the collection.
  - change record - records and plans are writable only for their owner, so that the next run trusts them under any umask.
