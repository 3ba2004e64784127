---
argument_specs:
  main:
    short_description: Update an Exchange 2003 server that is not clustered
    description:
      - Also for Small Business Server 2003.
      - The file C(tasks/main.yml) is the procedure. The plan decides which of its tasks a server needs.
      - The playbook C(mailops.exchange.apply) makes the plan and calls this role. To call it from your own playbook,
        see C(docs/own-playbooks.md). The role C(mailops.exchange.exchange_roll) describes the settings.
    options:
      exchange_roll_turn:
        description: The plan's steps for this server. Defaults to its entry in the plan's C(turns).
        type: dict
