# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``msiexec /p FILE.msp /qn /norestart /l*v LOG`` of modern Windows, also with ``/i`` and ``/x``.

Switches, exit codes: [V, its documentation].
"""

from functools import partial
from itertools import pairwise

from ..exchange.installations import is_program, run
from ..shell.call import Call, program
from ..shell.run import run_command
from ..windows import installer_service, msi
from ..windows.systems import TODAY

NOT_FOUND = 1635
NO_PATCH = 1636
USAGE = 1639


@program("msiexec", changing=True, systems=TODAY)
def msiexec(call: Call) -> int:
    """Install a patch or a package, or remove a product. Return the exit code."""
    after = {word.lower(): following for word, following in pairwise(call.argv)}
    if "/i" in after:
        return _install(call, after["/i"], after.get("/l*v"))
    if "/x" in after:
        return msi.remove(call.host, after["/x"])
    if "/p" not in after:
        return USAGE
    path = after["/p"]
    entry = call.disk.find(path)
    if entry is None:
        return NOT_FOUND
    is_patch = is_program(entry) and not entry.name.lower().endswith(".exe")
    return run(call.context, path, call.argv) if is_patch else NO_PATCH


def _install(call: Call, path: str, log: str | None) -> int:
    """Install a real package. The log is in UTF-16 with a byte-order mark [R]."""
    given = dict(word.split("=", 1) for word in call.argv if "=" in word)
    if "/norestart" in map(str.lower, call.argv):
        given["REBOOT"] = "ReallySuppress"
    entry = call.disk.find(path)
    lines = ["=== Verbose logging started ==="]
    host = call.host
    context = call.context
    code = msi.NOT_OPENED
    if entry is not None:
        client = host.spawn("msiexec.exe", context.user, context.logon, command=f'msiexec.exe /i "{path}"')
        try:
            with installer_service.transaction(host, path, client.pid):
                call.sleep(5)
                code = msi.install(host, entry.content or b"", given, lines, partial(run_command, context))
        finally:
            host.end_process(client, code)

    if log:
        text = "".join(f"{line}\r\n" for line in (*lines, f"MainEngineThread is returning {code}"))
        call.host.files.write(call.disk.resolve(log), text.encode("utf-16"), call.context)
    return code
