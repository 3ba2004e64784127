# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Windows machine of an ordinary inventory, reached as a task of the collection reaches it."""

import json
from contextlib import nullcontext
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from typing import Any

from ansible import constants
from ansible.cli import CLI
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import own_connection
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.results import plain
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.ansible_winrm_options import value_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.playbooks.in_process import InProcess

_OVER_THE_WIRE = SimpleNamespace(connect=lambda connection, host: None, working=nullcontext)


def is_simulated(session: WindowsSession) -> bool:
    """Return whether a machine says that it is one of the lab."""
    return session.registry_values(r"HKLM\SOFTWARE\mailops-lab") is not None


def read_inventory(path: Path, name: str | None, *, ask_vault: bool = False) -> Machine:
    """Return the only host of an inventory, or the one of that name. Raises Refused."""
    if not path.exists():
        raise Refused(f"there is no inventory {path}")
    loader = DataLoader()
    try:
        if ask_vault or constants.DEFAULT_VAULT_PASSWORD_FILE or constants.DEFAULT_VAULT_IDENTITY_LIST:
            CLI.setup_vault_secrets(loader, constants.DEFAULT_VAULT_IDENTITY_LIST, None, ask_vault, auto_prompt=False)
        inventory = InventoryManager(loader, [str(path)])
        found = [each for each in inventory.hosts if name in (None, each)]
        if len(found) != 1:
            hosts = ", ".join(inventory.hosts) or "none"
            raise Refused(
                f"exactly one host is expected{f', named {name}' if name else ''}; {path} has: {hosts}",
                remedy='choose one with ARGS="--machine NAME"' if inventory.hosts else "",
            )

        manager = VariableManager(loader, inventory)
        magic = {*manager.get_vars(), "ansible_facts"}
        variables = HostVars(inventory, manager, loader)[found[0]]
        own = [each for each in variables if each.startswith(("ansible_", "mailops_exchange_")) and each not in magic]
        return Machine(found[0], plain({each: variables[each] for each in own}))
    except AnsibleError as error:
        raise Refused(
            f"{path} cannot be read: {error.message}", remedy="for a vault, add ARGS=--ask-vault-pass"
        ) from None


class Machine:
    """A host with its variables. In all methods, ``changes`` replace variables, and None removes one."""

    def __init__(self, name: str, variables: dict[str, Any]) -> None:
        self.name, self.variables = name, variables

    def __repr__(self) -> str:
        """Keep the passwords out of failed assertions."""
        return "the machine"

    @property
    def logon(self) -> Account:
        """The account of the connection."""
        return Account(*(value_for(what, self.variables.get) for what in ("user", "password")))

    @property
    def setup_account(self) -> Account:
        """The account of jobs."""
        named = Account(*(self.variables.get(f"mailops_exchange_setup_{what}") for what in ("user", "password")))
        return Account(named.user, named.password or self.logon.password) if named.user else self.logon

    def by(self, connection: str, way: Endpoint) -> dict[str, Any]:
        """Return the variables with which Ansible's psrp or winrm goes the same way as a session."""
        validation = "validate" if way.cert_validation else "ignore"
        authority = way.cert_validation if isinstance(way.cert_validation, str) else None
        words = {
            "psrp": {
                "protocol": way.scheme,
                "auth": way.auth,
                "cert_validation": validation,
                "ca_cert": authority,
                "negotiate_hostname_override": way.kerberos_hostname,
                "certificate_pem": way.certificate_pem,
                "certificate_key_pem": way.certificate_key_pem,
            },
            "winrm": {
                "scheme": way.scheme,
                "transport": "kerberos,ntlm" if way.auth == "negotiate" else way.auth,
                "server_cert_validation": validation,
                "ca_trust_path": authority,
                "kerberos_hostname_override": way.kerberos_hostname,
                "cert_pem": way.certificate_pem,
                "cert_key_pem": way.certificate_key_pem,
            },
        }[connection]
        common = {"connection": connection, "host": way.address, "port": way.port, **self.logon._asdict()}
        found = common | {f"{connection}_{name}": value for name, value in words.items()}
        return {f"ansible_{name}": value for name, value in found.items()}

    def _with(self, changes: dict[str, Any]) -> dict[str, Any]:
        return {name: value for name, value in (self.variables | changes).items() if value is not None}

    def session(self, **changes: Any) -> WindowsSession:
        """Return a new session, which connects when it is first used. Raises Refused."""
        variables = {**self._with(changes), "inventory_hostname": self.name}
        name = variables.get("ansible_connection", "ssh")
        if name != own_connection.WINRM and not own_connection.can_go_beside(name):
            raise Refused(f"ansible_connection is {name}, and psrp, winrm, ssh or {own_connection.WINRM} is expected")

        try:
            connection = connection_loader.get(name, PlayContext())
            # Ansible's executor passes the variables of winrm that are no options of it in the same way.
            extras = {key: value for key, value in variables.items() if key.startswith("ansible_winrm_")}
            declared = {each["name"] for row in connection.option_definitions.values() for each in row.get("vars", ())}
            connection.set_options(
                var_options={**variables, "_extras": {k: extras[k] for k in extras.keys() - declared}}
            )
            if name != own_connection.WINRM:
                connection = own_connection.open_beside(connection, PlayContext(), variables, Templar(DataLoader()))
        except AnsibleError as error:
            raise Refused(f"the variables of {self.name} are wrong: {error.message}") from None

        session = connection.open_session(read_only=False)
        # Each session is a run of its own, and has proved nothing yet. Only refused passwords stay known.
        session.run_facts = RunFacts()
        return session

    def play(self, *tasks: dict[str, Any], **changes: Any) -> dict[str, Any]:
        """Let Ansible's executor run tasks that have to succeed, and return the facts and the registered results."""
        with TemporaryDirectory() as folder:
            playbook = Path(folder, "play.yml")
            playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]), encoding="utf-8")
            # As facts, the variables are neither written to a file nor evaluated a second time.
            run = InProcess({"all": {"hosts": {self.name: {}}}}, _OVER_THE_WIRE, facts={self.name: self._with(changes)})
            run.run(playbook)
        found = run.facts[self.name]
        results = (found.get(task.get("register"), {}) for task in tasks)
        if run.status:
            raise AssertionError(" ".join(str(each.get("msg", "")) for each in results).strip() or "a task has failed")
        return found

    def do(self, action: str, arguments: dict[str, Any] | None = None, **changes: Any) -> dict[str, Any]:
        """Run one action of the collection, and return its result."""
        return self.play({f"mailops.exchange.{action}": arguments or {}, "register": "result"}, **changes)["result"]
