---
# Internal task file.
# Reads the Exchange organization for the preflight checks, and changes nothing. One server (preflight_speaker) runs the
# cmdlets for all with Exchange 2013 or later (preflight_today). Exchange 2003 and earlier have no cmdlets.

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
  delegate_to: "{{ preflight_speaker if preflight_speaker != inventory_hostname else omit }}"
  register: preflight_organization
  run_once: true
  ignore_errors: true # The preflight checks report it.
  when: preflight_today | length > 0
