---
argument_specs:
  main:
    short_description: Run the preflight checks of an update
    description:
      - Reads the servers and evaluates all checks. It changes no server. The playbook C(mailops.exchange.preflight) also reads
        the domain controllers.
      - These variables override the settings of the role C(mailops.exchange.exchange_roll).
    options:
      preflight_updates:
        description: Catalogue keys of the updates, in installation order.
        type: list
        elements: str
      preflight_statements:
        description: Confirmations of prerequisites that cannot be read from a server.
        type: list
        elements: dict
      preflight_overrides:
        description: Failed checks to override, each with a reason.
        type: list
        elements: dict
      preflight_backup_age:
        description: Maximum age of the newest full backup, in hours.
        type: float
