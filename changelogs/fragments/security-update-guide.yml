bugfixes:
  - >-
    catalogue - the playbook copes with more mistakes in Microsoft's documents. These are a date before Patch Tuesday, two cumulative
    updates with swapped builds, a Windows build with two dots, and a hotpatch with the build of the month's update.
  - >-
    catalogue - a row that cannot be understood no longer keeps the file from being written. It is named, and ``verify`` reports
    the servers that it may concern as not known (``unclear_row``).
  - >-
    catalogue - the limit of 15 minutes includes headers and redirects, the body of a redirect is not read, and no redirect may
    lead from https to http.
