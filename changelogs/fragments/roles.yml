---
minor_changes:
  - roles - the role of each topology has its procedure in ``tasks/main.yml``, and ``apply`` runs it. A playbook of your
    own can call it with a plan (``docs/own-playbooks.md``). Without a plan, the role says what to do.
  - exchange_roll - the task files ``look``, ``begin``, ``alone``, ``finish`` and ``close`` are now called ``facts``,
    ``pre_run``, ``standalone``, ``failback`` and ``cleanup``, and keep their old names as aliases. Task files and
    variables that were not documented have been renamed or merged. In a copy of ``apply.yml``, replace ``servers``
    by ``check_inventory`` and ``stand`` by ``final_status``.
deprecated_features:
  - turn_parts, prepare_parts, finish_parts - the roles no longer use these filters, which will be removed in 2.0.0.
    ``turn_parts`` returns one part with all steps of the server.
