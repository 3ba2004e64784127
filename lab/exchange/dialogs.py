# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows of programs that wait for an answer, often in a session without a user."""

lazy from ..windows.processes import Process
lazy from ..world import Context

#: Seconds for which a foreground call waits for a dialog that no user sees.
SHELL_PATIENCE = 7200.0


def dialog(context: Context, process: Process) -> int:
    """Wait until a window is closed, which never happens if no user sees it."""
    if context.world.clock.in_background:
        context.world.clock.sleep_for_ever(lambda: process.ended)
    else:
        context.world.clock.wait_until(lambda: process.ended, SHELL_PATIENCE)
    return 1
