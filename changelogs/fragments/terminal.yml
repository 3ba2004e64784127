minor_changes:
  - terminal - a refusal and a due backup are printed once, in the last lines.
    The failed task keeps its message, and ``-v`` shows why each failed check matters.
  - A new line below ``Plan DIGEST`` explains the digest. A problem with a rule such as ``one-away`` ends with the rule's meaning.
  - Without an estate, ``make rehearse`` skips the waits of the lab.
bugfixes:
  - The playbook that a role prints when it runs without a plan works when it is pasted.
  - After ``--limit`` has left out a node of a cluster, the advised command has every node.
  - If the inventory has no domain controller, the preflight check ``backup_controllers`` advises adding one, or a confirmation.
