# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The C# compiler of .NET Framework 4, which Windows includes. Its switches: [V, Microsoft's reference of csc.exe].

Nothing is compiled. The new file only remembers whether its source is that of a service.
"""

from ..shell.call import Call, program
from ..windows.systems import TODAY

FILE = r"%SystemRoot%\Microsoft.NET\Framework64\v4.0.30319\csc.exe"


@program("csc", changing=True, systems=TODAY, file=FILE)
def csc(call: Call) -> int:
    """Run ``csc /out:PROGRAM SOURCE``: exit 0 or 1."""
    outputs = [word[5:] for word in call.argv if word.lower().startswith("/out:")]
    sources = [call.disk.find(word) for word in call.argv if not word.startswith("/")]
    if len(outputs) != 1 or len(sources) != 1 or sources[0] is None:
        call.line("error CS2008: No inputs specified")
        return 1
    text = sources[0].content or b""
    tag = {"service": b"ServiceBase.Run(" in text, "pausable": b"CanPauseAndContinue = true" in text}
    call.host.files.write_virtual(call.disk.resolve(outputs[0]), 4096, tag=tag, context=call.context)
    return 0
