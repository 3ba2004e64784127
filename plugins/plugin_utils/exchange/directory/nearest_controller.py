# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The domain controller that a server of the domain would use."""

import re

from ...hosts.console.commands import command
from ...hosts.errors import Refused
from ...hosts.session import Session

NETWORK_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\Tcpip\Parameters"
"""``Domain`` is the DNS domain of the computer [V, public scripts that read the primary DNS suffix]."""


def controller_of(session: Session) -> str:
    r"""Return the full name of a domain controller, or that of the domain, which also leads to its controllers.

    This runs nltest.exe, which comes with the tools for Active Directory [V, Microsoft's page on it] that Exchange
    requires [V, its prerequisites]. The first name in its output is that of the controller, behind two backslashes. It
    is a DNS name if the domain was given by its DNS name [V, DsGetDcName]. Raises Refused.
    """
    domain = session.registry_key(NETWORK_KEY).value("Domain", "").strip()
    if not domain:
        raise Refused(
            f"{session.host} is not a domain member; it may be an Edge Transport server",
            remedy="Specify a Mailbox server or a domain controller: -e controller=dc1.contoso.example",
        )
    output = session.run(command("nltest", f"/dsgetdc:{domain}"), changes=False, timeout=60)
    match = re.search(rf"\\\\([\w-]+\.{re.escape(domain)})\b", output.stdout, re.IGNORECASE)
    return (match[1] if match else domain).lower()
