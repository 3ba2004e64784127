bugfixes:
  - modules - with ``delegate_to``, a setting from ``set_fact`` or ``include_vars`` wins again over one that the server has only from the group ``all``.
