---
# Configures AWX. With awx_setup_project_folder or awx_setup_export_file it only writes files, and does not contact AWX.

- name: Check the variables
  ansible.builtin.import_tasks: check.yml

- name: Work on the control node
  vars:
    # group_vars/all may have connection variables for Windows, which would override task keywords.
    ansible_connection: local
    ansible_become: false
    ansible_shell_type: sh
    ansible_shell_executable: /bin/sh
    ansible_remote_tmp: "{{ lookup('ansible.builtin.config', 'DEFAULT_LOCAL_TMP') }}"
  block:
    - name: Add the missing files to the project
      ansible.builtin.copy:
        src: project/
        dest: "{{ awx_setup_project_folder }}/"
        force: false
        mode: preserve
      when: awx_setup_project_folder is ansible.builtin.truthy

    - name: Export the objects for infra.aap_configuration
      ansible.builtin.template:
        src: export.yml.j2
        dest: "{{ awx_setup_export_file }}"
        mode: "0644"
      when: awx_setup_export_file is ansible.builtin.truthy

    - name: Configure AWX
      when: awx_setup_project_folder is ansible.builtin.falsy and awx_setup_export_file is ansible.builtin.falsy
      block:
        - name: Locate the AWX API
          ansible.builtin.include_tasks: address.yml

        - name: Create the objects
          ansible.builtin.include_tasks:
            file: controller.yml
            apply:
              environment: "{{ awx_setup_api }}" # Sets the path of the API, if address.yml has found a gateway.

- name: Show the next step
  ansible.builtin.debug:
    msg: "{{ awx_setup_file_messages | select | join(' ') | default(awx_setup_configured_message, true) }}"
  vars:
    awx_setup_file_messages:
      - "{{ awx_setup_project_message if awx_setup_project_folder else '' }}"
      - "{{ awx_setup_export_message if awx_setup_export_file else '' }}"
    awx_setup_project_message: >-
      The playbooks for AWX are in {{ awx_setup_project_folder }}. Existing files were not changed.
      Commit and push, then rerun this playbook without awx_setup_project_folder.
    awx_setup_export_message: >-
      The objects are in {{ awx_setup_export_file }}. AWX was not contacted.
      Apply the file with the role infra.aap_configuration.dispatch.
    awx_setup_configured_message: >-
      AWX is configured. To update the servers, launch the workflow "{{ awx_setup_workflow_name }}".
