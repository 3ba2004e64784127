# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Removes secrets from files. This is the second line of defence, after the actions, which know and remove them."""

import re
from collections.abc import Callable, Mapping
from typing import Any

HIDDEN = "********"
_SECRET_NAME = re.compile(
    r"passw|passwd|passphrase|secret|token|credential|(?:private|product)_?key|(?<![a-z])(?:pwd|pass)(?![a-z])",
    re.IGNORECASE,
)
# A value as people and command lines write it. Each character with a meaning in cmd.exe has a ^ before it, including
# the quotation marks around the value. Quotation marks inside follow a backslash (``hosts/console/commands.py``).
# ``*+`` does not try other readings of the same text, because their number would double with each ``^\a``. Any local
# account of a server can write such a text into an event log.
_VALUE = r"""(?:\^"(?:\^?\\\^?.|\^[^"]|[^"^\\])*+\^"|"(?:\\.|[^"\\])*"|'[^']*'|[^\s"']+)"""
# A secret in a command line (schtasks /rp, net use, Setup) or in words ("password: x", "pwd=x").
_PASSWORD_IN_TEXT = re.compile(
    rf"""
    ( /rp[ :]+
    | /ProductKey:
    | \b(?:password|passwd|passphrase|pwd|pass|secret)\b["']?\s*[:=]\s*
    | \bnet1?(?:\.exe)?\s+use\s+(?:(?:[a-z]:|\*)\s+)?(?:"\\\\[^"]*"|\\\\\S+)\s+(?!/)
    ) {_VALUE}""",
    re.IGNORECASE | re.VERBOSE,
)
_SECRET_FIELD = re.compile(r"(?:[a-z_]+_)?(?:password|passwd|passphrase|pwd)|[a-z_]+_(?:pass|secret|token)")
_PASSWORD_IN_REPORT = re.compile(rf"(?!(?:pass|secret):[ ]){_PASSWORD_IN_TEXT.pattern}", _PASSWORD_IN_TEXT.flags)
"""Before a colon and a blank, these words may end the name of a server or a database: ``ex-pass: net start``."""


def names_secret(text: str) -> bool:
    """Return whether a text names a secret, such as ``setup_password``."""
    return bool(_SECRET_NAME.search(text))


def scrub(value: Any) -> Any:
    """Return a part of a report as plain JSON types, without passwords. Names of servers and databases stay."""
    return _scrub(value, _SECRET_FIELD.fullmatch, _PASSWORD_IN_REPORT)


def scrub_strictly(value: Any) -> Any:
    """Return command lines or a task's result as plain JSON types, without anything that looks like a secret.

    Digests are made from this, so another result would void approvals.
    """
    return _scrub(value, names_secret, _PASSWORD_IN_TEXT)


def _scrub(value: Any, is_secret_key: Callable[[str], object], password: re.Pattern[str]) -> Any:
    if isinstance(value, str):
        # str.__str__ makes a plain text of a subclass of str, such as Ansible's tagged ones.
        return password.sub(lambda match: match.group(1) + HIDDEN, str.__str__(value))
    if isinstance(value, bool) or value is None:
        return value
    if isinstance(value, int):
        return int(value)
    if isinstance(value, float):
        return float(value)
    if isinstance(value, Mapping):
        return {
            str.__str__(str(key)): HIDDEN
            if is_secret_key(str(key)) and isinstance(item, str)
            else _scrub(item, is_secret_key, password)
            for key, item in value.items()
        }
    if isinstance(value, list | tuple | set | frozenset):
        return [_scrub(item, is_secret_key, password) for item in value]
    return str(value)
