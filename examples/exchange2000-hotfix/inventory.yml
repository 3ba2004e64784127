---
all:
  vars:
    ansible_connection: mailops.exchange.rpc # Windows 2000 has no WinRM
    ansible_user: CONTOSO\exadmin
exchange_controllers:
  hosts:
    dc1: {ansible_host: dc1.contoso.example}
exchange_servers:
  hosts:
    n1: {ansible_host: n1.contoso.example}
    n2: {ansible_host: n2.contoso.example}
  vars:
    mailops_exchange_update: exchange2000-kb123456
    mailops_exchange_catalogue: [site-updates.yml]
    mailops_exchange_signing: when_possible # unsigned SMB. Safer: enable signing on the servers, and delete this line
    mailops_exchange_ask: always # at a terminal, apply asks before it changes anything
    mailops_exchange_directory: {uri: "ldap://dc1.contoso.example"}
