# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Numbers with their nouns."""


def format_count(number: int, noun: str) -> str:
    """Return a number with its noun: ``1 server``, ``3 servers``."""
    return f"{number} {inflect(noun, number)}"


def inflect(noun: str, number: int) -> str:
    """Return a noun in the singular or the plural, as the number demands. The plural must be a regular one."""
    return noun if number == 1 else f"{noun}s"
