# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verdict on a server, as the patch report and the change record have it."""

from typing import TypedDict


class Reason(TypedDict):
    """A reason why a server does not count as patched."""

    code: str
    """A key of ``updates.verdict.REASONS``."""
    text: str


class Verdict(TypedDict):
    """The answer to whether a server has the specified updates."""

    verdict: str
    """patched, missing or not_known."""
    fails: bool
    """Whether ``verify`` fails for the server."""
    reasons: list[Reason]
