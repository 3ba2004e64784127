# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file in which the playbook ``confirm`` stores who has read which release notes.

It is JSON, and no file of the inventory: there it would replace the site's own ``mailops_exchange_statements``, and
Ansible would evaluate braces in its texts.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from ..files import limits
from ..gates.run import RELEASE_NOTES
from ..gates.signed_statements import Statement, read_statement
from ..hosts.errors import Refused

FILE = "mailops-exchange-confirmations.json"
_KEYS = dict.fromkeys(("update", "who", "when", "what"), str)


def make_confirmation(update: str, who: str, what: str, when: str) -> Statement:
    """Return a confirmation of one update's release notes. Raises Refused for an empty text or a placeholder."""
    entry = {"gate": RELEASE_NOTES, "update": update, "who": who, "when": when, "what": what, "stored": FILE}
    return read_statement(entry, "the confirmation")


def is_among(confirmation: Statement, stored: Sequence[Statement]) -> bool:
    """Return whether the same person has confirmed the same in the same words, at any time."""
    return any(replace(each, when=confirmation.when) == confirmation for each in stored)


def as_text(confirmations: Sequence[Statement]) -> str:
    """Return the content of the file."""
    entries = [
        {"update": each.updates[0], "who": each.who, "when": each.when, "what": each.what} for each in confirmations
    ]
    return json.dumps({RELEASE_NOTES: entries}, indent=2, ensure_ascii=False) + "\n"


def parse(text: str) -> list[Statement]:
    """Return the confirmations in the content of the file. Raises ValueError if it is damaged."""
    content = limits.parse_json(text)
    if _types_of_keys(content) != {RELEASE_NOTES: list}:
        raise ValueError(f"a list under the key {RELEASE_NOTES} is expected, and nothing else")
    return [_parse_entry(entry, number) for number, entry in enumerate(content[RELEASE_NOTES], 1)]


def _types_of_keys(content: object) -> dict[str, type]:
    return {key: type(value) for key, value in content.items()} if isinstance(content, dict) else {}


def _parse_entry(entry: Any, number: int) -> Statement:
    if _types_of_keys(entry) != _KEYS:
        raise ValueError(f"entry {number} must have the texts update, who, when and what")
    try:
        return make_confirmation(**entry)
    except Refused as error:
        raise ValueError(f"entry {number}: {error.message}") from None
