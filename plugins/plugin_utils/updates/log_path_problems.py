# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a run cannot read an installer's log at the path that a catalogue file gives. Pure."""

import re
from typing import NamedTuple

from ..formats.update import Update
from ..wording.commands import NOT_IN_COMMAND_LINE
from .hotfix_log import SYSTEM_ROOT, effective_log_path

_FILE_ON_DRIVE = re.compile(r'(?:[A-Za-z]:|\{(?:folder|exchange|drive)\})[\\/][^"*?<>|\x00-\x1f]*[^"*?<>|\x00-\x1f\\/]')
_REMEDY = (
    r"Write the full path of the log in single quotes, such as 'C:\Logs\fix.log'. It may begin with %SystemRoot% or "
    "%windir%, but has no other variable."
)


class LogPathProblem(NamedTuple):
    """What is wrong with ``log.path``."""

    what: str
    remedy: str
    only_warns: bool
    """True if the update can be installed, although its log may not be found."""


def find_log_path_problem(update: Update, *, over_rpc: bool = False, by_job: bool = True) -> LogPathProblem | None:
    """Return the problem, or None. ``over_rpc``: the log is read by SMB, so only a job has it in a command line."""
    path = re.sub(f"^{SYSTEM_ROOT}", "C:", effective_log_path(update) or "")
    key = ": ".join(filter(None, [update.get("log_path_source"), f"{update['id']}.log.path"]))

    character = NOT_IN_COMMAND_LINE.search(path)
    if character and (by_job or not over_rpc):
        what = f"{key} contains {character[0]!r}, which cannot be passed to a Windows command line"
        return LogPathProblem(what, _REMEDY, only_warns=False)
    if path and not _FILE_ON_DRIVE.fullmatch(path):
        what = f"{key} is not the full path of a file on a drive of the server"
        return LogPathProblem(what, _REMEDY, only_warns=not over_rpc)
    return None
