# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs ``mklink /j``, which creates a junction, and ``fsutil reparsepoint query``, which shows its target.

Arguments: [V] Microsoft's reference. Their output (with fsutil's own spelling) and the message for a folder that is no
link: [V, captured on Windows 10]; the bytes that follow are left out. fsutil's exit code if there is no link: [U].
"""

from ..errors import Win32Error
from ..shell.call import Call, program
from ..windows.systems import TODAY

NOT_A_REPARSE_POINT = 4390


@program("mklink", changing=True, systems=TODAY)
def mklink(call: Call) -> int:
    """Run ``mklink /j LINK FOLDER``, a built-in command of cmd.exe since Vista. Other links are not simulated."""
    operands = [word for word in call.argv if not word.startswith("/")]
    if [word.lower() for word in call.argv if word.startswith("/")] != ["/j"] or len(operands) != 2:
        call.complain(call.text("cmd.syntax"))
        return 1
    link, target = operands
    try:
        call.host.files.make_link(link, target, call.context)
    except Win32Error as problem:
        call.complain(call.win32(183 if problem.code == 80 else problem.code))
        return 1
    call.line(call.text("mklink.done", link=link, target=target))
    return 0


@program("fsutil", file="%SystemRoot%\\system32\\fsutil.exe")
def fsutil(call: Call) -> int:
    """Run ``fsutil reparsepoint query PATH``."""
    words = [word.lower() for word in call.argv]
    if words[:2] != ["reparsepoint", "query"] or len(words) != 3:
        call.line(call.text("fsutil.usage"))
        return 1

    try:
        link = call.host.files.entry(call.argv[2], call.context, itself=True).link
        if not link:
            raise Win32Error(NOT_A_REPARSE_POINT, call.argv[2])
    except Win32Error as problem:
        call.line(call.text("fsutil.error", code=problem.code, text=call.win32(problem.code)))
        return 1

    inside = f"\\??\\{link}"
    call.line("Reparse Tag Value : 0xa0000003")
    for tag in ("Microsoft", "Name Surrogate", "Mount Point"):
        call.line(f"Tag value: {tag}")

    call.line("Substitue Name offset: 0")
    call.line(f"Substitue Name length: {2 * len(inside)}")
    call.line(f"Print Name offset:     {2 * len(inside) + 2}")
    call.line(f"Print Name Length:     {2 * len(link)}")
    call.line(f"Substitute Name:       {inside}")
    call.line(f"Print Name:            {link}")
    return 0
