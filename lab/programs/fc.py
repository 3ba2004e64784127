# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``fc``, which compares two files [R, as batch files use it]."""

from ..errors import Win32Error
from ..shell.call import Call, program

SAME = 0
DIFFERENT = 1
MISSING = 2


@program("fc")
def fc(call: Call) -> int:
    """Run ``fc /b FILE FILE``: exit 0 if they are equal, 1 if they differ, 2 if one is missing."""
    names = [word for word in call.argv if not word.startswith("/")]
    if len(names) != 2:
        call.complain(call.text("fc.usage"))
        return MISSING
    try:
        first, second = (call.disk.entry(name) for name in names)
    except Win32Error as error:
        call.complain(f"FC: {call.win32(error.code)}")
        return MISSING
    same = first.sha256 == second.sha256
    call.line(call.text("fc.same" if same else "fc.different"))
    return SAME if same else DIFFERENT
