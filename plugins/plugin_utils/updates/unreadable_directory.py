# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reasons for an unknown state of Active Directory: no Exchange in the forest, or numbers that an account may not read.

Neither means that something is unprepared. Each function returns the problem and its remedy.
"""

from collections.abc import Iterable

from ..formats.directory import DirectoryFacts

_ATTRIBUTE_BY_PART = {
    "schema": "rangeUpper of ms-Exch-Schema-Version-Pt in the schema",
    "organization": "objectVersion of the organization",
    "domain": "objectVersion of Microsoft Exchange System Objects in the domain",
}
READER = "the account that reads the directory"


def no_exchange_problem() -> tuple[str, str]:
    """Return the problem that the forest has no Exchange organisation, or that the account cannot see it."""
    return (
        "the directory was read, and its forest has no Exchange organization (CN=Microsoft Exchange,CN=Services in "
        "its configuration is missing or empty)",
        "Specify a domain controller in the Exchange forest (mailops_exchange_directory: uri). If you already did, "
        "the account cannot see the organization: give it read access to the Exchange configuration.",
    )


def unreadable_problem(parts: Iterable[str], user: str = READER) -> tuple[str, str]:
    """Return the problem that an account may not read how far parts of Active Directory are prepared."""
    attributes = " and ".join(_ATTRIBUTE_BY_PART[part] for part in parts)
    return (
        f"{user} may not read {attributes}",
        "Use another account to read the directory (mailops_exchange_directory: user, password), or give this one "
        "the right to read all properties there. To check manually, open ADSI Edit as an Exchange administrator.",
    )


def unknown_preparation_reason(directory: DirectoryFacts) -> tuple[str, str] | None:
    """Return why a directory does not show its state of preparation, and what to do, or None if it does.

    ``directory``: as directory_info returns it.
    """
    if directory.get("exchange") is False:
        return no_exchange_problem()
    unknown = directory["preparation"]["unknown"] if directory["preparation"] else None
    return unreadable_problem(unknown) if unknown else None
