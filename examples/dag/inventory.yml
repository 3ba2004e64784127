---
exchange_servers_to_update: # start_run fills it
exchange_servers:
  hosts:
    ex1: {ansible_host: ex1.contoso.example}
    ex2: {ansible_host: ex2.contoso.example}
  vars:
    ansible_connection: psrp
    ansible_psrp_protocol: http # port 5985, still encrypted
    ansible_psrp_auth: kerberos
    ansible_psrp_ignore_proxy: true # http_proxy is not for the servers
    ansible_user: exadmin@CONTOSO.EXAMPLE # a local administrator, in Organization Management
    mailops_exchange_update: exchange-newest-su # also needs Microsoft's current builds: see docs/every-month.md
    mailops_exchange_catalogue: [packages] # the folder with the downloaded update
    mailops_exchange_ask: always # at a terminal, apply asks before it changes anything
