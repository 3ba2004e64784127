---
# Internal task file.
# Fails if the inventory has no Exchange server. The playbooks import this in their first play, because a run without
# any server would succeed, with only a warning from Ansible.
# exchange_roll_group is the group or host pattern in mailops_exchange_hosts.

- name: Check that the inventory has Exchange servers
  ansible.builtin.assert:
    that: exchange_roll_has_servers
    quiet: true
    # inventory_hint looks for advice that fits this inventory. If it finds none, the general hint is shown.
    # The `if` skips that slow filter when the check passes, because Ansible evaluates fail_msg even then.
    fail_msg: >-
      The inventory has no server for {{ exchange_roll_group }}, so nothing was checked.
      {{ '' if exchange_roll_has_servers
         else ((exchange_roll_group | mailops.exchange.inventory_hint(groups)) or exchange_roll_general_hint) }}
  vars:
    exchange_roll_general_hint: >-
      Put the servers into the group exchange_servers (mailops.exchange.begin writes a first inventory), or specify
      another group or pattern
      {{ 'in the variables of the job template: mailops_exchange_hosts: NAME.' if awx_job_id is defined
         else 'with -e mailops_exchange_hosts=NAME.' }}
    exchange_roll_has_servers: "{{ lookup('ansible.builtin.inventory_hostnames', exchange_roll_group) | length > 0 }}"
