bugfixes:
  - lab - virtual servers always have loopback addresses, and a replay dials no address or name of its capture. A mail test
    against the lab could reach a real machine at an address such as 10.1.0.12.
