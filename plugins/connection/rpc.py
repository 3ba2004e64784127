# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connection plugin: NT 4.0, Windows 2000 and Server 2003 by SMB 1 and MS-RPC."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rpc
short_description: Connects to Windows NT 4.0, 2000 and Server 2003 over SMB 1 and MS-RPC, without WinRM
version_added: 1.0.0
author:
  - the mailops.exchange contributors (@mailops-exchange)
description:
  - Uses SMB 1 and the RPC interfaces behind it, as the administration tools for these versions of Windows do. Services,
    registry, event log, files, clock and restart use interfaces that return numbers, so the language of the host does
    not matter.
  - A temporary service runs each command line. The service and its folder below C(C:\Windows\mailops\run) are removed
    afterwards. Nothing else stays on the host, which needs neither Python nor PowerShell.
  - It works for the actions of this collection and for M(ansible.builtin.raw). Modules that run on the host, such as
    M(ansible.builtin.command), M(ansible.builtin.copy) and M(ansible.builtin.setup), are refused.
  - SMB 1 does not encrypt. If the host supports signing, messages are signed and checked in both directions. The
    password is never sent, but others on the network can read the data. C(docs/exchange-2003/reference.md) has
    countermeasures.
requirements:
  - impacket on the control node
notes:
  - Set C(gather_facts) to V(false) for plays on these hosts.
  - The account must be an administrator of the host. The actions ignore C(become), M(ansible.builtin.raw) refuses it.
  - In check mode the session changes nothing. Command lines that only read, such as those for the state of a cluster,
    still run in a temporary service.
  - On Windows 2000 and Server 2003 the service Remote Registry must be running.
options:
  remote_addr:
    description: Name or address of the host.
    type: str
    default: inventory_hostname
    vars:
      - name: inventory_hostname
      - name: ansible_host
      - name: mailops_exchange_host
  host_name:
    description: Name of the host in messages.
    type: str
    default: inventory_hostname
    vars:
      - name: inventory_hostname
  port:
    description:
      - Port of the host's Server service. By default 445, or 139 if nothing listens there, as on NT 4.0.
      - Port 139 uses a NetBIOS session, any other port plain SMB, unless O(netbios_name) is set.
    type: int
    vars:
      - name: ansible_port
      - name: mailops_exchange_port
    keyword:
      - name: port
  netbios_name:
    description:
      - NetBIOS name of the host, for port 139. By default the first part of O(host_name).
      - If it is set, every port but 445 uses a NetBIOS session, for example a port that is forwarded to 139.
    type: str
    vars:
      - name: mailops_exchange_netbios_name
  remote_user:
    description: Account, as V(DOMAIN\\name) or V(name). The latter is an account of O(domain) or of the host.
    type: str
    vars:
      - name: ansible_user
      - name: mailops_exchange_user
    keyword:
      - name: remote_user
    cli:
      - name: user
        option: --user
  domain:
    description: Domain of the account, if O(remote_user) does not include it.
    type: str
    vars:
      - name: mailops_exchange_domain
  password:
    description: Password of the account.
    type: str
    vars:
      - name: ansible_password
      - name: mailops_exchange_password
  signing:
    description:
      - With V(when_possible) messages are signed if the host supports it. With V(required) a host that does not is
        refused.
      - NT 4.0 supports signing since Service Pack 3, if it is enabled there (C(EnableSecuritySignature)).
    type: str
    choices: [when_possible, required]
    default: when_possible
    vars:
      - name: mailops_exchange_signing
    env:
      - name: MAILOPS_EXCHANGE_SIGNING
    ini:
      - section: mailops_exchange
        key: signing
  ntlm:
    description:
      - Oldest version of NTLM for the logon. V(v1) is only for an NT 4.0 before Service Pack 4, or one that refuses
        V(v2). Anybody who records such a logon can find out the password. Windows 2000 and later always get V(v2).
    type: str
    choices: [v2, v1]
    default: v2
    vars:
      - name: mailops_exchange_ntlm
  share_address:
    description:
      - Address of the file server with the packages, if the control node cannot resolve the name in their path. If the
        share needs its own account, the control node reads it and copies the files to the host.
    type: str
    vars:
      - name: mailops_exchange_share_address
  share_port:
    description: Port of that file server. By default as for O(port).
    type: int
    vars:
      - name: mailops_exchange_share_port
  connection_timeout:
    description:
      - Seconds until a host that does not respond counts as unreachable. By default 30, and 10 for the first attempt on
        a host that no run has changed recently.
    type: int
    vars:
      - name: mailops_exchange_connection_timeout
    env:
      - name: MAILOPS_EXCHANGE_CONNECTION_TIMEOUT
    ini:
      - section: mailops_exchange
        key: connection_timeout
  read_timeout:
    description: Seconds to wait for a response.
    type: int
    default: 60
    vars:
      - name: mailops_exchange_read_timeout
  command_timeout:
    description: Seconds that a command line of M(ansible.builtin.raw) may take.
    type: int
    default: 3600
    vars:
      - name: mailops_exchange_command_timeout
  codepage:
    description:
      - OEM code page of the host's console. V(0) reads it from the host's registry.
    type: int
    default: 0
    vars:
      - name: mailops_exchange_codepage
  poll_interval:
    description:
      - Seconds between two checks while the task waits for a state. What users wait for, such as the start of a
        service, is checked more often at first. Long work, such as a setup, is checked less often, but at least every
        30 seconds.
    type: float
    default: 10
    vars:
      - name: mailops_exchange_poll_interval
    env:
      - name: MAILOPS_EXCHANGE_POLL_INTERVAL
    ini:
      - section: mailops_exchange
        key: poll_interval
  time_scale:
    description:
      - Seconds that pass on the host in one real second. Always V(1), except in rehearsals on a simulated estate.
      - With V(0) time only passes there while a task waits, and waiting takes no time here.
    type: float
    default: 1
    vars:
      - name: mailops_exchange_time_scale
