# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``msiexec /p FILE.msp /qn /norestart /l*v LOG`` of modern Windows.

Switches, exit codes: [V, its documentation].
"""

from __future__ import annotations

from ..exchange.installations import is_program, run
from ..shell.call import Call, program
from ..windows.systems import TODAY

NOT_FOUND, NO_PATCH, USAGE = 1635, 1636, 1639


@program("msiexec", changing=True, systems=TODAY)
def msiexec(call: Call) -> int:
    """Install a patch, and return the exit code."""
    words = [word.lower() for word in call.argv]
    if "/p" not in words or words.index("/p") + 1 >= len(words):
        return USAGE
    path = call.argv[words.index("/p") + 1]
    entry = call.disk.find(path)
    if entry is None:
        return NOT_FOUND
    is_patch = is_program(entry) and not entry.name.lower().endswith(".exe")
    return run(call.context, path, call.argv) if is_patch else NO_PATCH
