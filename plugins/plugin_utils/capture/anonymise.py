# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Entries of a capture without names, depending on the role of each text: query, response or property name. Pure.

Names of properties, types and attributes stay, because they come from Exchange and Windows, and new ones are worth
knowing.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from .answer_entries import Entry
from .known_words import Words
from .pseudonyms import Pseudonymiser

_TYPES = ("is", "type", "reason", "count")
"""Keys whose texts are names of types."""
_QUESTIONS = ("program", "wmi", "search")
_AS_IT_IS = ("cmdlet", "namespace", "scope", "page", "attributes", "at", "asked", "fault")
_PATHS = ("file", "folder", "text", "version", "held", "drive")
"""Queries about a path (``asked``). The same words are also keys in responses, where their texts may hold names of the
site."""


def merge_entries(entries: Iterable[Entry]) -> list[Entry]:
    """Return each query to a server once, with its last response. Pages of one response are joined."""
    merged: dict[str, Entry] = {}
    last: dict[str, Entry] = {}
    for entry in entries:
        channel = next((name for name in ("wmi", "search") if name in entry), "wmi")
        if entry.pop("more", False):
            before = last.get(f"{entry['server']} {channel}")
            if before is not None and "fault" not in entry:
                name = "instances" if channel == "wmi" else "entries"
                before[name] = [*before.get(name, []), *entry[name]]
            continue
        if channel in entry:
            last[f"{entry['server']} {channel}"] = entry
        question = {name: entry[name] for name in _QUESTION if name in entry}
        merged[json.dumps(question, sort_keys=True, default=str)] = entry
    return list(merged.values())


_QUESTION = (
    "server",
    *_QUESTIONS,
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


def learn_names(disguise: Pseudonymiser, words: Words, entries: Iterable[Entry]) -> None:
    """Collect all names in the entries. Do this before the first name is replaced."""
    for entry in entries:
        disguise.name(str(entry["server"]).partition("://")[2] or str(entry["server"]))
        for name, text in _texts(entry):
            disguise.learn(text)
            if "cmdlet" in entry and name.casefold() in words.naming:
                disguise.name(text)


def _texts(thing: Any, name: str = "") -> Iterator[tuple[str, str]]:
    if isinstance(thing, str):
        yield name, thing
    elif isinstance(thing, Mapping):
        for key, inner in thing.items():
            yield from _texts(inner, name if key == "text" else str(key))
    elif isinstance(thing, list):
        for each in thing:
            yield from _texts(each, name)


def anonymise_entry(disguise: Pseudonymiser, words: Words, entry: Entry) -> Entry:
    """Return an entry in which every name is replaced."""

    def replace_names(thing: Any, name: str) -> Any:
        if isinstance(thing, str):
            return disguise.state(thing) if name.casefold() in words.states else disguise.text(thing)
        if isinstance(thing, bool) or thing is None:
            return thing
        if isinstance(thing, int | float):
            return disguise.number(thing) if isinstance(thing, int) else thing
        if isinstance(thing, Mapping):
            if thing.get("is") == "enumeration":
                return dict(thing)
            if thing.get("is") in ("datetime", "date", "time", "interval"):
                return dict(thing)
            return {
                key: it
                if key in _TYPES and isinstance(it, str | int)
                else replace_names(it, name if key == "text" else str(key))
                for key, it in thing.items()
            }
        return [replace_names(each, name) for each in thing]

    anonymous: Entry = {}
    for key, thing in entry.items():
        if key in _QUESTIONS:
            anonymous[key] = disguise.line(thing)
        elif key == "of":
            anonymous[key] = disguise.line(f'"{thing}"')[1:-1] if entry["asked"] in _PATHS else disguise.line(thing)
        elif key in _AS_IT_IS:
            anonymous[key] = thing
        else:
            anonymous[key] = replace_names(thing, key)
    return anonymous
