---
# Install the missing prerequisites, in maintenance mode. Set `share` below. The run reboots the server afterwards.
- name: Find out what is missing
  ansible.builtin.import_tasks: prerequisites_check.yml

- name: Install what is missing
  become: true  # a network logon cannot reach the share
  become_method: ansible.builtin.runas
  become_user: SYSTEM
  vars:
    share: \\files.contoso.example\updates
  block:
    - name: Install Visual C++ v14
      ansible.windows.win_package:
        path: '{{ share }}\vc_redist.x64.exe'
        arguments: /install /quiet /norestart
        verify_signature: true
      when: lacks_visual_cpp

    - name: Install IIS URL Rewrite
      ansible.windows.win_package:
        path: '{{ share }}\rewrite_amd64_en-US.msi'
        verify_signature: true
      when: not url_rewrite.exists

    - name: Install .NET Framework 4.8
      when: framework.value < 528040
      vars:
        of_exchange: "{{ listed.services | selectattr('display_name', 'search', 'Microsoft Exchange') | map(attribute='name') }}"
      block:
        - name: List the services
          ansible.windows.win_service_info:
          register: listed

        # Microsoft advises against force. A service on which others depend stops in the second round.
        - name: Stop the services of Exchange
          ansible.windows.win_service:
            name: "{{ item }}"
            state: stopped
          loop: "{{ of_exchange }}"
          failed_when: false

        - name: Stop those that are left
          ansible.windows.win_service:
            name: "{{ item }}"
            state: stopped
          loop: "{{ of_exchange }}"

        - name: Run the installer
          ansible.windows.win_package:
            path: '{{ share }}\ndp48-x86-x64-allos-enu.exe'
            arguments: /q /norestart
            verify_signature: true