"""

EXAMPLES = r"""
- name: An inventory group of older mail servers
  # inventory.yml
  old_mail_servers:
    hosts:
      nt1: {ansible_host: nt1.contoso.example, ansible_port: 139}
      w2k1: {ansible_host: w2k1.contoso.example}
    vars:
      ansible_connection: mailops.exchange.rpc
      ansible_user: CONTOSO\exadmin
      ansible_password: "{{ vault_exadmin_password }}"

- name: What the host calls itself
  ansible.builtin.raw: ver
  changed_when: false
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.connection import (
    HostConnection,
    NoModules,
    missing_credential,
    text,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession

_NO_MODULES = (
    "modules cannot run on this host, because it has neither Python nor a PowerShell that Ansible could use: use the "
    "actions of mailops.exchange or ansible.builtin.raw, and gather_facts: false"
)


class Connection(HostConnection):
    """Sessions by SMB 1 and MS-RPC, which copy files too."""

    transport = "mailops.exchange.rpc"
    module_implementation_preferences = NoModules(_NO_MODULES)

    def make_session(self, address: str, trace: Callable[[str], None], **common: Any) -> RpcSession:
        """Return a session with one connection for files and calls."""
        return RpcSession(self._endpoint(address), trace=trace, **common)

    def _endpoint(self, address: str) -> Endpoint:
        option = self.get_option
        user, password = text(option("remote_user")), text(option("password"))
        if not (user and password):
            raise missing_credential("ansible_password" if user else "ansible_user", "NTLM")
        domain = text(option("domain"))
        if domain and "\\" not in user and "@" not in user:
            user = f"{domain}\\{user}"
        port, share_port, patience = (option(name) for name in ("port", "share_port", "connection_timeout"))
        return Endpoint(
            address=address,
            user=user,
            password=password,
            port=int(port) if port else None,
            netbios_name=text(option("netbios_name")) or "",
            signing=str(option("signing")),
            ntlm=str(option("ntlm")),
            **({"connection_timeout": int(patience), "first_timeout": int(patience)} if patience else {}),
            read_timeout=int(option("read_timeout")),
            codepage=int(option("codepage")),
            share_address=text(option("share_address")) or "",
            share_port=int(share_port) if share_port else None,
            trying=self.trying(user, password),
        )

    def put_file(self, in_path: str, out_path: str) -> None:
        """Copy a file to the host, or resume an interrupted copy."""
        with self.translate_errors():
            self.own_session().put_file(in_path, out_path)

    def fetch_file(self, in_path: str, out_path: str) -> None:
        """Copy a file from the host."""
        with self.translate_errors():
            session: Any = self.own_session()
            session.get_file(in_path, out_path)
