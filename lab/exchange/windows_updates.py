# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates of a modern Windows (.msu), which wusa.exe installs and the next start completes.

Exit codes, and that wusa.exe refuses to work in a remote session: [V, KB 949545, KB 2773898]. A superseded update is
"not applicable" [V, dsccommunity/xWindowsUpdate#29].
"""

from typing import Any

from ..faults import BUSY
from ..world import Context
from .dialogs import dialog
from .installer import DIED
from .servers import for_windows_of

ACCESS_DENIED = 5
RESTART = 3010
ALREADY_THERE = 0x240006
NOT_APPLICABLE = 0x80240017
SERVICE_DISABLED = 0x80070422


def install(context: Context, package: dict[str, Any]) -> int:
    """Install a package without a window, and return the exit code of wusa.exe."""
    host = context.host
    world = context.world
    account = context.account
    if context.logon == "network" or (account is not None and not host.is_administrator(account.name)):
        return ACCESS_DENIED
    if host.services["wuauserv"].start_type == "disabled":
        return SERVICE_DISABLED
    if not for_windows_of(host, package) or package["hotfix"] in world.estate["hosts"][host.name]["superseded"]:
        return NOT_APPLICABLE
    if package["hotfix"] in (*host.hotfixes, *host.more.hotfixes_after_restart):
        return ALREADY_THERE

    if world.faults.other_installation(host.name):
        return BUSY
    process = host.spawn("wusa.exe", context.user, context.logon)
    process.is_installer = True
    host.installing.append(package["key"])
    world.emit("installer_started", host=host, package=package, logon=context.logon)
    code: int | None = None

    try:
        fault = world.faults.take("install", host=host.name)
        if world.clock.wait_until(lambda: process.ended, float(host.setup["minutes"]) * 60):
            return 1
        if fault and fault.do == "crash":
            host.crash()
            world.clock.sleep(0)
            return 1
        if fault and fault.do == "hang":
            return dialog(context, process)
        if fault and fault.do == "die":
            code = DIED
            return code

        code = int(fault.settings["code"]) if fault and fault.do == "exit" else int(host.setup["exit_code"] or RESTART)
        if code == RESTART:
            host.more.hotfixes_after_restart.append(package["hotfix"])
            host.pending_restart = True
        return code
    finally:
        host.installing.remove(package["key"])
        world.emit(
            "installer_ended", host=host, package=package, exit_code=code, success=code in (0, RESTART), in_use=False
        )
        host.end_process(process, 1 if code is None else code)
        world.changed()
