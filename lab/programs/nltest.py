# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``nltest /dsgetdc:DOMAIN``, which shows the domain controller that the computer finds.

It belongs to the tools for Active Directory, which Exchange requires [V, Microsoft's page on nltest]. It prints the
fields of DOMAIN_CONTROLLER_INFO [V]; their titles, and that they are in English everywhere, are [R].
"""

from ..shell.call import Call, program
from ..windows.systems import TODAY

NO_SUCH_DOMAIN = 1355


@program("nltest", systems=TODAY)
def nltest(call: Call) -> int:
    """Run ``nltest``: exit 0, or the Win32 error."""
    world = call.host.world
    verb, _colon, domain = " ".join(call.argv).partition(":")
    if verb.lower() != "/dsgetdc" or domain.lower() not in ("", world.domain.lower(), world.prefix.lower()):
        call.line(f"Getting DC name failed: Status = {NO_SUCH_DOMAIN} 0x{NO_SUCH_DOMAIN:x} ERROR_NO_SUCH_DOMAIN")
        return NO_SUCH_DOMAIN
    name, machine = next(iter(world.controller_hosts.items()))
    rows = {
        "DC": f"\\\\{name.upper()}.{world.domain}",
        "Address": f"\\\\{machine.address}",
        "Dom Name": world.domain,
        "Forest Name": world.domain,
    }
    for title, value in rows.items():
        call.line(f"{title:>13}: {value}")
    call.line("The command completed successfully")
    return 0
