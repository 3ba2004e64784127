# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tools that a client needs to run a line on a host: a service or a task, and files in an agreed folder.

Without a remote shell, even a line that only reads has to be written to a file and run by a service. A scheduled task
has to try what only a batch logon shows. These are the client's tools and no change of the host: the journal's
`changes` covers only what the line itself does. Therefore a `Job` watches the program of a service and all programs
that this has started separately. When all have ended, the journal gets a line of its own with the commands that were
run.
"""

import re

lazy from .host import Host

#: The folder for lines to run, and its parent in the Windows folder. Earlier clients had both next to that.
_FOLDERS = re.compile(r"[a-z]:(\\[^\\]+)?\\mailops(\\run(\\.*)?)?")
#: Prefix of the services and tasks that run these lines.
SERVICES = "mailops-m"
#: Prefix of the tasks in which a client runs cmdlets.
_CMDLETS = "mailops-cmdlets-"
CHANNEL = "rpc"
_LONGEST = 2000


def is_scratch(path: str) -> bool:
    """Return whether a full path is one of the agreed folders, or below the inner one."""
    return _FOLDERS.fullmatch(path.lower().rstrip("\\")) is not None


def is_of_runs(path: str) -> bool:
    """Return whether a path leads into a folder that belongs to the runs."""
    return "\\mailops\\" in path.lower()


def is_tool(name: str) -> bool:
    """Return whether a service or a scheduled task exists only to run a client's lines or cmdlets."""
    return name.lower().startswith((SERVICES, _CMDLETS))


class Job:
    """The program of a service and all that it has started; `changing`: True if one of them changes the host."""

    def __init__(self, host: Host, line: str) -> None:
        self.changing = False
        self._host = host
        self._line = line
        self._running = 0
        self._commands: list[str] = []
        self._code: int | None = None

    def began(self) -> None:
        """Count one more running program."""
        self._running += 1

    def ran(self, text: str) -> None:
        """Record a command that was run."""
        self._commands.append(text.strip())

    def ended(self, code: int | None) -> None:
        """Count a program that has ended (None: it was interrupted), and write the journal's line after the last."""
        self._running -= 1
        self._code = code if code is not None else self._code
        if self._running > 0:
            return
        text = " & ".join(self._commands) or self._line
        short = text if len(text) <= _LONGEST else text[: _LONGEST - 4] + " ..."
        self._host.world.tell_job(self._host.name, CHANNEL, short, self._code, self.changing)
