---
# Internal task file.
# Checks the value of each variable in defaults/main.yml, before anything is changed.

- name: Check the form of the variables
  ansible.builtin.assert:
    that: awx_setup_mistakes | length == 0
    quiet: true
    fail_msg: "{{ awx_setup_mistakes | join(' ') }} Nothing was changed."
  vars:
    awx_setup_names: "{{ lookup('ansible.builtin.file', role_path ~ '/defaults/main.yml') | from_yaml | list }}"
    # The filter gets {name: current value}, and returns a message for each invalid value.
    awx_setup_mistakes: >-
      {{ dict(awx_setup_names | zip(query('ansible.builtin.vars', *awx_setup_names))) | mailops.exchange.awx_mistakes }}
