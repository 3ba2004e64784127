# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parameters of a command that was typed: PowerShell sends its words one by one, and the server pairs them.

``Get-Queue -Server ex1`` arrives as the name ``-Server`` without a value and the value ``ex1`` without a name; programs
send both together [V: seen in 7.6].
"""

from collections.abc import Iterable
from typing import Any

Given = list[tuple[str | None, Any]]

#: Parameters that take no value [V: Microsoft's documentation of the cmdlets that have them]. All `-Skip...` are
#: switches, too.
_SWITCHES = frozenset(
    {
        *("acceptdataloss", "activationonly", "active", "confirm", "debug", "force", "localonly", "newcapacity"),
        *("remoteonly", "replicationonly", "status", "verbose", "whatif"),
    }
)


def pair_up(words: Iterable[tuple[str | None, Any]]) -> Given:
    """Return the parameters with their values. A value that was given without a name has None as its name."""
    found: Given = []
    open_name = False
    for word, value in words:
        if word is None and open_name:
            found[-1] = found[-1][0], value
            open_name = False
            continue
        name = word and word.removeprefix("-").removesuffix(":")
        alone = word is not None and word.startswith("-") and value is None
        is_switch = alone and (str(name).lower() in _SWITCHES or str(name).lower().startswith("skip"))
        open_name = alone and not is_switch
        found.append((name, True if is_switch else value))
    return found
