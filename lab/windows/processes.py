# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The processes of a host."""

from collections.abc import Callable
from dataclasses import dataclass

from .clock import Background, Handle


@dataclass(eq=False)
class Process:
    """A process. `exit_code` is None while it runs."""

    pid: int
    image: str
    user: str
    logon: str
    started: float
    memory: int = 0
    exit_code: int | None = None
    on_end: Callable[[int], object] | None = None
    background: Background | None = None
    handle: Handle | None = None
    # The shell of a client's call, whose start and end do not count as changes of the world.
    of_call: bool = False
    # Session of Terminal Services; services and the console are in session 0 on these systems.
    session: int = 0
    # Command line, or empty if no client reads it.
    command: str = ""
    # Full path of the program, or empty for one in the folder of Windows' own programs.
    path: str = ""
    # It installs an update.
    is_installer: bool = False

    @property
    def ended(self) -> bool:
        """True if the process has ended."""
        return self.exit_code is not None
