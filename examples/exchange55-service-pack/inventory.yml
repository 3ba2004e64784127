---
all:
  vars:
    ansible_connection: mailops.exchange.rpc
    ansible_user: CONTOSO\exadmin
exchange_controllers:
  hosts:
    dc1: {ansible_host: dc1.contoso.example}
  vars:
    mailops_exchange_signing: when_possible # NT 4.0 may not sign, either. Delete this line if it does
exchange_servers:
  hosts:
    mbx1:
      ansible_host: mbx1.contoso.example
      mailops_exchange_optimizer: {users: 1, server_type: [public, private, connectors]}
  vars:
    mailops_exchange_update: exchange55-sp4
    mailops_exchange_catalogue: [site-updates.yml]
    mailops_exchange_signing: when_possible # unsigned SMB. Safer: enable signing on the servers, and delete this line
    mailops_exchange_ask: always # at a terminal, apply asks before it changes anything
