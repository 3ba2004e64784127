# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Confirmations on the command line: ``A. Rossi: release_notes backup_system_state``."""

import re
from collections.abc import Iterable
from datetime import datetime

from ..wording.advice import PLACEHOLDER, QUESTIONS

FORM = "NAME: GATE GATE"
EXPIRING_CHECKS = frozenset({"backup_databases", "backup_system_state", "backup_controllers"})
"""The preflight checks whose confirmations expire like a backup."""
NEVER_OFFERED = frozenset({"setup_account"})
"""Checks that fail for what the run has seen. A person may confirm them, but no question or advice suggests that."""
QUESTION = QUESTIONS["stated"]
"""The question in surveys of AWX."""
CONFIRMED_AT_LAUNCH = "Confirmed at launch."
"""The ``what`` of a confirmation from the command line or a survey, which ask for no description."""
VOUCHES_FOR = {
    "backup_databases": "every database has a current full backup, and you have checked it",
    "backup_system_state": "every server has a current backup of its system state, and you have checked it",
    "backup_controllers": "every domain has a current backup of a controller's system state, and you have checked it",
    "release_notes": "you have read the release notes, and done what applies to your servers",
    "windows_level": "the release notes allow the servers' version of Windows",
    "edition": "the update applies to the servers' edition of Exchange",
    "organisation_right": "whoever runs Setup may create its organization-wide object in Active Directory",
    "setup_account": "the setup account has the permissions that Setup needs",
    "new_update": "Windows and Active Directory meet the requirements of the new cumulative update",
    "connector": "the service pack may replace the schema maps of the Active Directory Connector",
}
"""Each preflight check that can be confirmed -> what its confirmation says."""


def read(text: str, now: datetime) -> list[dict[str, str]]:
    """Return one person's confirmations in the form of ``mailops_exchange_statements``.

    Raises ValueError if the text is malformed. ``now``: when the command was given, with its time zone.
    """
    if not text.strip():
        return []
    who, _colon, gates = (part.strip() for part in text.rpartition(":"))
    names = re.findall(r"[^\s,;]+", gates)
    if not who or not names:
        raise ValueError(f"{text!r} does not say who confirms what; {FORM} is expected")
    when = now.isoformat(sep=" ", timespec="minutes")
    return [{"gate": name, "who": who, "when": when, "what": CONFIRMED_AT_LAUNCH} for name in names]


def is_placeholder(text: str) -> bool:
    """Return whether a text is still the placeholder of a message or of the manual, in any case and punctuation."""
    words = " ".join(re.findall(r"[^\W_]+", text)).upper()
    return words in ("", FORM.partition(":")[0]) or f"{words} ".startswith(f"{PLACEHOLDER} ")


def unsigned(gates: Iterable[str]) -> str:
    """Return the confirmation of these checks with the placeholder, which is refused until a person replaces it."""
    return f"{PLACEHOLDER}: {' '.join(dict.fromkeys(gates))}"


def describe_vouching(gates: Iterable[str]) -> list[str]:
    """Return for each check what a person vouches for with its confirmation."""
    return [f"With {gate} you vouch that {VOUCHES_FOR[gate]}." for gate in dict.fromkeys(gates)]


def how_to_answer_survey(gates: Iterable[str]) -> str:
    """Return how to confirm these checks in AWX."""
    lead = "To confirm what you have done,"
    return f'{lead} answer "{QUESTION}" with this when you launch the job:\n  {unsigned(gates)}'
