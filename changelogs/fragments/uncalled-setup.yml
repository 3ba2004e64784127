bugfixes:
  - >-
    apply - custom tasks that replace ``restart_host`` and end with the original step no longer restart a server twice if the
    restart was already pending, as in a rerun.
  - >-
    apply - custom tasks that replace ``install_update`` no longer cause a needless restart, or a follow-up task about an
    unchecked Setup. An update with ``restart: always`` still gets its restart.
  - >-
    apply - after a Setup that somebody ran ahead of its prompt, the restart and the next installer wait while the store of
    Exchange 5.5 or 2000 upgrades its databases, also in a rerun.
