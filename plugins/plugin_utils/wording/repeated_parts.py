# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts of messages that a shorter output leaves out. Records contain them, so their words have to stay."""

from __future__ import annotations

RECORD_HEADING = "CHANGE RECORD"
"""The beginning of a run's last lines."""
REMEDY_LABEL = "What to do:"
_NOT_REACHABLE = "The host is not reachable"
_FIRST = " The first: "


def not_reachable(cause: str) -> str:
    """Return the message for a host that is not reachable."""
    return f"{_NOT_REACHABLE}: {cause}" if cause else f"{_NOT_REACHABLE}."


def only_cause(message: str) -> str:
    """Return a message without the words of ``not_reachable``."""
    return message.removeprefix(f"{_NOT_REACHABLE}: ")


def with_first_problem(summary: str, problem: str) -> str:
    """Return a summary of several problems that quotes the first one."""
    return f"{summary}{_FIRST}{problem}"


def without_first_problem(message: str) -> str:
    """Return a message without the problem that ``with_first_problem`` has added."""
    return message.partition(_FIRST)[0]
