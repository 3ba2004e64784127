---
# Read which prerequisites a server lacks. This changes nothing.
- name: Look for Visual C++ v14
  ansible.windows.win_reg_stat:
    path: HKLM:\SOFTWARE\WOW6432Node\Microsoft\VisualStudio\14.0\VC\Runtimes\x64
    name: Version
  register: visual_cpp

- name: Look for IIS URL Rewrite
  ansible.windows.win_reg_stat:
    path: HKLM:\SOFTWARE\Microsoft\IIS Extensions\URL Rewrite
  register: url_rewrite

- name: Read the version of .NET Framework
  ansible.windows.win_reg_stat:
    path: HKLM:\SOFTWARE\Microsoft\NET Framework Setup\NDP\v4\Full
    name: Release
  register: framework

- name: Compare the version of Visual C++, such as v14.52.37025.00
  ansible.builtin.set_fact:
    lacks_visual_cpp: "{{ visual_cpp.value | default('v0') | replace('v', '') is version('14.52.37025', '<') }}"

- name: Tell the run whether anything is missing
  ansible.builtin.set_fact:
    update_tasks_needed: "{{ lacks_visual_cpp or not url_rewrite.exists or framework.value < 528040 }}"  # 4.8
