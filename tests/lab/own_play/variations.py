# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Other ways to write a task's arguments, each different in one thing. They follow from the module's options."""

from collections.abc import Callable, Collection, Iterator, Mapping
from copy import deepcopy
from dataclasses import dataclass
from typing import Any

OMITTED = object()
SPELLINGS = ("quoted", "other case", "full name")


@dataclass(frozen=True)
class Variation:
    path: tuple[str | int, ...]
    kind: str
    change: Callable[[Any], Any]
    """Gets the example's value, or None."""

    def __str__(self) -> str:
        return f"{'.'.join(map(str, self.path))}: {self.kind}"

    def of(self, arguments: Mapping[str, Any]) -> dict[str, Any]:
        varied = deepcopy(dict(arguments))
        parent: Any = varied
        *way, last = self.path
        for key in way:
            parent = parent[key]
        parent[last] = self.change(parent.get(last) if isinstance(parent, dict) else parent[last])
        if parent[last] is OMITTED:
            del parent[last]
        return varied

    def omission(self) -> Variation:
        return Variation(self.path, "omitted", lambda _value: OMITTED)


def variations(
    spec: Mapping[str, Any], arguments: Mapping[str, Any], servers: Collection[str], path: tuple[str | int, ...] = ()
) -> Iterator[Variation]:
    """Yield those of every option, also of one that the example omits. ``servers``: their names in lower case."""
    for name, rules in spec.items():
        yield from _of_value((*path, name), rules, arguments.get(name), servers)


def _of_value(
    path: tuple[str | int, ...], rules: Mapping[str, Any], value: Any, servers: Collection[str]
) -> Iterator[Variation]:
    yield Variation(path, "null", lambda _value: None)
    yield Variation(path, "empty text", lambda _value: "")
    if rules["type"] == "list":
        yield Variation(path, "empty list", lambda _value: [])
        if value:
            yield from _of_value((*path, 0), {**rules, "type": rules["elements"]}, value[0], servers)
    elif rules["type"] == "dict":
        yield Variation(path, "empty mapping", lambda _value: {})
        if value and "options" in rules:
            yield from variations(rules["options"], value, servers, path)
        elif value and all(key.lower() in servers and isinstance(item, str) for key, item in value.items()):
            yield Variation(path, "other case", lambda old: {key.swapcase(): old[key].swapcase() for key in old})
            yield Variation(path, "full name", lambda old: {_full_name(key): old[key] for key in old})
    elif isinstance(value, int | float):
        yield Variation(path, "quoted", str)
    # In a password, a placeholder and a path on the control node, the case counts.
    elif isinstance(value, str) and rules["type"] != "path" and not rules.get("no_log") and "{" not in value:
        yield Variation(path, "other case", str.swapcase)
        if value.lower() in servers:
            yield Variation(path, "full name", _full_name)


def _full_name(server: str) -> str:
    return f"{server.lower()}.contoso.example"
