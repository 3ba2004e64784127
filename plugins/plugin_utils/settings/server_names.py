# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names that a server gives itself, as far as the inventory or the directory confirms them.

An administrator of one server can write anything into its registry. That must choose neither where the account of the
cmdlets logs on, nor which server the cmdlets change.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any, Final

from ..formats.host import Exchange, ServerNames
from ..wording.servers import is_address, short
from .host_names import dns_name, host_name

KEY: Final = "names"
"""Key of a server's ``exchange``: the result of ``confirm``, and ``taken_by``, another host with its computer name."""
REMEDY = (
    "Check where the host's address leads, and the value ComputerName in the server's registry. If both are right, "
    "give the host the name of its computer in the inventory, and list no computer twice."
)
_NETBIOS_LENGTH = 15
"""Windows cuts a longer name to this many characters [V, Microsoft's naming conventions in Active Directory]."""


def computer_of(name: object) -> str | None:
    """Return the computer name in a host name, in capitals, or None for an IP address and a malformed name."""
    dns = dns_name(name)
    return short(dns)[:_NETBIOS_LENGTH] if dns and not is_address(dns) else None


def suffix_of(name: object) -> str:
    """Return the DNS domain in a host name, or an empty text if it has none."""
    return str(dns_name(name)).partition(".")[2] if computer_of(name) else ""


def valid_computer_name(computer: object, inventory: Iterable[str]) -> str | None:
    """Return the name that a server gives if a computer can have it, or else the one in the inventory, if any."""
    if (name := host_name(computer)) and "." not in name:
        return name.upper()
    return next(filter(None, map(computer_of, inventory)), None)


def is_confirmed(computer: str, inventory: Iterable[str]) -> bool:
    """Return whether the address or the name of a host in the inventory is that of this computer."""
    return computer[:_NETBIOS_LENGTH].upper() in map(computer_of, inventory)


def contradiction(computer: str, names: Mapping[str, Any], servers: Collection[str]) -> str:
    """Return why a host cannot be the computer that it claims to be, or an empty text. An alias is no contradiction.

    ``names``: its names in the ``inventory``, and ``taken_by``, another host with that computer name. ``servers``: the
    servers of the organization, in capitals.
    """
    if is_confirmed(computer, names["inventory"]):
        return ""
    if names["taken_by"]:
        return f"it calls itself {computer}, but that is the host {names['taken_by']} of the inventory"
    for listed_computer in map(computer_of, names["inventory"]):
        if listed_computer and listed_computer in servers:
            return f"it calls itself {computer}, but the inventory calls it {listed_computer}, which is another server"
    return ""


def confirm(exchange: Exchange, inventory: Sequence[str], domains: Collection[str], realm: str | None) -> ServerNames:
    """Return what the inventory confirms of the full name of a server.

    ``inventory``: address and name of its host. ``domains``: other DNS domains that the operator has written.
    ``realm``: the domain of the cmdlets' account as it is written, or None if it does not log on by Kerberos.

    ``kerberos`` in the result is the name to request a ticket for.
    """
    claimed_name = full_name(exchange)
    full_names = [str(dns_name(name)) for name in inventory if suffix_of(name)]
    # The inventory has the whole of a name that Windows has cut.
    names_of_computer = [name for name in full_names if computer_of(name) == computer_of(claimed_name)]
    confirmed_name = next((name for name in names_of_computer if suffix_of(name) == exchange["domain"]), None)
    if not confirmed_name and is_confirmed(str(exchange["computer_name"]), inventory) and exchange["domain"] in domains:
        confirmed_name = claimed_name
    return {
        "inventory": list(inventory),
        "confirmed": confirmed_name,
        "kerberos": None if realm is None else _name_for_kerberos(claimed_name, names_of_computer, realm),
    }


def _name_for_kerberos(claimed_name: str | None, inventory_names: Sequence[str], realm: str) -> str | None:
    r"""Return the name to request a ticket for, or None. A domain controller confirms it by issuing the ticket.

    Kerberos cannot use an IP address or an alias. The realm of ``DOMAIN\name`` is taken from the name of the server
    (``accounts.principal``), which therefore has to contain it. A realm that is written out may have another DNS name.
    """
    for name in (*inventory_names, claimed_name):
        if name and f".{realm}." in f".{suffix_of(name)}.":
            return name
    if inventory_names:
        return inventory_names[0]
    is_netbios_domain = bool(realm) and "." not in realm
    return None if is_netbios_domain else claimed_name


def full_name(exchange: Exchange) -> str | None:
    """Return the DNS name that a server gives itself, or None if it is malformed."""
    name = ".".join(filter(None, (exchange["computer_name"], exchange["domain"])))
    return dns_name(name) if exchange["computer_name"] and computer_of(name) else None


def shell_address(exchange: Exchange, transport: str | None, listed: Mapping[str, Any]) -> str | None:
    """Return where to log on for the cmdlets of a server: its own name if confirmed, or its address in the inventory.

    ``listed``: the servers of the directory, if it was read.
    """
    claimed_name = full_name(exchange)
    names = exchange.get(KEY)
    if names is None:
        # The operator has written this data.
        return claimed_name
    if names["confirmed"]:
        return str(names["confirmed"])
    directory_entry = listed.get(exchange["computer_name"] or "") or {}
    name_in_directory = dns_name(directory_entry.get("fqdn"))
    if claimed_name and claimed_name == name_in_directory:
        return claimed_name
    if transport in (None, "kerberos") and names["kerberos"]:
        return str(name_in_directory or names["kerberos"])
    return str(names["inventory"][0])
