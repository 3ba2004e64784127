---
# Internal task file.
# Reads the Exchange organization for the preflight checks, and changes nothing. Exchange 2003 and earlier have no
# cmdlets, and are left out. preflight_today lists the run's servers with Exchange 2013 or later, except Edge Transport.

- name: Read components, certificates and backups of Exchange 2013 and later
  mailops.exchange.organization_info:
    only: "{{ preflight_today_names }}"
    aspects:
      - components
      - certificates
      - connectors
      - databases
      - overrides
      - rights
  # preflight_speaker is the first server that can run Exchange cmdlets. It reads the data of all servers.
  delegate_to: "{{ preflight_speaker if preflight_speaker != inventory_hostname else omit }}"
  register: preflight_organization
  run_once: true
  ignore_errors: true # The preflight checks report it.
  when: preflight_today | length > 0
