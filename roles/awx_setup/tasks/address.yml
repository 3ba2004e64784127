---
# Internal task file.
# Before any object is created: checks the address of AWX in CONTROLLER_HOST, and finds out where its API is.

# The modules of awx.awx follow redirects, and send the token and the content of credentials along.
# awx_setup_address is empty if the address is not set in CONTROLLER_HOST. These checks are then skipped.
- name: Check whether AWX redirects requests
  ansible.builtin.uri:
    url: "{{ awx_setup_address }}"
    follow_redirects: none
    validate_certs: false
  register: awx_setup_answer
  failed_when: false
  check_mode: false # This changes nothing, and the modules contact AWX in check mode, too.
  when: awx_setup_address | length > 0

- name: Check that the token is not sent to another host
  ansible.builtin.assert:
    that: >-
      (awx_setup_redirect | ansible.builtin.urlsplit('hostname'))
      == (awx_setup_answer.url | ansible.builtin.urlsplit('hostname'))
    fail_msg: >-
      {{ awx_setup_answer.url }} redirects to the host {{ awx_setup_redirect | ansible.builtin.urlsplit('hostname') }},
      which would receive your token. Set CONTROLLER_HOST to the address of AWX itself.
  when: awx_setup_redirect | length > 0
  vars:
    awx_setup_redirect: "{{ awx_setup_answer.location | default('') }}"

# The controller of Automation Platform 2.5 and later is behind a gateway, which has its API in another place.
- name: Detect a platform gateway
  ansible.builtin.uri:
    url: "{{ awx_setup_address | regex_replace('/*$', '') }}/api/controller/v2/ping/"
    follow_redirects: none
    validate_certs: false
  register: awx_setup_gateway
  failed_when: false
  check_mode: false # As above.
  when: awx_setup_address | length > 0
