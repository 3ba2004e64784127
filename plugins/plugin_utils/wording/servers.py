# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names of servers, and whether two of them mean the same one.

An inventory may have a server by its computer name, its full name, an alias or an IP address. Only the computer name
that a run has read tells which server an alias or an address is.
"""

import re
from typing import NamedTuple

from ..formats.host import HostFacts

_IP_ADDRESS = re.compile(r"[\d.]+|.*:.*")


def is_address(name: str) -> bool:
    """Return whether a name is an IP address. No computer's name consists of digits alone."""
    return bool(_IP_ADDRESS.fullmatch(name))


def short(name: object) -> str:
    """Return the computer name in a short or full name, in capitals. An IP address stays whole."""
    text = str(name or "").upper()
    return text if is_address(text) else text.partition(".")[0]


class Server(NamedTuple):
    """A server, as far as a run knows who it is."""

    name: str
    """As an inventory, a setting or a lock has it."""
    computer_name: str | None = None
    """As the server itself gives it. Empty or None if it was not read."""

    @classmethod
    def of(cls, host: str, facts: HostFacts) -> Server:
        """Return a host of the inventory with the computer name in its facts."""
        exchange = facts.get("exchange")
        return cls(host, exchange["computer_name"] if exchange else facts.get("computer_name"))

    @property
    def computer(self) -> str:
        """The name for cmdlets and Active Directory: the one that was read, or else the one that ``name`` suggests."""
        return short(self.computer_name or self.name)


def same_server(one: Server | str, other: Server | str) -> bool:
    """Return whether two names mean the same server. If both computer names were read, nothing else counts."""
    first = Server(one) if isinstance(one, str) else one
    second = Server(other) if isinstance(other, str) else other
    if first.computer_name and second.computer_name:
        return first.computer == second.computer
    if first.computer_name or second.computer_name:
        return first.computer == second.computer or _same_spelling(first.name, second.name)
    return _same_spelling(first.name, second.name)


def _same_spelling(one: str, other: str) -> bool:
    """Compare two full names as a whole, because aliases such as mail.rome and mail.oslo differ only in the domain."""
    if "." in one and "." in other:
        return one.removesuffix(".").upper() == other.removesuffix(".").upper()
    return bool(one) and short(one) == short(other)
