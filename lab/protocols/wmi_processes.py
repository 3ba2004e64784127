# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Win32_Process.GetOwnerSid, which returns the identifier of the account that a process runs as.

Method, its parameter and its codes: [V] Microsoft's documentation of the class.
"""

from ..windows import identities
from ..windows.environment import is_system
from ..windows.wmi import COMMON
from .wmi_tasks import RETURNS_0, Method, NoInstance
lazy from ..windows.host import Host

_VIRTUAL = "S-1-5-82-0"
"""Account of an application pool or of a service, which Windows makes up [V, Microsoft's list of identifiers]."""


def _get_owner(host: Host, unused: dict[str, str], keys: dict[str, str]) -> str:
    process = next((each for each in host.processes if str(each.pid) == keys["Handle"]), None)
    if process is None:
        raise NoInstance(keys["Handle"])
    known = process.user.lower() in host.world.accounts
    sid = identities.account_sid(host.world, process.user) if known else _VIRTUAL
    return f"<p:Sid>{identities.SYSTEM if is_system(process.user) else sid}</p:Sid>{RETURNS_0}"


METHODS = {(COMMON, "win32_process", "GetOwnerSid"): Method(_get_owner, changes=False, about="Handle")}
