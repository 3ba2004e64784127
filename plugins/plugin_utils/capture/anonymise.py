# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Entries of a capture without names, depending on the role of each text: query, response or property name. Pure.

Names of properties, types and attributes stay, because they come from Exchange and Windows, and new ones are worth
knowing.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from .answer_entries import Entry
from .known_words import Words
from .pseudonyms import Pseudonymiser

_TYPE_KEYS = ("is", "type", "reason", "count")
"""Keys whose texts are names of types."""
_QUERY_TEXT_KEYS = ("program", "wmi", "search")
_UNCHANGED_KEYS = ("cmdlet", "namespace", "scope", "page", "attributes", "at", "asked", "fault")
_PATH_QUERIES = ("file", "folder", "text", "version", "held", "drive")
"""Queries about a path (``asked``). The same words are also keys in responses, where their texts may hold names of the
site."""


def merge_entries(entries: Iterable[Entry]) -> list[Entry]:
    """Return each query to a server once, with its last response. Pages of one response are joined."""
    merged: dict[str, Entry] = {}
    last: dict[str, Entry] = {}
    for entry in entries:
        channel = next((name for name in ("wmi", "search") if name in entry), "wmi")
        if entry.pop("more", False):
            first_page = last.get(f"{entry['server']} {channel}")
            if first_page is not None and "fault" not in entry:
                name = "instances" if channel == "wmi" else "entries"
                first_page[name] = [*first_page.get(name, []), *entry[name]]
            continue
        if channel in entry:
            last[f"{entry['server']} {channel}"] = entry
        query = {name: entry[name] for name in _QUERY_KEYS if name in entry}
        merged[json.dumps(query, sort_keys=True, default=str)] = entry
    return list(merged.values())


_QUERY_KEYS = (
    "server",
    *_QUERY_TEXT_KEYS,
    "cmdlet",
    "parameters",
    "namespace",
    "keys",
    "arguments",
    "base",
    "scope",
    "attributes",
    "asked",
    "of",
    "sources",
    "ids",
)


def learn_names(pseudonymiser: Pseudonymiser, words: Words, entries: Iterable[Entry]) -> None:
    """Collect all names in the entries. Do this before the first name is replaced."""
    for entry in entries:
        pseudonymiser.learn_name(str(entry["server"]).partition("://")[2] or str(entry["server"]))
        for name, text in _texts(entry):
            pseudonymiser.learn_names_in(text)
            if "cmdlet" in entry and name.casefold() in words.naming:
                pseudonymiser.learn_name(text)


def _texts(value: Any, name: str = "") -> Iterator[tuple[str, str]]:
    if isinstance(value, str):
        yield name, value
    elif isinstance(value, Mapping):
        for key, inner in value.items():
            yield from _texts(inner, name if key == "text" else str(key))
    elif isinstance(value, list):
        for item in value:
            yield from _texts(item, name)


def anonymise_entry(pseudonymiser: Pseudonymiser, words: Words, entry: Entry) -> Entry:
    """Return an entry in which every name is replaced."""

    def replace_names(value: Any, name: str) -> Any:
        if isinstance(value, str):
            return (
                pseudonymiser.replace_in_state(value)
                if name.casefold() in words.states
                else pseudonymiser.replace_in_text(value)
            )
        if isinstance(value, bool) or value is None:
            return value
        if isinstance(value, int | float):
            return pseudonymiser.number(value) if isinstance(value, int) else value
        if isinstance(value, Mapping):
            if value.get("is") in ("enumeration", "datetime", "date", "time", "interval"):
                return dict(value)
            return {key: replace_in_field(key, inner, name) for key, inner in value.items()}
        return [replace_names(item, name) for item in value]

    def replace_in_field(key: str, value: Any, name: str) -> Any:
        if key in _TYPE_KEYS and isinstance(value, str | int):
            return value
        return replace_names(value, name if key == "text" else str(key))

    anonymous: Entry = {}
    for key, value in entry.items():
        if key in _QUERY_TEXT_KEYS:
            anonymous[key] = pseudonymiser.replace_in_command(value)
        elif key == "of":
            anonymous[key] = (
                pseudonymiser.replace_in_command(f'"{value}"')[1:-1]
                if entry["asked"] in _PATH_QUERIES
                else pseudonymiser.replace_in_command(value)
            )
        elif key in _UNCHANGED_KEYS:
            anonymous[key] = value
        else:
            anonymous[key] = replace_names(value, key)
    return anonymous
