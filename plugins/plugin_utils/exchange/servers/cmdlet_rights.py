# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rights of an account to the cmdlets that a run needs, checked without changing anything.

Exchange hides cmdlets that no management role of the account includes. Otherwise a run would notice that only when a
server is half out of service.
"""

from collections.abc import Mapping

from ...cmdlets.cmdlet_errors import NO_SUCH_CMDLET, CmdletFailed
from ...cmdlets.shell import ExchangeShell


def missing_cmdlets(shell: ExchangeShell, server: str, group: str | None) -> list[str]:
    """Return the cmdlets that the account may not use, of those for a server and for its DAG, if any."""
    trial_calls: dict[str, Mapping[str, str]] = {
        "Set-ServerComponentState": {
            "Identity": server,
            "Component": "HubTransport",
            "Requester": "Maintenance",
            "State": "Active",
        }
    }
    if group:
        trial_calls |= {
            "Set-MailboxServer": {"Identity": server},
            "Move-ActiveMailboxDatabase": {"Server": server},
        }
    return [cmdlet for cmdlet, parameters in trial_calls.items() if not _may_use(shell, cmdlet, parameters)]


def _may_use(shell: ExchangeShell, cmdlet: str, parameters: Mapping[str, str]) -> bool:
    try:
        shell.what_if(cmdlet, **parameters)
    except CmdletFailed as error:
        # Any other error proves that the cmdlet exists.
        return error.reason != NO_SUCH_CMDLET
    return True
