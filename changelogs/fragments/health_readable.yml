breaking_changes:
  - >-
    preflight - the new check ``health_readable`` fails if a health check that is set to ``stop`` cannot be read, such as the
    web pages behind a closed port 443. Such a check used to pass every update. Open the port, or set
    ``mailops_exchange_web_port: 0``.
