# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connection plugin: NT 4.0, Windows 2000 and Server 2003 by SMB 1 and MS-RPC."""

DOCUMENTATION = r"""
name: rpc
short_description: Connects to Windows NT 4.0, 2000 and Server 2003 over SMB 1 and MS-RPC, without WinRM
version_added: 1.0.0
author:
  - the mailops.exchange contributors (@mailops-exchange)
description:
  - Uses RPC over SMB 1, like the administration tools of these Windows versions. The interfaces for services, registry,
    event log, files, clock and restarts return numeric codes, so the host's language does not matter.
  - A temporary service runs each command line. The service and its folder below C(C:\Windows\mailops\run) are removed
    afterwards. Nothing else stays on the host, which needs neither Python nor PowerShell.
  - It supports this collection's modules and M(ansible.builtin.raw). Modules that run on the host, such as
    M(ansible.builtin.command), M(ansible.builtin.copy) and M(ansible.builtin.setup), are refused.
  - SMB 1 does not encrypt. By default, messages are signed and verified in both directions. The password is never
    sent, but others on the network can read the data. C(docs/exchange-2003/reference.md) describes mitigations.
requirements:
  - impacket on the control node
notes:
  - Set C(gather_facts) to V(false) for plays on these hosts.
  - The account must be an administrator of the host. This collection's modules ignore C(become); M(ansible.builtin.raw)
    refuses it.
  - In check mode the session changes nothing. Read-only commands, such as cluster status queries, still run in a
    temporary service.
  - On Windows 2000 and Server 2003 the Remote Registry service must be running.
extends_documentation_fragment:
  - mailops.exchange.connection
options:
  remote_addr:
    description: Name or address of the host.
    type: str
    default: inventory_hostname
    vars:
      - name: inventory_hostname
      - name: ansible_host
      - name: mailops_exchange_host
  port:
    description:
      - Port of the host's Server service. Defaults to 445, or 139 if nothing listens there, as on NT 4.0.
      - Port 139 uses a NetBIOS session, any other port plain SMB, unless O(netbios_name) is set.
    type: int
    vars:
      - name: ansible_port
      - name: mailops_exchange_port
    keyword:
      - name: port
  netbios_name:
    description:
      - NetBIOS name of the host, for port 139. Defaults to the first part of O(host_name).
      - If it is set, every port but 445 uses a NetBIOS session, for example a port that is forwarded to 139.
    type: str
    vars:
      - name: mailops_exchange_netbios_name
  remote_user:
    description: Account, as V(DOMAIN\\name) or V(name). The latter is an account in O(domain), or a local account.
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
      - V(required) demands SMB signing, and refuses a host or a file server that does not sign. V(when_possible) signs
        only if the host offers it, which by default only domain controllers do.
      - Before Windows Server 2003 SP2, a member server signs only if that is enabled there
        (C(EnableSecuritySignature)). NT 4.0 needs Service Pack 3 for it.
    type: str
    choices: [when_possible, required]
    default: required
    vars:
      - name: mailops_exchange_signing
    env:
      - name: MAILOPS_EXCHANGE_SIGNING
    ini:
      - section: mailops_exchange
        key: signing
  ntlm:
    description:
      - The oldest NTLM version to use. V(v1) is only for NT 4.0 hosts that predate Service Pack 4 or refuse V(v2).
        Anyone who captures such a logon can recover the password. Windows 2000 and later always use V(v2).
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
    description: Port of the file server with the packages. The default is chosen as for O(port).
    type: int
    vars:
      - name: mailops_exchange_share_port
  read_timeout:
    description: Seconds to wait for a response.
    type: int
    default: 60
    vars:
      - name: mailops_exchange_read_timeout
  codepage:
    description:
      - OEM code page of the host's console. V(0) reads it from the host's registry.
    type: int
    default: 0
    vars:
      - name: mailops_exchange_codepage
  poll_interval:
    description:
      - Seconds between polls while a task waits. Operations that affect users, such as a service start, are polled more
        often at first. Long operations, such as Setup, are polled less often, but at least every 30 seconds.
    type: float
    default: 10
    vars:
      - name: mailops_exchange_poll_interval
    env:
      - name: MAILOPS_EXCHANGE_POLL_INTERVAL
    ini:
      - section: mailops_exchange
        key: poll_interval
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
      mailops_exchange_signing: when_possible # not needed if signing is enabled on the servers

- name: Show the Windows version
  ansible.builtin.raw: ver
  changed_when: false
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from ..plugin_utils.actions.connection import HostConnection, NoModules, missing_credential, text
from ..plugin_utils.actions.warm_up import RPC_IS_USED
from ..plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession

_NO_MODULES = (
    "modules cannot run on this host, because it has neither Python nor a PowerShell that Ansible could use: use the "
    "actions of mailops.exchange or ansible.builtin.raw, and gather_facts: false"
)


class Connection(HostConnection):
    """Sessions by SMB 1 and MS-RPC, which copy files too."""

    transport = "mailops.exchange.rpc"
    module_implementation_preferences = NoModules(_NO_MODULES)

    def __init__(self, *arguments: Any, **options: Any) -> None:
        """Ask the main process to load this plugin, so that later workers need not import its libraries."""
        super().__init__(*arguments, **options)
        self.run_facts.remember(RPC_IS_USED)

    def make_session(self, address: str, trace: Callable[[str], None], **common: Any) -> RpcSession:
        """Return a session with one connection for files and calls."""
        return RpcSession(self._endpoint(address), trace=trace, **common)

    def _endpoint(self, address: str) -> Endpoint:
        option = self.get_option
        user = text(option("remote_user"))
        password = text(option("password"))
        if not (user and password):
            raise missing_credential("ansible_password" if user else "ansible_user", "NTLM")
        domain = text(option("domain"))
        if domain and "\\" not in user and "@" not in user:
            user = f"{domain}\\{user}"

        port = option("port")
        share_port = option("share_port")
        endpoint = Endpoint(
            address=address,
            user=user,
            password=password,
            port=int(port) if port else None,
            netbios_name=text(option("netbios_name")) or "",
            signing=str(option("signing")),
            ntlm=str(option("ntlm")),
            read_timeout=int(option("read_timeout")),
            codepage=int(option("codepage")),
            share_address=text(option("share_address")) or "",
            share_port=int(share_port) if share_port else None,
            # This context protects the account from being locked by a wrong password.
            trying=self.trying(user, password),
        )
        if timeout := option("connection_timeout"):
            return replace(endpoint, connection_timeout=int(timeout), short_timeout=int(timeout))
        return endpoint

    def put_file(self, in_path: str, out_path: str) -> None:
        """Copy a file to the host, or resume an interrupted copy."""
        with self.translate_errors():
            self.own_session().put_file(in_path, out_path)

    def fetch_file(self, in_path: str, out_path: str) -> None:
        """Copy a file from the host."""
        with self.translate_errors():
            session: Any = self.own_session()
            session.get_file(in_path, out_path)
