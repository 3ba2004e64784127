# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Registry settings that cmd.exe applies before its first command: AutoRun and DelayedExpansion [V, ``cmd /?``].

The output of AutoRun precedes that of every command, and delayed expansion removes every ``!`` from a text. A side of a
pipe is started with /d and so without AutoRun; a command of ``for /f`` is not [V, public analyses of cmd].
"""

lazy from .interpreter import Shell
lazy from .streams import Streams

KEY = r"HKLM\SOFTWARE\Microsoft\Command Processor"


def begin(shell: Shell, streams: Streams, *, autorun: bool = True, delayed: bool | None = None) -> None:
    """Start a new instance. ``autorun``: False for /d; ``delayed``: the value of /v, or None without it."""
    registry = shell.context.host.registry
    told = registry.written(KEY, "DelayedExpansion")
    if delayed is None:
        shell.delayed = shell.delayed or (told is not None and told[1] == 1)
    else:
        shell.delayed = delayed
    line = registry.written(KEY, "AutoRun") if autorun else None
    if line is not None:
        shell.line(str(line[1]), streams)
