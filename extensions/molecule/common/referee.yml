---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Referee
  hosts: localhost
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    folder: "{{ project }}/build/molecule/{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
  tasks:
    - name: End the lab
      ansible.builtin.command:
        chdir: "{{ project }}"
        argv: ["{{ ansible_playbook_python }}", -m, lab, stop, --out, "{{ folder }}"]
      changed_when: true

    - name: Read its report
      ansible.builtin.set_fact:
        report: "{{ lookup('ansible.builtin.file', folder ~ '/referee.json') | from_json }}"

    - name: No rule of the procedure was broken
      ansible.builtin.assert:
        that: report.violations | length == 0
        fail_msg: "{{ report.violations | to_nice_json }}"

    - name: Each server's steps ran in the order of the plan
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ project }}/tests/support/playbooks/step_order.py", "{{ folder }}/record.json"]
      changed_when: false
