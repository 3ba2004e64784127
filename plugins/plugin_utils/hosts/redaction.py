# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Removal of secrets from texts that people read, in every form that a command line may contain."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache

from .console.commands import escape, secret
from .errors import Refused

HIDDEN = "********"
_PRODUCT_KEY = re.compile(r"(?<![\w-])[A-Za-z0-9]{4,5}(?:-[A-Za-z0-9]{4,5}){4}(?![\w-])")


def hide(text: str, secrets: Sequence[str]) -> str:
    """Return the text with all secrets replaced by stars, in every form that a command line may contain."""
    for form in _forms(tuple(secrets)):
        text = text.replace(form, HIDDEN)
    return text


def hide_product_keys(text: str) -> str:
    """Return a text without product keys, which Setup's log keeps for runs that do not know them.

    A name can have the same form, so only lines that speak of a key are changed.
    """
    lines = text.split("\n")
    return "\n".join(_PRODUCT_KEY.sub(HIDDEN, line) if "key" in line.casefold() else line for line in lines)


@lru_cache(maxsize=64)
def _forms(secrets: tuple[str, ...]) -> list[str]:
    """Return all forms of all secrets, the longest first, because one may be part of another."""
    return sorted({form for value in secrets if value for form in _command_line_forms(value)}, key=len, reverse=True)


def _command_line_forms(value: str) -> Iterator[str]:
    yield from (value, escape(value), escape(value.replace('"', '\\"')))
    try:
        yield str(secret(value))
    except Refused:
        # Such a secret cannot be part of a command line.
        return
