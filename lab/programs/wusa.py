# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``wusa FILE.msu /quiet /norestart`` of modern Windows.

Without /quiet it opens a window that asks for confirmation [V].
"""

from ..exchange.dialogs import dialog
from ..exchange.windows_updates import NOT_APPLICABLE, install
from ..shell.call import Call, program
from ..windows.systems import TODAY


@program("wusa", changing=True, systems=TODAY)
def wusa(call: Call) -> int:
    """Install an update, and return the exit code: an HRESULT or a Win32 error."""
    files = [word for word in call.argv if not word.startswith("/")]
    entry = call.disk.find(files[0]) if len(files) == 1 else None
    if entry is None:
        return 2
    if "/quiet" not in [word.lower() for word in call.argv]:
        return dialog(call.context, call.host.spawn("wusa.exe", call.context.user, call.context.logon))
    key = entry.tag.get("package")
    return install(call.context, call.world.packages.package(key)) if key else NOT_APPLICABLE
