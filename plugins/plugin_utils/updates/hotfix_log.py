# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the installer of an old hotfix writes its log. Pure."""

import re

from ..formats.update import Update
from .kinds import kind_of
from .levels import hotfix_number
from .procedures import procedure_for

SYSTEM_ROOT = "%SystemRoot%"
_WINDOWS_FOLDER = re.compile("^%(?:SystemRoot|windir)%", re.IGNORECASE)
_PATH_FOR_SWITCH = r"{folder}\update.log"
_WORDS_THAT_NAME_A_LOG = ("/log", "{log}", "update.log")


def effective_log_path(update: Update) -> str | None:
    """Return ``log.path``, or the log that update.exe writes if its command names none [V, KB 888791].

    That is not decided in the catalogue, because a task can give another command.
    The folder of Windows is returned as ``SYSTEM_ROOT``, however the site has spelled it.
    """
    log = update["log"]
    path = log["path"] and _WINDOWS_FOLDER.sub(SYSTEM_ROOT, log["path"])
    has_update_exe = kind_of(update).shown_by == "hotfix" and not procedure_for(update).has_sms_installer
    has_phrases = bool(log["in_use"] or log["failure"])
    is_only_for_switch = log["path"] in (None, _PATH_FOR_SWITCH) or update.get("ignores_log_path")
    if not (has_update_exe and has_phrases and is_only_for_switch):
        return path
    command = (update["command"] or "").lower()
    if any(word in command for word in _WORDS_THAT_NAME_A_LOG):
        return path
    return f"{SYSTEM_ROOT}\\{hotfix_number(update)}.log"
