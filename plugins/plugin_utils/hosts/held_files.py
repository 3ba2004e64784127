# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change a file of the run although a virus scanner holds it for some seconds.

A scanner may open a file that has just been written, so that Windows refuses to rename or delete it [I, issues 490 and
657 of ansible.windows]. Only the refused step is repeated, because a file that is written again is scanned again.
"""

from collections.abc import Callable

from .errors import HostError
from .wait import retry

_PAUSES = (2, 4, 9)
"""Seconds before each repetition."""


def repeat_while_held[T](
    change: Callable[[], T], may_be_held: Callable[[HostError], bool], sleep: Callable[[float], None]
) -> T:
    """Make an idempotent change, and repeat it for some seconds while its error may come from a held file."""
    return retry(change, may_be_held, _PAUSES, sleep)


def rename_in_script(path: str, name: str) -> str:
    """Return the line with which a command file renames a file in the same way. It fails at once without that file.

    ping is the pause that every Windows has: it waits a second between two requests.
    """
    rename = f"ren {path} {name}"
    repetitions = (f"((if exist {path} ping -n {pause + 1} 127.0.0.1 >nul) & {rename})" for pause in _PAUSES)
    return " || ".join([rename, *repetitions])
