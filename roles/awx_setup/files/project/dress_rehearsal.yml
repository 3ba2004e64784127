---
- name: Rehearse the update on a simulation of the servers
  ansible.builtin.import_playbook: mailops.exchange.dress_rehearsal
