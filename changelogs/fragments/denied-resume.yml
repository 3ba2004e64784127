---
bugfixes:
  - >-
    server_maintenance - a DAG member transports mail again even if WMI denies the request to resume its cluster node.
    The task used to end there, with the transport service stopped.
