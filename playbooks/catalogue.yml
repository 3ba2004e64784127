---
# Downloads the monthly documents of Microsoft's Security Update Guide, and writes the current builds of Exchange and
# Windows Server into a catalogue file. Contacts none of your servers.
#   ansible-playbook mailops.exchange.catalogue [-e catalogue_source=FOLDER] [-e catalogue_file=FILE]
# The download fails if no data arrives for a minute, or if one document takes over 15 minutes or is larger than 256 MB.
# It follows up to ten redirects, all of which must use https.

- name: Bring the catalogue up to date
  hosts: "{{ 'localhost' | mailops.exchange.without_limit }}"
  connection: local
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  vars:
    # The inventory may set a connection to Windows for all hosts.
    ansible_connection: local
  tasks:
    - name: Read the Security Update Guide, and write the catalogue file
      mailops.exchange.catalogue_refresh:
        source: "{{ catalogue_source | default('https://api.msrc.microsoft.com/cvrf/v3.0') }}"
        dest: "{{ catalogue_file | default('microsoft-builds.yml', true) }}"
