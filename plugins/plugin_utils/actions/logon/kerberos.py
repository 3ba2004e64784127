# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kerberos in a run: whether it is chosen, whether there is a ticket, and the custom file next to the inventory."""

import importlib
import math
import os
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible import context
from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible.utils.display import Display

from ...files import limits
from ...files.text import decode
from ...hosts.errors import Refused
from ...hosts.realms import SYSTEM_CONFIGURATION, VARIABLE, is_in_dns
from ...hosts.winrm.ansible_winrm_options import logon_of
from ...hosts.winrm.kerberos_errors import EXPIRED_TICKET, cause
from ...settings import kerberos_file
from ..ansible_config import temporary_folder
from ..folders import folders
from ..own_connection import WINRM

SINGLE_CONTROLLER_WARNING = (
    "{} lists only one domain controller, so Kerberos fails while that one is down. To add the others, run "
    "`ansible-playbook mailops.exchange.begin` in its folder."
)


def logons(*servers: Callable[[str], Any]) -> Iterator[str]:
    """Yield the logon of each server, as the connection chooses it. Each of ``servers`` returns a variable of one.

    The environment and ansible.cfg count, too, and more than Ansible's own variables.
    """
    connection: Any = connection_loader.get(WINRM, PlayContext())
    for read_variable in servers:
        transport = str(read_variable("mailops_exchange_transport") or "").strip().lower() or connection.get_option(
            "transport"
        )
        yield transport or logon_of(read_variable, context.CLIARGS.get("remote_user"))


def is_kerberos_chosen(*servers: Callable[[str], Any]) -> bool:
    """Return whether the operator has chosen Kerberos as the only logon for any server. Each returns its variables."""
    return "kerberos" in logons(*servers)


def cmdlets_use_kerberos(variable: Callable[[str], Any]) -> bool:
    """Return whether Exchange's cmdlets log on with Kerberos, as by default. ``variable`` returns one of a server."""
    shell = variable("mailops_exchange_shell")
    logon = shell.get("transport") if isinstance(shell, Mapping) else None
    return (variable("mailops_exchange_cmdlets") or "remote", logon or "kerberos") == ("remote", "kerberos")


def has_ticket() -> bool:
    """Return whether the operator has a valid ticket, or a keytab from which Kerberos gets one by itself."""
    return bool(ticket_seconds())


def ticket_seconds() -> float | None:
    """Return how long the operator's ticket is still valid: 0 if it has expired, and None if there is none."""
    try:
        lifetime = importlib.import_module("gssapi").Credentials(usage="initiate").lifetime
    except Exception as error:
        # The library may be missing, too.
        return 0 if cause(error) is EXPIRED_TICKET else None
    return math.inf if lifetime is None else float(lifetime)


def load_kerberos_configuration() -> None:
    """Add the custom ``krb5.conf`` to Kerberos' configuration. The workers that log on are forks, and inherit it."""
    custom_file = next(
        (path for folder in folders().inventory if (path := Path(folder) / kerberos_file.NAME).is_file()), None
    )
    if custom_file and not os.environ.get(VARIABLE):
        os.environ[VARIABLE] = f"{SYSTEM_CONFIGURATION}:{_upgrade_configuration(custom_file)}"


def _upgrade_configuration(path: Path) -> Path:
    """Return the file, or a corrected copy of one from an earlier release, which named a single domain controller."""
    try:
        domain = kerberos_file.domain_in_old_file(decode(limits.read(path)))
    except OSError as error:
        raise Refused(f"{path} cannot be read: {error.strerror}") from None
    if domain is None:
        return path
    corrected = kerberos_file.render({domain: []}, [domain]) if is_in_dns(domain) else None
    if corrected is None:
        Display().warning(SINGLE_CONTROLLER_WARNING.format(path))
        return path
    # Ansible removes this folder at the end of the run.
    copy = temporary_folder() / kerberos_file.NAME
    copy.write_text(corrected, encoding="utf-8")
    return copy
