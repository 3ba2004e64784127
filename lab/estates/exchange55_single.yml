---
# Servers with Exchange 5.5 on Windows NT 4.0 and Windows 2000: what runs beside Exchange, components with a setup of their
# own, values that were changed by hand, and a directory that takes long to stop.
update: exchange55-sp4
speed: 600
hosts:
  mbx1:
    os: nt4
    service_pack: 3
    addons: [mailbox_manager, interorg_replication]
    custom_tuning: true
    services: {MSExchangeIMC: running, MSExchangeKMS: running, SNMP: running}
    directory_stop_minutes: 12
  mbx2: {os: "2000", product: "5.5", service_pack: 3}
settings:
  mailops_exchange_optimizer: {users: 1, server_type: [public, private, connectors]}
