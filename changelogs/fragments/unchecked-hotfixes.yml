bugfixes:
  - verify - up to Exchange 2003, the report says that other hotfixes were not checked, instead of that nothing is missing.
