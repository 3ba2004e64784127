# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verdicts on the servers in words, for the patch report and the change record."""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any, Final

from ..formats.verdict import Verdict
from ..updates.verdict import MISSING, NOT_KNOWN, PATCHED, VERDICT_NAMES
from ..wording.counts import format_count

STYLES: Final = {PATCHED: "changed", MISSING: "bad", NOT_KNOWN: "warn"}
"""Verdict -> its class in the style sheet of the pages."""


def count_verdicts(verdicts: Iterable[Mapping[str, Any]]) -> str:
    """Return the verdicts in short: ``3 of 5 servers patched, 1 missing something, 1 not known``."""
    counts = Counter(server["verdict"] for server in verdicts)
    parts = [f"{counts[PATCHED]} of {format_count(counts.total(), 'server')} patched"]
    parts += [f"{counts[verdict]} {VERDICT_NAMES[verdict]}" for verdict in (MISSING, NOT_KNOWN) if counts[verdict]]
    return ", ".join(parts)


def verdict_rows(verdicts: Mapping[str, Verdict]) -> list[dict[str, Any]]:
    """Return the verdicts as rows of a page."""
    return [
        {
            "name": name,
            "words": VERDICT_NAMES[server["verdict"]],
            "style": STYLES[server["verdict"]],
            "reasons": server["reasons"],
        }
        for name, server in verdicts.items()
    ]
