---
# Folder on the control node for the estate and the results. An AWX job only keeps a mounted one
dress_rehearsal_folder: >-
  {{ rehearsal | default((dress_rehearsal_mounted ~ '/rehearsal') if dress_rehearsal_mounted else 'rehearsal', true) }}
dress_rehearsal_mounted: >-
  {{ lookup('ansible.builtin.env', 'MAILOPS_EXCHANGE_RECORD_DIR')
     if awx_job_id is defined
     else '' }}

# File with faults for an additional run, as for `make rehearse`
dress_rehearsal_faults: "{{ faults | default('', true) }}"

# Number of additional runs, each with a random injected fault
dress_rehearsal_mishaps: "{{ mishaps | default(0, true) }}"

# Seed for the random faults
dress_rehearsal_seed: "{{ seed | default(1, true) }}"
