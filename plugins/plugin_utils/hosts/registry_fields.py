# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values of the registry, checked for their expected kind. All values are read here.

    windows = session.registry_key(WINDOWS_KEY)
    windows.exists                      # whether the key exists
    windows["CurrentVersion"]           # a non-empty text. Raises NotKnown, which says what could not be read and where
    windows.value("CSDVersion", "")     # for values that may be missing, and on which nothing depends

data/keys.yml lists the values that are read, with their kinds; ``typed_fields`` explains the kinds.
"""

from collections.abc import Mapping
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

from .typed_fields import MISSING, Answer, Fields, table

RegistryValues = dict[str, tuple[str, "str | int | list[str]"]]
"""Value name -> (type as reg.exe names it, data). A DWORD is a number, a REG_MULTI_SZ a list."""
_ANY = "*"
"""Stands for any part of a key, or for any value's name."""


@cache
def fields() -> dict[str, dict[str, str]]:
    """Return the table of data/keys.yml: key -> value -> kind."""
    return table(Path(__file__).with_name("data") / "keys.yml")


@cache
def _by_length() -> dict[int, list[tuple[list[str], Fields]]]:
    """Return the keys of the table as lists of parts, by their length. This speeds up thousands of look-ups."""
    by_length: dict[int, list[tuple[list[str], Fields]]] = {}
    for name, values in fields().items():
        parts = name.casefold().split("\\")
        by_length.setdefault(len(parts), []).append((parts, values))
    return by_length


@lru_cache(maxsize=4096)
def fields_of(key: str) -> Fields:
    """Return the values that are read from a key, or none if it is not in the table."""
    wanted = key.casefold().replace("hkey_local_machine", "hklm", 1).split("\\")
    for parts, fields in _by_length().get(len(wanted), []):
        if all(pattern in (_ANY, part) for pattern, part in zip(parts, wanted, strict=True)):
            return fields
    return {}


def value_names(key: str) -> list[str] | None:
    """Return the names of the values that are read from a key, or None if the table does not name them all."""
    names = list(fields_of(key))
    return names if names and _ANY not in names else None


class Key(Answer):
    """A registry key. ``exists``: whether it exists. The names of values are not case-sensitive."""

    def __init__(self, key: str, host: str, values: RegistryValues | None) -> None:
        """Create the key without checking its values. ``values``: None if the key does not exist."""
        self.exists = values is not None
        data = {name.casefold(): data for name, (unused, data) in (values or {}).items()}
        fields = fields_of(key)
        if _ANY in fields:
            named = {name: kind for name, kind in fields.items() if name != _ANY}
            fields = dict.fromkeys(values or (), fields[_ANY]) | named
        super().__init__(key, f"the registry of {host}", data, fields)

    @property
    def about(self) -> str:
        """The key, for an error message."""
        return self._source if self.exists else f"{self._source}, which does not exist,"

    def _raw_value(self, name: str) -> Any:
        return self._found.get(name.casefold(), MISSING)

    def _remedy(self, name: str) -> str:
        return f'run reg query "{self._source}" /v "{name}" on the host as the connection\'s account'


def keys_of(key: str, host: str, tree: Mapping[str, RegistryValues]) -> dict[str, Key]:
    """Return a key and all keys below it: relative key ("" for itself) -> its values."""
    return {name: Key(f"{key}\\{name}".rstrip("\\"), host, values) for name, values in tree.items()}
