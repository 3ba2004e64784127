---
- name: Enter or leave maintenance mode
  ansible.builtin.import_playbook: mailops.exchange.maintenance
