security_fixes:
  - ansible-core 2.18.1 or later is required. With 2.18.0, a value in a server's registry could run a command on the control node (CVE-2024-11079).
  - packages - a file name can no longer change the build of a known update, which made ``apply`` and ``verify`` report a missing
    security update as installed. A name that contradicts the catalogue is refused.
