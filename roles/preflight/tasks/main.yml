---
- name: Read the server
  ansible.builtin.import_tasks: look.yml

- name: Run the preflight checks
  ansible.builtin.import_tasks: judge.yml
