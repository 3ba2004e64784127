---
minor_changes:
  - The modules work on hosts with Ansible's connections ``winrm``, ``psrp`` and ``ssh``, and ignore ``become``. Custom
    tasks can use ``ansible.windows`` and ``microsoft.ad`` there.
  - winrm connection - ``ansible_psrp_*`` variables are adopted. The new logon ``negotiate`` is Kerberos, or else NTLM.
  - begin - the inventory for Exchange 2013 and later uses ``psrp``, and a warning says if Kerberos' libraries are
    missing.
  - make install - it also installs ``ansible.windows``.
bugfixes:
  - A missing or wrong password is reported at once, also shortly after a run.
  - doctor - an Edge Transport server that has a domain account gets the advice to use a local one.
  - Tasks on the control node and the inventory plugin do not fall back to NTLM if another group than
    ``exchange_servers`` chooses Kerberos.
