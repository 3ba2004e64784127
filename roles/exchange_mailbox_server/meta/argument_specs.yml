---
argument_specs:
  main:
    short_description: Update a standalone Mailbox server of Exchange 2013 or later
    description:
      - Installs security and cumulative updates on a server that is not a DAG member.
      - The file C(tasks/main.yml) is the procedure. The plan decides which of its tasks a server needs.
      - The playbook C(mailops.exchange.apply) makes the plan and calls this role. To call it from your own playbook,
        see C(docs/own-playbooks.md). The role C(mailops.exchange.exchange_roll) describes the settings.
    examples: |
      # The playbook makes the plan and calls this role.
      # In the inventory: mailops_exchange_update: exchange-2026-10-su
      # ansible-playbook -J -i inventory.yml mailops.exchange.apply
    options:
      exchange_roll_turn:
        description: The plan's steps for this server. Defaults to its entry in the plan's C(turns).
        type: dict
