---
minor_changes:
  - manual - "Your first service pack" (``docs/exchange-2003/README.md``) walks through KB 328839 and three other jobs. Server
    requirements, accounts and the inventory have moved to ``reference.md`` in that folder.
  - manual - the new page "How a run works" has the phases of a run, its guarantees and its terms.
  - examples - ``exchange2003-unattended`` installs Service Pack 2 on two load-balanced front-ends and a back-end, with an answer file.
