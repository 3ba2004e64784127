# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The text of a capture file. Pure.

docs/development/captures.md describes the format. It only grows: readers ignore keys that they do not know.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import yaml

from .anonymise import anonymise_entry, learn_names, merge_entries
from .answer_entries import Entry
from .known_words import words
from .pseudonyms import Pseudonymiser

VERSION = 1
FIRST_LINE = "# What servers answered to mailops.exchange, for `python -m lab replay`"
"""First line of every capture, by which captures are recognised."""
_HEADER = f"""{FIRST_LINE}
#
# Names, domains, addresses and identifiers are replaced, each always by the same one. Other words are removed, unless
# they are words of Windows or Exchange. Read the file before you share it. You can change or remove anything: the
# replay only lacks that part.
---
"""


@dataclass
class Captured:
    """Text of a capture file, with figures about its content."""

    text: str
    servers: int
    questions: int
    replaced: int


def write(
    entries: Iterable[Entry],
    *,
    hosts: Mapping[str, Sequence[str]],
    names: Iterable[str] = (),
    secrets: Iterable[str] = (),
    about: Mapping[str, Any] | None = None,
    controllers: Iterable[str] = (),
    accounts: Mapping[str, str] | None = None,
) -> Captured:
    """Return the capture file for these entries.

    ``hosts``: each host of the inventory with its other names and addresses; ``names``: other texts known to be names;
    ``about``: keys that are written above the entries unchanged; ``controllers``: hosts that are domain controllers;
    ``accounts``: names of accounts by their purpose.
    """
    controllers = frozenset(controllers)
    known_words = words()
    secrets = sorted(filter(None, set(secrets)))
    pseudonymiser = Pseudonymiser(known_words, servers=hosts, secrets=secrets)
    for name in [*names, *(other for others in hosts.values() for other in others)]:
        pseudonymiser.learn_names_in(name)
        pseudonymiser.learn_name(name)
    order = {host: position for position, host in enumerate(hosts)}
    entries = sorted(merge_entries(entries), key=lambda entry: order.get(entry["server"], len(order)))
    learn_names(pseudonymiser, known_words, entries)
    written = [_with_output_lines(anonymise_entry(pseudonymiser, known_words, entry)) for entry in entries]
    pseudonyms = {host: pseudonymiser.replace_in_text(host) for host in hosts}
    queried_hosts = {entry["server"] for entry in entries} & hosts.keys()
    head = {
        "capture": VERSION,
        **(about or {}),
        "accounts": {purpose: pseudonymiser.replace_in_text(name) for purpose, name in (accounts or {}).items()},
        "servers": {pseudonyms[host]: {"controller": host in controllers} for host in hosts if host in queried_hosts},
    }
    lines = [_HEADER, _yaml(head), "answers:\n", *(_yaml([entry]) for entry in written)]
    return Captured("".join(lines), len(queried_hosts), len(written), pseudonymiser.replacement_count)


def _with_output_lines(entry: Entry) -> Entry:
    """Split the output of a program into a list of lines, because every blank in them counts."""
    rows = {name: entry[name].split("\n") for name in ("output", "errors") if isinstance(entry.get(name), str)}
    return {**entry, **rows}


def _yaml(content: Any) -> str:
    dumper: Any = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
    return str(yaml.dump(content, Dumper=dumper, sort_keys=False, allow_unicode=True, width=100000))
