---
argument_specs:
  estate:
    short_description: Write a model of the servers (an estate of the lab)
    description:
      - Uses the data that the role C(mailops.exchange.preflight) has read. The playbook C(mailops.exchange.dress_rehearsal) calls it.
    options:
      dress_rehearsal_folder:
        description: Folder on the control node for the estate and the results. The extra variable C(rehearsal) sets it.
        type: str
        default: rehearsal
  main:
    short_description: Run the update on the model
    description:
      - Uses the estate that the entry point V(estate) has written, and fails if the update does not succeed.
    options:
      dress_rehearsal_faults:
        description: File with faults for an additional run. The extra variable C(faults) sets it.
        type: str
        default: ""
      dress_rehearsal_mishaps:
        description: Number of additional runs, each with a random injected fault. The extra variable C(mishaps) sets it.
        type: int
        default: 0
      dress_rehearsal_seed:
        description: Seed for the random faults. The extra variable C(seed) sets it.
        type: int
        default: 1
