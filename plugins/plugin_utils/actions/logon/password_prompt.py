# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passwords that have to be typed, but Ansible was not told to ask for them or would use them for another account."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from ansible import context
from ansible.errors import AnsibleError

from ...hosts.accounts import same_account
from ...hosts.winrm.ansible_winrm_options import value_for, variables_for
from ...wording.lists import join_names
from ..own_connection import can_go_beside
from .credential_hints import CONNECTION_PREFIX, PASSWORDS
from .kerberos import cmdlets_use_kerberos, has_ticket, logons, ticket_seconds

OPTION = "-k"
"""Option that makes Ansible ask for the password."""
_PASSWORD_VARIABLES = {*PASSWORDS, "ansible_ssh_pass", "ansible_ssh_password"}
_NO_USER = "root"
"""User that AWX names if its credential has none [V, awx/main/tasks/jobs.py: build_args]."""
_MAX_NAMES = 4


def find_missing_passwords(hosts: Mapping[str, Mapping[str, Any]], of_play: Mapping[str, Any]) -> dict[str, str] | None:
    """Return a mistake, in the form of those in settings, if servers have no password at all, or else None.

    ``hosts``: their variables. ``of_play``: variables that the play sets for all hosts.
    """
    if is_prompted() or _PASSWORD_VARIABLES & set(of_play):
        return None

    readers = {name: _reader(of_play["hostvars"][name]) for name in hosts if not _PASSWORD_VARIABLES & set(hosts[name])}
    readers = {name: read for name, read in readers.items() if _is_for_windows(read("ansible_connection"))}
    logon_by_host = dict(zip(readers, logons(*readers.values()), strict=True))
    ticket_logons = {"kerberos", "negotiate"} & {*logon_by_host.values()}
    password_logons = ("ntlm", *(ticket_logons if ticket_logons and not has_ticket() else ()))
    without_password = [name for name, logon in logon_by_host.items() if logon in password_logons]
    if not without_password:
        return None

    ticket = ""
    if any(logon_by_host[name] in ticket_logons for name in without_password):
        has_expired = ticket_seconds() == 0
        ticket = (
            ", and the Kerberos ticket of kinit has expired" if has_expired else ", and there is no Kerberos ticket"
        )
    return {
        "host": "",
        "what": f"no password is given for {join_names(without_password, _MAX_NAMES)}{ticket}",
        "remedy": f"Add {OPTION}, which prompts for it. An unattended run needs ansible_password from a "
        "vault, and an AWX job a machine credential.",
    }


def find_foreign_passwords(
    hosts: Mapping[str, Mapping[str, Any]], evaluated: Mapping[str, Mapping[str, Any]], of_play: Mapping[str, Any]
) -> dict[str, str] | None:
    """Return a mistake if a job of AWX would try the password of its credential for another account, or else None.

    A user in the inventory has priority over that of the credential, but the password has not, and accounts get locked.
    ``hosts``: their variables. ``evaluated``: the same without templates. ``of_play``: variables of the task.
    """
    user = context.CLIARGS.get("remote_user")
    host_variables = hosts.get(of_play["inventory_hostname"], {})
    if (
        not context.CLIARGS.get("ask_pass")
        or user in (None, _NO_USER)
        or _PASSWORD_VARIABLES & (set(of_play) - set(host_variables))
    ):
        return None

    readers = {name: _reader(evaluated[name]) for name in hosts if not _PASSWORD_VARIABLES & set(hosts[name])}
    inventory_users = {
        name: str(inventory_user)
        for (name, read), logon in zip(readers.items(), logons(*readers.values()), strict=True)
        if logon != "certificate" and (inventory_user := value_for("user", read))
    }
    mismatched = [name for name, inventory_user in inventory_users.items() if not same_account(user, inventory_user)]
    if not mismatched:
        return None

    read = readers[mismatched[0]]
    variable = next(filter(read, variables_for("user", read("ansible_connection"))))
    return {
        "host": "",
        "what": f"the inventory specifies {inventory_users[mismatched[0]]} for {join_names(mismatched, _MAX_NAMES)}, "
        f"but AWX has the password of {user}",
        "remedy": f"Remove {variable} from the inventory, so that the user of the Machine credential applies.",
    }


def uses_ticket(variables: Mapping[str, Any]) -> bool:
    """Return whether a server's connection or cmdlets log on with the operator's ticket, and not with a password."""
    read = _reader(variables)
    has_password = is_prompted() or any(name in variables for name in _PASSWORD_VARIABLES)
    if has_password and read("ansible_winrm_kinit_mode") != "manual":
        return False
    if next(logons(read)) in ("kerberos", "negotiate"):
        return True
    shell = read("mailops_exchange_shell")
    has_shell_password = has_password or (isinstance(shell, Mapping) and "password" in shell)
    return cmdlets_use_kerberos(read) and not has_shell_password


def is_prompted() -> bool:
    """Return whether the command line provides a password."""
    return bool(context.CLIARGS.get("ask_pass") or context.CLIARGS.get("connection_password_file"))


def _reader(variables: Mapping[str, Any]) -> Callable[[str], Any]:
    """Return a function that reads a host's variable. One whose template fails is reported elsewhere."""

    def read(name: str) -> Any:
        with suppress(AnsibleError):
            return variables.get(name) or None
        return None

    return read


def _is_for_windows(connection: Any) -> bool:
    return str(connection).startswith(CONNECTION_PREFIX) or can_go_beside(connection)
