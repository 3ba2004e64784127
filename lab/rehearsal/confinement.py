# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the files that keep a rehearsal on its own lab, whatever the site's variables say.

The collection reads the lab's network before each connection. The callback `lab_servers` reads the servers' variables,
which also lead Ansible's own connections to the lab.
"""

import json
from pathlib import Path
from typing import Any

from .inventory import as_text, called, inventory, setup_password
from .simulation import Lab

NETWORK = "network.json"
SERVERS = "servers.yml"
REFUSALS = "refusals.log"
FILES = (NETWORK, SERVERS, REFUSALS)
#: Folder next to them, for the files that the collection would write elsewhere on the control node.
DIVERTED = "diverted-files"

_PREFIX = "mailops_exchange_"
#: Each connection prefers its own name of a variable to the general one, so the lab sets them all.
_CONNECTIONS = ("ansible_", "ansible_ssh_", "ansible_winrm_", "ansible_psrp_", _PREFIX)
_PASSWORDS = ("ansible_password", "ansible_winrm_pass", "ansible_winrm_password", f"{_PREFIX}password")
#: The lab has no Kerberos, and no certificate that a site trusts.
_LOGON = {
    **dict.fromkeys(("ansible_winrm_transport", "ansible_psrp_auth", f"{_PREFIX}transport"), "ntlm"),
    **dict.fromkeys(("ansible_winrm_scheme", "ansible_psrp_protocol", f"{_PREFIX}scheme"), "http"),
}
#: The settings with further addresses and accounts.
_SETTINGS = tuple(
    _PREFIX + name
    for name in (
        *("shell", "directory", "setup_user", "setup_password", "netbios_name", "smb_port", "web_port", "mail_port"),
        *("share_address", "share_port", "share_user", "share_password", "product_key"),
    )
)


def confine(lab: Lab, folder: Path, *, has_site_variables: bool) -> dict[str, str]:
    """Write the files, and return the environment variables that name them."""
    ports = lab.ports()
    addresses = {name: lab.world.machines[machine].address for name, machine in _machines_by_name(lab).items()}
    addresses |= {address: address for address in ports}
    network = {"addresses": addresses, "ports": ports, "refusals": str(folder / REFUSALS)}
    (folder / NETWORK).write_text(json.dumps(network), encoding="utf-8")
    environment = {"MAILOPS_EXCHANGE_LAB_NETWORK": str(folder / NETWORK)}
    if has_site_variables:
        (folder / SERVERS).touch(mode=0o600)
        (folder / SERVERS).write_text(as_text(_servers(lab, folder)), encoding="utf-8")
        environment["LAB_SERVERS"] = str(folder / SERVERS)
    return environment


def read_refusals(folder: Path) -> list[str]:
    """Return the addresses and ports outside the lab that the collection was told to connect to."""
    log = folder / REFUSALS
    return sorted(set(log.read_text(encoding="utf-8").splitlines())) if log.exists() else []


def _machines_by_name(lab: Lab) -> dict[str, str]:
    return {
        name.lower(): machine
        for machine, host in lab.world.machines.items()
        for name in (machine, host.computer_name, called(lab, machine), f"{machine}.{lab.world.domain}")
    }


def _servers(lab: Lab, folder: Path) -> dict[str, Any]:
    """Return the connection and the outranking variables of each machine, by each of its names."""
    servers: dict[str, Any] = {}
    for group in inventory(lab, folder)["all"]["children"].values():
        for host, own in group["hosts"].items():
            # The inventory lacks a password that is typed, but a site's variable would outrank that one.
            given = {"ansible_password": setup_password(lab), **group["vars"], **own}
            variables = {
                prefix + name: given[f"ansible_{name}"] for prefix in _CONNECTIONS for name in ("host", "port", "user")
            }
            variables |= dict.fromkeys(_PASSWORDS, given["ansible_password"])
            variables |= {name: given[name] for name in _SETTINGS if name in given}
            servers.setdefault(host, {"connection": given["ansible_connection"], "variables": variables | _LOGON})
    return {name: servers[called(lab, machine)] for name, machine in _machines_by_name(lab).items()}
