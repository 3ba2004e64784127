# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connecting a shell to a share by WMI: the password is in an encrypted message, and on no command line.

``net use`` only takes the password on its command line, which the host may log (event 4688). MSFT_SmbMapping connects
the caller's logon [V, Microsoft's documentation], which can then read the share [V, openstack/os-win]. A shell has the
logon of the connection on which it was opened [R]. Therefore both start on a new connection, and a command checks
whether the shell sees the share.
"""

from contextlib import suppress

from ...console.commands import Raw, command, quote
from ...errors import CommandFailed, ConnectionLost, Unreachable
from ..winrm_errors import fault_code, may_be_passing_fault
lazy from .session import WindowsSession

_NAMESPACE = "root/Microsoft/Windows/Smb"
_CLASS = "MSFT_SmbMapping"
_ATTEMPTS = 3


def open_share(session: WindowsSession, share: str, user: str, password: str) -> None:
    """Connect the shell of a session to a share. Raises CommandFailed, also if WMI cannot do it."""
    mapping: dict[str, str | bool] = {"RemotePath": share, "UserName": user, "Password": password, "Persistent": False}
    listing = command("dir", Raw("/b"), quote(share)) + " >nul"

    # The host may have closed the connection between the two.
    for _attempt in range(_ATTEMPTS):
        session.reconnect()
        try:
            # A lost or late response does not mean that WMI cannot do it: the file server may be slow.
            with suppress(ConnectionLost):
                session.change_by_wmi(f"opening {share}", _CLASS, "Create", mapping, namespace=_NAMESPACE, secret=True)
        except Unreachable as error:
            if fault_code(error) is None or may_be_passing_fault(error):
                raise
            # WinRM passes on the share's refusal as if it were its own.
            raise CommandFailed("Access is denied", exit_code=fault_code(error)) from None
        if session.run(listing, changes=False).exit_code == 0:
            return
    raise CommandFailed(f"a shell of {session.host} does not see the connection that WMI has made")
