# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Answer requests that captures of earlier releases lack, about things that an ordinary server does not have.

Such a request is still reported as one without an answer. But it is sent together with others that the capture can
answer, and their answers would be lost if it failed.
"""

import re

from ..windows.scratch import is_of_runs

_KEYS = (
    # Settings that an administrator may have made [V, `cmd /?`; Microsoft's post on the updates of October 2026].
    r"software\microsoft\command processor",
    r"software\microsoft\rpc",
    r"software\microsoft\windows\currentversion\windowsupdate\services",
    r"software\policies\microsoft\windows\windowsupdate\au",
    # The limits of the Application log. Without them, it counts as one that has room.
    r"system\currentcontrolset\services\eventlog\application",
    # Windows Installer's mark during an installation.
    r"software\microsoft\windows\currentversion\installer\inprogress",
    # The requests for the states of all components.
    r"software\microsoft\exchangeserver\v15\servercomponentstates",
    # Keys of Exchange 2013 and later. If it is installed, every release requests them.
    r"software\microsoft\exchangeserver\v15\setup",
)
_KEY = re.compile(
    rf'(?:reg query "?|winreg read )(?:hk\w+)\\(?:{"|".join(map(re.escape, _KEYS))})"?(?: /s)?', re.IGNORECASE
)
_SERVICE = re.compile(r'sc (?:query|qc) "(?:MSExchange(?:CoCo|GWRtr|CCMC|CONF)|LME-GWISE|LME-NOTES)"', re.IGNORECASE)
"""The connectors to other mail systems, and Conferencing Server."""
_NO_SUCH_SERVICE = 1060
_INSTALLER_MARK = r"\installer\inprogressinstallinfo.ipi"
_FILE = re.compile(r'if exist "([^"]+)" \(.*\) else \(echo (\w+)\)', re.IGNORECASE | re.DOTALL)


def is_absent(call: str) -> bool:
    """Return whether a call over SMB or RPC, as the journal writes it, concerns a file of a run or such a key."""
    return is_of_runs(call) or _KEY.fullmatch(call) is not None


def answer(line: str) -> tuple[int, str] | None:
    """Return exit code and output of a command line that concerns such a thing, or None for any other."""
    if _KEY.fullmatch(line):
        return 1, ""
    if _SERVICE.fullmatch(line):
        return _NO_SUCH_SERVICE, ""
    file = _FILE.fullmatch(line)
    if file and (is_of_runs(file[1]) or file[1].lower().endswith(_INSTALLER_MARK)):
        return 0, f"{file[2]}\n"
    return None
