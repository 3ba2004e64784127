---
- name: Run the update in check mode
  ansible.builtin.import_playbook: mailops.exchange.rehearse
