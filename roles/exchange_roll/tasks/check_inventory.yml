---
# Without this, a run without any server would succeed, with only a warning from Ansible.

- name: Check that the inventory names Exchange servers
  ansible.builtin.assert:
    that: lookup('ansible.builtin.inventory_hostnames', exchange_roll_group) | length > 0
    quiet: true
    fail_msg: >-
      The inventory has no server for {{ exchange_roll_group }}: nothing was looked at.
      {{ exchange_roll_group | mailops.exchange.inventory_hint(groups) or
      'Put the servers into the group exchange_servers (mailops.exchange.begin writes a first inventory), or name another group or '
      ~ 'pattern ' ~ ('in the variables of the job template: mailops_exchange_hosts: NAME.' if awx_job_id is defined
      else 'with -e mailops_exchange_hosts=NAME.') }}
