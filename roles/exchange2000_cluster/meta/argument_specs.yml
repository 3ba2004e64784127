---
argument_specs:
  main:
    short_description: Update one node of an Exchange 2000 cluster
    description:
      - Updates the node, and moves virtual servers to it, where they upgrade themselves.
      - The file C(tasks/main.yml) is the procedure. The plan decides which of its tasks a server needs.
      - The playbook C(mailops.exchange.apply) makes the plan and calls this role. To call it from your own playbook,
        see C(docs/own-playbooks.md). The role C(mailops.exchange.exchange_roll) describes the settings.
    options:
      exchange_roll_turn:
        description: The plan's steps for this server. Defaults to its entry in the plan's C(turns).
        type: dict
