---
# Read which prerequisites a server lacks. This changes nothing.
- name: Look for Visual C++ 2013
  ansible.windows.win_stat:
    path: C:\Windows\System32\msvcr120.dll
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

- name: Tell the run whether anything is missing
  ansible.builtin.set_fact:
    update_tasks_needed: "{{ not visual_cpp.stat.exists or not url_rewrite.exists or framework.value < 528040 }}"  # 4.8
