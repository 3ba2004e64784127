---
# Internal task file.
# Reminds the operator of two follow-up tasks of a service pack (KB 328839): the full backup and, with Exchange 5.5, a
# manual run of the Performance Optimizer. A state file on the server lists them until they are done. cleanup.yml and
# run/verify_health.yml include this.
# Parameters: exchange_roll_backup_state, which is one of:
#   due   only report (default)
#   seen  also remove the state file, if the event log shows the backup

# A virtual server is backed up on its current node, so all nodes of a cluster are considered together.
- name: Check whether the full backup after the service pack is still due
  mailops.exchange.backup_due:
    state: "{{ exchange_roll_backup_state | default('due') }}"
    # The newest backups that the other nodes have logged. `select` skips the nodes that have no backup due.
    elsewhere: "{{ exchange_roll_peers | map(attribute='backup_due') | select | map(attribute='newest') }}"
    statements: "{{ exchange_roll_statements }}" # What the operator has confirmed
    # Whether an operator has run the Optimizer on any other node
    optimizer_ran: >-
      {{ exchange_roll_peers
         | selectattr('optimizer_by_hand')
         | map(attribute='optimizer_by_hand.ran') is ansible.builtin.any }}
    cluster: "{{ exchange_roll_cluster | default(omit, true) }}"
    reach_timeout: "{{ exchange_roll_reach_timeout }}"
  vars:
    exchange_roll_peers: "{{ exchange_roll_cluster_peers | map('extract', hostvars, 'exchange_roll_facts') }}"
    # Each of these two facts is a mapping while its follow-up task is open.
    exchange_roll_service_pack_has_follow_ups: >-
      {{ exchange_roll_facts.backup_due is mapping or exchange_roll_facts.optimizer_by_hand is mapping }}
  register: exchange_roll_backup_seen
  when:
    - exchange_roll_service_pack_has_follow_ups
    - not exchange_roll_server.without_store # A front-end with a disabled store needs no backup.

- name: List the follow-up tasks
  ansible.builtin.debug:
    msg: "{{ exchange_roll_backup_seen.due }}"
  vars:
    listed_in_last_lines: true # For the callback: the summary at the end of the run shows this.
  when: exchange_roll_backup_seen.due is defined
