---
all:
  vars:
    ansible_connection: mailops.exchange.winrm # without WinRM: mailops.exchange.rpc
    ansible_user: CONTOSO\exadmin # a local administrator, and Exchange Full Administrator
exchange_controllers: # to check their backups
  hosts:
    dc1: {ansible_host: dc1.contoso.example}
exchange_servers_to_update: # start_run fills it
exchange_servers: # the nodes, not the virtual servers
  hosts:
    n1: {ansible_host: n1.contoso.example}
    n2: {ansible_host: n2.contoso.example}
  vars:
    mailops_exchange_update: exchange2003-sp2
    mailops_exchange_catalogue: [site-updates.yml]
    mailops_exchange_ask: always # at a terminal, apply asks before it changes anything
    mailops_exchange_directory: {uri: "ldap://dc1.contoso.example"}
