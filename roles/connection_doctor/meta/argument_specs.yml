---
argument_specs:
  main:
    short_description: Check whether the collection can manage a server
    description:
      - Checks names, ports, accounts, permissions and programs, and reports the problems. It changes no server. The
        playbook C(mailops.exchange.doctor) calls it.
      - These variables override the settings of the role C(mailops.exchange.exchange_roll).
    options:
      connection_doctor_updates:
        description: Keys of the updates whose packages are checked on the share.
        type: list
        elements: str
      connection_doctor_share:
        description: The path on the share to test. Defaults to the first package.
        type: str
