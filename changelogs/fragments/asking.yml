---
minor_changes:
  - apply, reinstall - with ``mailops_exchange_ask``, they ask at a terminal before they change anything. ``begin`` turns it on in new inventories.
  - awx - administrators get the template ``reinstall``. It and ``server_maintenance`` can ignore the maintenance window.
  - >-
    apply, reinstall, maintenance - refuse ``-check``, an exclusion such as ``--limit '!EX1'`` that leaves ex1 in the run, and ``-e start_after``
    or ``stop_after`` without their prefix. Ansible ignores these, so servers were updated against the operator's intent.
  - ready, apply, verify - the terminal does not repeat a plan that you have just seen. ``ready`` lists its problems once, in its last lines. ``verify`` shows no plan, and names ``patches.html``.
bugfixes:
  - apply - with ``-e mailops_exchange_start_after=``, the end of the maintenance window keeps the time zone of the inventory's start.
