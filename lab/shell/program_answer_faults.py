# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unexpected output and exit codes of programs, which the estate's faults ask for (``answer sc.exe``)."""

from .call import Call, Program
from .streams import Discard

#: The exit code of cmd.exe if the account may not run a program [R].
ACCESS_DENIED = 5


def run(program: Program, call: Call) -> int:
    """Run a program to its end.

    A fault changes its output or exit code, or refuses access; it still changes the host then.
    """
    faults = call.world.faults
    fault = next(iter(faults.odd(f"{program.name}.exe", [call.host.name])), None)
    if fault is None:
        return program.run(call)

    faults.strike(fault)
    if fault.do == "refused" and program.name == "reg":
        # The policy "Prevent access to registry editing tools" [V, issue 56 of node-winreg]
        call.complain("ERROR: Registry editing has been disabled by your administrator.")
        return 1
    if fault.do == "refused":
        call.complain(call.win32(ACCESS_DENIED))
        return ACCESS_DENIED
    if fault.do == "exit":
        program.run(call)
        return int(fault.settings["code"])

    screen = call.streams
    call.streams = call.streams.copy()
    call.streams.sinks[1] = Discard()
    call.streams.sinks[2] = Discard()
    code = program.run(call)
    call.streams = screen
    if fault.do == "other":
        lines = fault.instead(text=False)
        call.line("\n".join(map(str, lines)) if isinstance(lines, list) else str(lines))

    return code
