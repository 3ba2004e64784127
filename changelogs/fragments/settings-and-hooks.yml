---
bugfixes:
  - settings - a setting of the whole run, such as the update, is refused if the servers have different values. The value
    of the first server was used in silence. The reference shows the scope of each setting.
  - preflight - disk space, clock tolerance, setup account, interfering services, catalogue and the way to verify a
    package are checked with each server's own settings.
  - catalogue - the SHA-256 in a catalogue file also counts if the folder with the package is listed after the file.
  - hooks - a custom task that is unreachable is a failure like any other, and the server is returned to service.
  - hooks - the next run runs a hook ``after_*`` again that was interrupted or has failed.
  - maintenance - the playbook uses the load balancer, the hooks and the maintenance window, and refuses the last Mailbox
    server that serves its site. Entering a second time changes nothing.
minor_changes:
  - hooks - the new place ``always`` runs at the end of every run that has begun, with its outcome.
  - The modules for Active Directory Connector are called ``adc_info``, ``adc_schema_maps`` and ``adc_upgrade``, and
    ``host_standing`` is called ``host_status``. Task files for a load balancer get ``load_balancing_pool`` and
    ``load_balancing_drain_timeout``. The old names still work.
  - The action group ``mailops.exchange.shell`` has the modules that take the options of Exchange's shell.
  - Modules and filters that only serve the collection's playbooks are marked as internal.
