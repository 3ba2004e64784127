# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The confirmations that a run has missed, as its record shows them."""

from typing import NamedTuple

from ..settings.statement_text import EXPIRING_CHECKS
from .data_format import ChangeRecord

_RELEASE_NOTES = "release_notes"


class Unconfirmed(NamedTuple):
    """The preflight checks that a confirmation would pass, and the names of the updates that it has to be for."""

    checks: list[str]
    updates: list[str]


def find_unconfirmed(record: ChangeRecord) -> Unconfirmed:
    """Return what is to be confirmed. The playbook ``ready`` also knows what will be missing in the window."""
    failed = [row for row in record["gates"] if row["result"] == "failed" and not row["overridden"]]
    backups = [row["id"] for row in failed if row["id"] in EXPIRING_CHECKS]
    for_updates = [(row["id"], name) for row in record["gates"] for name in row.get("to_confirm") or ()]
    if "readiness" in record:
        backups = record["readiness"].get("backups", [])
        release_notes = [(_RELEASE_NOTES, confirmation["name"]) for confirmation in record["readiness"]["confirm"]]
        for_updates = [*release_notes, *((check, name) for check, name in for_updates if check != _RELEASE_NOTES)]

    checks = [*(check for check, _name in for_updates), *backups]
    return Unconfirmed(list(dict.fromkeys(checks)), list(dict.fromkeys(name for _check, name in for_updates)))
