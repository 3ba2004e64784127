# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log files to which installers append: their new lines, and those that contain known phrases."""

from collections.abc import Sequence

lazy from .session import Session


def line_counts(session: Session, paths: Sequence[str]) -> list[int]:
    """Return the current number of lines of each file in one round trip, or 0 for a missing file."""
    return session.count_lines(paths)


def new_lines(session: Session, path: str, before: int, phrases: Sequence[str]) -> list[str]:
    """Return the lines after the first ``before`` that contain a phrase, in any case; [] if there is no file."""
    return since(session, path, before, phrases)[1] if phrases else []


def since(session: Session, path: str, before: int, phrases: Sequence[str]) -> tuple[bool, list[str]]:
    """Return whether the number of lines is no longer ``before``, and the new lines that contain a phrase."""
    total, matches = session.search_lines(path, phrases)
    # With fewer lines than before, the log was started over.
    first = before if total >= before else 0
    return total != before, [text for number, text in matches if number > first]
