# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names of a directory's servers as hosts of an inventory. Other texts of the directory are only shown to people.

People with write access to the directory may have none to the control node, where Ansible would evaluate ``{{ ... }}``
in an inventory as a template.
"""

from __future__ import annotations

import re
import unicodedata
from typing import NamedTuple

from ..files import printable
from ..formats.host import DirectoryServer

# V: RFC 1035, for a label, and for a whole name without the dot at its end.
_LONGEST_LABEL, _LONGEST = 63, 253
# These have another meaning in an inventory: the control node, and Ansible's own groups.
_TAKEN = frozenset({"localhost", "all", "ungrouped"})
_SHOWN = 60
"""Maximum length of a text from the directory in a remark."""
_BRACES = str.maketrans("{}", "()")


class InventoryName(NamedTuple):
    """The name of a server in an inventory."""

    name: str | None
    """The name of the host, or None if it cannot be in an inventory."""
    address: str | None
    """Its name in DNS, or None if unknown."""
    remark: str
    """What an operator has to know about it, in whole sentences. Usually empty."""


def inventory_name(server: DirectoryServer) -> InventoryName:
    """Return the name of a server in an inventory. It is the computer name if possible."""
    name, address = host_name(server["name"]), dns_name(server["fqdn"])
    elsewhere = server.get("elsewhere")
    shown, told = for_person(server["name"]), for_person(elsewhere or server["fqdn"])
    no_address = "is not in a domain of the forest" if elsewhere else "is not a DNS name"
    if name and address:
        return InventoryName(name, address, "")
    if address:
        why = f'{address} is called "{shown}" in Active Directory, which is not a valid host name.'
        return InventoryName(address, address, why)
    if name:
        why = f'has "{told}" as the address of {name}, which {no_address}.' if told else f"has no address for {name}."
        how = f"It is reached as {name}: if DNS cannot resolve that, set ansible_host."
        if elsewhere:
            how = f"If you know that it is correct, set it as ansible_host. Until then it is reached as {name}."
        return InventoryName(name, None, f"Active Directory {why} {how}")
    why = f'its address "{told}" {no_address}' if told else "it has no address there"
    what = f'a server is called "{shown}" in Active Directory, which is not a valid host name, and {why}'
    return InventoryName(None, None, f"Left out: {what}. Find out what it is; if it is yours, add it by its DNS name.")


def host_name(told: object) -> str | None:
    """Return a name in small letters if a computer can have it in DNS or NetBIOS, in any language, or None.

    It may contain digits, hyphens and underscores, and dots between its parts.
    """
    name = str(told or "").lower()
    if name in _TAKEN or len(name) > _LONGEST or not all(map(_is_label, name.split("."))):
        return None
    return name


def dns_name(told: object) -> str | None:
    """Return the same for a DNS name. A dot at its end is removed, because certificates and Kerberos do not use it."""
    return host_name(str(told or "").removesuffix("."))


def _is_label(text: str) -> bool:
    return 0 < len(text) <= _LONGEST_LABEL and text[0] != "-" and all(map(_may_be_in_a_name, text))


def _may_be_in_a_name(character: str) -> bool:
    # Letters, their marks (in Indic scripts, or an umlaut in two characters) and decimal digits.
    return character in "-_" or unicodedata.category(character)[0] in "LM" or character.isdecimal()


def for_person(text: object, longest: int = _SHOWN) -> str:
    """Return a text from the directory as part of a line: no control characters, and parentheses for braces."""
    shown = re.sub(r"\s+", " ", printable.line(str(text or ""))).strip().translate(_BRACES)
    return shown if len(shown) <= longest else f"{shown[: longest - 3]}..."
