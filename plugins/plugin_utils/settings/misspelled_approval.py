# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An approval of a plan under a wrong name. Ansible would ignore it, and the run would carry out any plan."""

import re
from difflib import SequenceMatcher
from typing import Any

from .check import APPROVAL_VARIABLE, setting_of

_APPROVAL_NAMES = (APPROVAL_VARIABLE, "planapproved", "approveddigest", "approvedplandigest", "plandigest")
_TYPO_SIMILARITY = 0.93
"""Between the likeness of approved_plans and that of approved_plan_id, which may be a custom variable."""
_DIGEST = re.compile(r"(?:plan)?[0-9a-f]{64}")
_APPROVAL_WORDS = re.compile("plan|digest|app?rov")


def approves_by_mistake(name: str, value: Any) -> bool:
    """Return whether an extra variable is meant to approve a plan, but has no name of a setting.

    Names with the prefix of the collection are reported with the other settings. Custom variables may also be about
    plans or approvals. Therefore only a misspelt name, or the digest of a plan as the value, counts.
    """
    if setting_of(name) is not None or value in (None, ""):
        return False
    bare_name = re.sub(r"[\W_]+", "", name).casefold()
    for approval_name in _APPROVAL_NAMES:
        if SequenceMatcher(None, bare_name, approval_name.replace("_", "")).ratio() >= _TYPO_SIMILARITY:
            return True
    value_without_blanks = "".join(str(value).split()).casefold()
    return bool(_APPROVAL_WORDS.search(bare_name) and _DIGEST.fullmatch(value_without_blanks))
