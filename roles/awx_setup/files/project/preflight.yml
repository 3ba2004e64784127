---
- name: Run the preflight checks
  ansible.builtin.import_playbook: mailops.exchange.preflight
