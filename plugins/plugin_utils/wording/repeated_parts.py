# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts of messages that a shorter output leaves out. Records contain them, so their words have to stay."""

from __future__ import annotations

import re
from pathlib import Path

RECORD_HEADING = "CHANGE RECORD"
"""The beginning of a run's last lines."""
REMEDY_LABEL = "What to do:"
LIBRARY = "Library "
"""The beginning of the doctor's title for a library."""
AVAILABILITY_GROUP = "availability group"
_MUST_BE = "It must be "
_NOT_REACHABLE = "The host is not reachable"
_FIRST = " The first: "
_FIX_THE_CAUSE = re.compile(r"Fix the cause\. ?|, and fix the cause(?=\.|$)")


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


def must_be(expected: str) -> str:
    """Return the remedy for an invalid value."""
    return f"{_MUST_BE}{expected}."


def with_remedy(problem: str, remedy: str) -> str:
    """Return a problem and its remedy, which are one sentence if that is from ``must_be``."""
    if remedy.startswith(_MUST_BE):
        return f"{problem}; {remedy[0].lower()}{remedy[1:]}"
    return f"{problem}. {remedy}"


def says_to_fix_the_cause(remedy: str) -> bool:
    """Return whether a remedy has that advice, in any sentence."""
    return "fix the cause" in remedy.casefold()


def without_fix_the_cause(remedy: str) -> str:
    """Return a remedy without that advice, where the rest can stand alone."""
    return _FIX_THE_CAUSE.sub("", remedy).strip()


def with_check(check: str, observed: str) -> str:
    """Return the problem of a preflight check."""
    return f"{check}: {observed}"


def without_check(check: str, problem: str) -> str:
    """Return a problem without the name that ``with_check`` has added."""
    return problem.removeprefix(with_check(check, ""))


def with_endpoint(host: str, url: str, refusal: str) -> str:
    """Return a refusal that names the listener of WinRM."""
    return f"WinRM on {host} ({url}) {refusal}"


def without_endpoint(message: str) -> str:
    """Return a message without the words of ``with_endpoint``. Only these differ if servers refuse one account."""
    return re.sub(r"^WinRM on \S+ \(https?://\S+\) ", "", message)


def with_line(path: str | Path, line: int | None) -> str:
    """Return a place in a file."""
    return f"{path}, line {line}" if line else str(path)


def file_of(place: str) -> str:
    """Return the path that ``with_line`` has got, or an empty text for another place."""
    return place.rpartition(", line ")[0]
