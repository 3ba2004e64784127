# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file in which the playbook ``confirm`` stores who has confirmed which preflight check.

It is JSON, and no file of the inventory: there it would replace the site's own ``mailops_exchange_statements``, and
Ansible would evaluate braces in its texts.
"""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from ..files import limits
from ..gates.run import RELEASE_NOTES
from ..gates.signed_statements import Statement, read_statement
from ..hosts.errors import Refused
from ..settings.statement_text import EXPIRING_CHECKS, VOUCHES_FOR

FILE = "mailops-exchange-confirmations.json"
_BACKUPS = "backups"
_CHECKS = "checks"
_SUBJECTS = {RELEASE_NOTES: ("update",), _BACKUPS: ("check",), _CHECKS: ("check", "update")}
"""A list in the file -> the keys of its entries that say what is confirmed."""
_DEFAULT_TEXTS = {
    RELEASE_NOTES: "Read the release notes.",
    **dict.fromkeys(EXPIRING_CHECKS, "Checked that the backup has succeeded."),
}


def confirm_now(subjects: Sequence[tuple[str, str]], who: str, what: str = "") -> list[Statement]:
    """Return one person's confirmations. ``subjects``: each check with its update, or with "" for a backup."""
    now = datetime.now(UTC).astimezone().isoformat(" ", "minutes")
    return [
        make_confirmation(check=check, update=update, who=who, what=what or _default_text(check), when=now)
        for check, update in subjects
    ]


def _default_text(check: str) -> str:
    return _DEFAULT_TEXTS.get(check, f"Vouches that {VOUCHES_FOR[check]}.")


def describe(confirmation: Statement) -> str:
    """Return what a confirmation says, to its own author."""
    updates = f" ({confirmation.updates[0]})" if confirmation.updates else ""
    return f"{VOUCHES_FOR[confirmation.gate]}{updates}"


def make_confirmation(*, check: str = RELEASE_NOTES, update: str = "", who: str, what: str, when: str) -> Statement:
    """Return the confirmation of a check. Raises Refused for another check, an empty text or a placeholder.

    That of a backup expires, and every other one is for an update, so that none counts for ever.
    """
    if check in EXPIRING_CHECKS and update:
        raise Refused(f"{check} is for no update")
    if check not in EXPIRING_CHECKS and not update:
        raise Refused(f"{check} is no check of a backup, and needs an update")
    entry = {"gate": check, "update": update or None, "who": who, "when": when, "what": what, "stored": FILE}
    return read_statement(entry, "the confirmation")


def is_among(confirmation: Statement, stored: Sequence[Statement]) -> bool:
    """Return whether the same person has confirmed the same in the same words. For a backup, the time counts, too."""
    if confirmation.gate in EXPIRING_CHECKS:
        return confirmation in stored
    return any(replace(other, when=confirmation.when) == confirmation for other in stored)


def with_new(stored: Sequence[Statement], new: Sequence[Statement]) -> list[Statement]:
    """Return all confirmations. That of a backup replaces the one before it."""
    replaced = {confirmation.gate for confirmation in new} & EXPIRING_CHECKS
    return [*(confirmation for confirmation in stored if confirmation.gate not in replaced), *new]


def as_text(confirmations: Sequence[Statement]) -> str:
    """Return the content of the file."""
    content: dict[str, list[dict[str, str]]] = {RELEASE_NOTES: []}
    for confirmation in confirmations:
        signature = {"who": confirmation.who, "when": confirmation.when, "what": confirmation.what}
        if confirmation.gate == RELEASE_NOTES:
            content[RELEASE_NOTES].append({"update": confirmation.updates[0], **signature})
        elif confirmation.gate in EXPIRING_CHECKS:
            content.setdefault(_BACKUPS, []).append({"check": confirmation.gate, **signature})
        else:
            subject = {"check": confirmation.gate, "update": confirmation.updates[0]}
            content.setdefault(_CHECKS, []).append({**subject, **signature})
    return json.dumps(content, indent=2, ensure_ascii=False) + "\n"


def parse(text: str) -> list[Statement]:
    """Return the confirmations in the content of the file. Raises ValueError if it is damaged."""
    content = limits.parse_json(text)
    types = _types_of_keys(content)
    if RELEASE_NOTES not in types or not types.items() <= dict.fromkeys(_SUBJECTS, list).items():
        raise ValueError(
            f"a list under the key {RELEASE_NOTES} is expected, and at most others under {_BACKUPS} and {_CHECKS}"
        )
    return [_parse_entry(kind, entry, number) for kind in content for number, entry in enumerate(content[kind], 1)]


def _types_of_keys(content: object) -> dict[str, type]:
    return {key: type(value) for key, value in content.items()} if isinstance(content, dict) else {}


def _parse_entry(kind: str, entry: Any, number: int) -> Statement:
    if _types_of_keys(entry) != dict.fromkeys((*_SUBJECTS[kind], "who", "when", "what"), str):
        keys = ", ".join(_SUBJECTS[kind])
        raise ValueError(f"under {kind}, entry {number} must have the texts {keys}, who, when and what")
    try:
        return make_confirmation(**entry)
    except Refused as error:
        raise ValueError(f"under {kind}, entry {number}: {error.message}") from None
