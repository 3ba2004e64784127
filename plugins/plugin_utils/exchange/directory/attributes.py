# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The attributes of directory entries, each read by its kind, or not at all.

    server = Entry("msExchExchangeServer", attributes_of(entry), uri)
    server["serialNumber"]          # some text. Raises AttributeUnavailable if it cannot be read

exchange/data/attributes.yml lists the attributes and their kinds, which ``hosts/typed_fields`` explains.
"""

from collections.abc import Mapping
from typing import Any

from ...hosts.typed_fields import MISSING, Answer
from ..catalogue.builds import load_data
from .ldap_errors import AttributeUnavailable


def fields() -> dict[str, dict[str, str]]:
    """Return class -> attribute -> kind (data/attributes.yml)."""
    table: dict[str, dict[str, str]] = load_data("attributes.yml")
    return table


def raw_attributes(entry: Mapping[str, Any]) -> dict[str, list[bytes]]:
    """Return the attributes of an entry of the library: name in lower case -> values as bytes.

    A name may have an option. If an attribute has very many values, a server sends ranges of them, such as
    ``member;range=0-1499``.
    """
    attributes: dict[str, list[bytes]] = {}
    for name, values in (entry.get("raw_attributes") or {}).items():
        attributes.setdefault(str(name).partition(";")[0].lower(), []).extend(values or ())
    return attributes


def attributes_of(entry: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the attributes with values as text, and the distinguished name of the entry as ``dn``."""
    texts = {
        name: [value.decode("utf-8", "replace") for value in values] for name, values in raw_attributes(entry).items()
    }
    return {**texts, "dn": [str(entry.get("dn") or "")]}


class Entry(Answer):
    """An entry. Only the first value of an attribute counts, unless its kind is ``texts``."""

    error = AttributeUnavailable

    def __init__(self, class_: str, attributes: Mapping[str, list[str]], uri: str = "a domain controller") -> None:
        """Create the entry from ``attributes_of``, read from ``uri``. Values are checked when they are read."""
        super().__init__(class_, f"{class_}, {uri}", attributes, fields()[class_])

    @property
    def dn(self) -> str:
        """The distinguished name."""
        names: list[str] = self._found.get("dn") or [""]
        return names[0]

    @property
    def about(self) -> str:
        """The distinguished name for messages. The root entry has none."""
        return self.dn or "the root entry"

    def _raw_value(self, name: str) -> Any:
        values = self._found.get(name.lower())
        if not values:
            return MISSING
        return values if self._fields[name].startswith("texts") else values[0]

    def _remedy(self, name: str) -> str:
        return f"Check that the account can read {name} there. Without that permission, the attribute is not returned."
