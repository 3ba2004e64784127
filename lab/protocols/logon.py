# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server's side of a logon by NTLM or Kerberos, as the client chooses.

NTLM is the lab's own, and Kerberos that of the system: a mistake in the library by which a client logs on shows here.
"""

from .ntlm import SpnegoError
from .ntlmssp import Acceptor
from .smb_status import NtError, Status
lazy from ..windows.host import Host
lazy from .ntlm import Accounts

#: The number of Kerberos (RFC 4121), in every first token of a logon by it.
_KERBEROS = bytes.fromhex("06092a864886f712010202")


class Logon:
    """One logon. `account` is set when it is complete."""

    def __init__(self, accounts: Accounts, host: Host) -> None:
        self.account: str | None = None
        self._accounts = accounts
        self._ntlm = Acceptor(accounts, host)
        self._kerberos = accounts.context()

    def step(self, token: bytes) -> bytes:
        """Process a token, and return the response. Raises NtError."""
        if _KERBEROS not in token:
            answer = self._ntlm.step(token)
            self.account = self._ntlm.account or None
            return answer
        try:
            answer = self._accounts.step(self._kerberos, token) or b""
        except SpnegoError as error:
            raise NtError(Status.LOGON_FAILURE) from error
        self.account = self._accounts.canonical(self._kerberos.client_principal)
        if self.account is None:
            raise NtError(Status.LOGON_FAILURE)
        return answer

    @property
    def session_key(self) -> bytes:
        """Key of a complete logon, which only client and server know."""
        return self._kerberos.session_key if self._kerberos.complete else self._ntlm.session_key
