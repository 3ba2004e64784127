# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names of a directory's servers as hosts of an inventory. Other texts of the directory are only shown to people.

People with write access to the directory may have none to the control node, where Ansible would evaluate ``{{ ... }}``
in an inventory as a template.
"""

import re
import unicodedata
from typing import NamedTuple

from ..files import printable
from ..formats.host import DirectoryServer

# V: RFC 1035, for a label, and for a whole name without the dot at its end.
_MAX_LABEL_LENGTH = 63
_MAX_NAME_LENGTH = 253
# These have another meaning in an inventory: the control node, and Ansible's own groups.
_RESERVED_NAMES = frozenset({"localhost", "all", "ungrouped"})
_MAX_SHOWN_LENGTH = 60
"""Maximum length of a text from the directory in a remark."""
_BRACES_TO_PARENTHESES = str.maketrans("{}", "()")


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
    name = host_name(server["name"])
    address = dns_name(server["fqdn"])
    if name and address:
        return InventoryName(name, address, "")

    shown_name = printable_text(server["name"])
    if address:
        remark = f'{address} is called "{shown_name}" in Active Directory, which is not a valid host name.'
        return InventoryName(address, address, remark)

    foreign_address = server.get("elsewhere")
    shown_address = printable_text(foreign_address or server["fqdn"])
    address_fault = "is not in a domain of the forest" if foreign_address else "is not a DNS name"
    if name:
        problem = f"has no address for {name}."
        if shown_address:
            problem = f'has "{shown_address}" as the address of {name}, which {address_fault}.'
        remedy = f"It is reached as {name}: if DNS cannot resolve that, set ansible_host."
        if foreign_address:
            remedy = f"If you know that it is correct, set it as ansible_host. Until then it is reached as {name}."
        return InventoryName(name, None, f"Active Directory {problem} {remedy}")

    problem = f'its address "{shown_address}" {address_fault}' if shown_address else "it has no address there"
    what = f'a server is called "{shown_name}" in Active Directory, which is not a valid host name, and {problem}'
    return InventoryName(None, None, f"Left out: {what}. Find out what it is; if it is yours, add it by its DNS name.")


def host_name(text: object) -> str | None:
    """Return a name in small letters if a computer can have it in DNS or NetBIOS, in any language, or None.

    It may contain digits, hyphens and underscores, and dots between its parts.
    """
    name = str(text or "").lower()
    if name in _RESERVED_NAMES or len(name) > _MAX_NAME_LENGTH or not all(map(_is_label, name.split("."))):
        return None
    return name


def dns_name(text: object) -> str | None:
    """Return a valid DNS name in small letters, or None. Certificates and Kerberos use no dot at its end."""
    return host_name(str(text or "").removesuffix("."))


def _is_label(text: str) -> bool:
    return 0 < len(text) <= _MAX_LABEL_LENGTH and text[0] != "-" and all(map(_is_name_character, text))


def _is_name_character(character: str) -> bool:
    # Letters, their marks (in Indic scripts, or an umlaut in two characters) and decimal digits.
    return character in "-_" or unicodedata.category(character)[0] in "LM" or character.isdecimal()


def printable_text(text: object, longest: int = _MAX_SHOWN_LENGTH) -> str:
    """Return a text from the directory as part of a line: no control characters, and parentheses for braces."""
    shown = re.sub(r"\s+", " ", printable.line(str(text or ""))).strip().translate(_BRACES_TO_PARENTHESES)
    return shown if len(shown) <= longest else f"{shown[: longest - 3]}..."
