---
# Runs on all servers after the last wave and the failback: returns servers that are still out of service, checks the
# versions, and runs your hooks after_wave and after_run. The playbook finish_run imports this, and then
# last_hook.yml and final_status.yml. The hooks follow the checks, because a custom task can end the play.

# Three flags of exchange_roll_due_at_end say why the server is still out of service:
#   restore        a custom task has cut this server's update short with end_host or end_play, which skip `rescue`
#   returns        an earlier run has left the server out of service, and this run has stopped before reaching it
#   pool_left_out  the update of its pool of Exchange 2003 front-ends has stopped with members out of the pool
# With the flag leaves_pool, the server is in its pool, but must not stay there.
- name: Return a server to service whose update was cut short, in this run or in an earlier one
  ansible.builtin.include_tasks: "{{ exchange_roll_file }}"
  loop: >- # The files to include, usually none
    {{ (['run/restore.yml'] if exchange_roll_due_at_end.restore
        else ['run/passed_over.yml'] if exchange_roll_due_at_end.returns
        else [])
       + (['run/pool_return.yml'] if exchange_roll_due_at_end.pool_left_out else [])
       + (['run/pool_exit.yml'] if exchange_roll_due_at_end.leaves_pool else []) }}
  loop_control:
    loop_var: exchange_roll_file

- name: Check the server, and run the custom tasks at the end
  block:
    # Only on the members of a DAG whose update is finished
    - name: Remove the saved database layout
      ansible.builtin.import_tasks: run/end_layout.yml

    # Also in a run that has stopped, and for a server that an earlier run of this change has updated
    - name: Check again a server that this change has updated
      ansible.builtin.include_tasks: run/check_again.yml
      vars:
        exchange_roll_moment: end
      when: inventory_hostname in exchange_roll_due_at_end.to_check_again

    - name: Check the version of the server (KB 328839)
      mailops.exchange.exchange_info:
        expect: "{{ exchange_roll_due_at_end.version }}"
        # If the plan changes anything, the services are compared with their state before the update.
        services: "{{ exchange_roll_facts.exchange.services if exchange_roll_current.changes else omit }}"
      when: exchange_roll_due_at_end.version | length > 0

    # Ansible starts a process even for a task that it skips, so checks that few servers need share one include.
    - name: Check the messages of other servers, the groups of Exchange 5.5, the backup, and Windows Update
      ansible.builtin.include_tasks: "{{ exchange_roll_file }}"
      loop: >- # The files to include, usually none
        {{ (['run/suspected.yml'] if exchange_roll_state.suspicion and not exchange_roll_state.problems else [])
           + (['run/online_groups.yml'] if exchange_roll_due_at_end.online_groups else [])
           + (['backups.yml'] if exchange_roll_checks_backup else [])
           + (['run/search_again.yml'] if exchange_roll_searches_again else []) }}
      loop_control:
        loop_var: exchange_roll_file
      vars:
        exchange_roll_backup_state: seen # Removes the reminder, if the event log shows the backup.
        # `backup_open`: the backup or the Performance Optimizer was still due. `complete`: the whole plan is done.
        exchange_roll_checks_backup: >-
          {{ exchange_roll_server.backup_open and exchange_roll_due_at_end.complete and not exchange_roll_check_mode }}
        exchange_roll_searches_again: >-
          {{ exchange_roll_host_info.exchange_search is defined and exchange_roll_due_at_end.outcome == 'done' }}

    - name: Check the version in the directory (KB 328839)
      mailops.exchange.directory_info:
        expect: "{{ exchange_roll_due_at_end.in_directory }}"
      # Runs on the host whose account can read Active Directory.
      delegate_to: >-
        {{ exchange_roll_domain_host if exchange_roll_domain_host not in ['', inventory_hostname] else omit }}
      run_once: true
      when:
        - exchange_roll_directory.uri is defined # An LDAP server is specified.
        - exchange_roll_due_at_end.in_directory | length > 0
        - not exchange_roll_check_mode

    # These two run once, on the first server.
    - name: Run the custom tasks after the last wave
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: after_wave
        # The servers that list it as pending
        exchange_roll_saved_on: "{{ exchange_roll_due_at_end.saved_on.after_wave }}"
        exchange_roll_wave: "{{ exchange_roll_current.waves | length - 1 }}"
      run_once: true
      when: "'after_wave' in exchange_roll_due_at_end.hooks"

    - name: Run the custom tasks after the run
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: after_run
        exchange_roll_saved_on: "{{ exchange_roll_due_at_end.saved_on.after_run }}"
      run_once: true
      when: "'after_run' in exchange_roll_due_at_end.hooks"

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('problem', exchange_roll_failure) }}"

# run/clear.yml removes the state files, if nothing has failed (`clears`).
# Otherwise run/incomplete.yml leaves them for the next run, if a part of the plan is still open (`incomplete`).
- name: Remove the state files or leave them for the rerun, because your own playbook may end here
  ansible.builtin.include_tasks: run/{{ 'clear' if exchange_roll_due_at_end.clears else 'incomplete' }}.yml
  when:
    - not exchange_roll_begun_by_start_run # In a run that the playbook start_run has begun, final_status.yml does this.
    - exchange_roll_due_at_end.clears or exchange_roll_due_at_end.incomplete | length > 0
