bugfixes:
  - server_maintenance - a switchover that Exchange suppresses is reported at once, without a second attempt.
