# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Authentication: NTLM by pyspnego's acceptor, plain passwords, and WS-Management's message encryption."""

import os
import re
import struct
import threading
from collections.abc import Mapping

import spnego
from spnego.exceptions import SpnegoError

from .memory_file import MemoryFile

__all__ = ["Accounts", "SpnegoError", "decrypt", "encrypt", "encrypted_type"]

PROTOCOL = "application/HTTP-SPNEGO-session-encrypted"
KERBEROS_PROTOCOL = "application/HTTP-Kerberos-session-encrypted"
BOUNDARY = "Encrypted Boundary"
_CONTENT = re.compile(rb"--\s?Encrypted Boundary\r\n\s*Content-Type:\s*application/octet-stream\r\n", re.IGNORECASE)
_LENGTH = re.compile(rb"OriginalContent:[^\r\n]*?Length=(\d+)", re.IGNORECASE)

# pyspnego finds an acceptor's accounts by an environment variable, and several labs may run in one process.
_ENVIRONMENT = threading.Lock()
_VARIABLE = "NTLM_USER_FILE"


class Accounts:
    r"""The lab's accounts. Names are DOMAIN\user; user@dns.domain means the same account.

    For a computer that is in no domain, both domain names are the name of the computer. Its accounts can also log on by
    their user name alone.
    """

    def __init__(self, passwords: Mapping[str, str], dns_domain: str, barred: Mapping[str, int] | None = None) -> None:
        """Create the accounts.

        `barred`: accounts that cannot log on although the password is right, with the Win32 error.
        """
        self._passwords = dict(passwords)
        self._barred = dict(barred or {})
        self._dns_domain = dns_domain
        self._names: dict[str, str] = {}
        lines: list[str] = []
        for account, password in passwords.items():
            domain, user = account.split("\\", 1)
            forms = [(domain, user), (dns_domain, user), ("", f"{user}@{dns_domain}"), ("", f"{user}@{domain}")]
            forms += [("", user)] if domain == dns_domain else []
            for of, name in forms:
                lines.append(f"{of}:{name}:{password}\n")
                self._names[(f"{of}\\{name}" if of else name).lower()] = account
        self._file = MemoryFile("".join(lines))

    def close(self) -> None:
        """Delete the passwords that the acceptor reads."""
        self._file.close()

    def canonical(self, name: str | None) -> str | None:
        r"""Return the account's name as DOMAIN\user, or None if no account of that name may log on."""
        account = self._names.get((name or "").lower())
        return None if account in self._barred else account

    def known(self, name: str) -> str | None:
        r"""Return the account's name as DOMAIN\user, even if it may not log on now, or None if there is none."""
        return self._names.get(name.lower())

    def barred(self, name: str, password: str) -> int:
        """Return the Win32 error of a logon that fails although the password is right, or 0 if there is none."""
        account = self._names.get(name.lower())
        right = account is not None and self._passwords[account] == password
        return self._barred.get(account or "", 0) if right else 0

    def check(self, name: str, password: str) -> str | None:
        """Return the account's name if the password is right, else None."""
        account = self.canonical(name)
        return account if account and self._passwords[account] == password else None

    def context(self) -> spnego.ContextProxy:
        """Return a new acceptor, for SPNEGO and for bare NTLM tokens."""
        return spnego.server(protocol="negotiate", options=spnego.NegotiateOptions.use_negotiate)

    def step(self, context: spnego.ContextProxy, token: bytes) -> bytes | None:
        """Process a token of the client. Raises SpnegoError, also for a wrong password."""
        with _ENVIRONMENT:
            before = os.environ.get(_VARIABLE)
            os.environ[_VARIABLE] = self._file.path
            try:
                return context.step(token)
            except SpnegoError:
                raise
            except Exception as error:  # for an invalid token, the library's parsers raise any exception
                raise SpnegoError(1, context_msg=f"not a token: {error}") from error
            finally:
                if before is None:
                    del os.environ[_VARIABLE]
                else:
                    os.environ[_VARIABLE] = before


def encrypted_type(protocol: str = PROTOCOL) -> str:
    """Return the Content-Type of an encrypted message."""
    return f'multipart/encrypted;protocol="{protocol}";boundary="{BOUNDARY}"'


def encrypt(context: spnego.ContextProxy, message: bytes, protocol: str = PROTOCOL, blank: str = "") -> bytes:
    """Return an encrypted message ([MS-WSMV] 2.2.9.1). ``blank``: text between the dashes and the boundary."""
    wrapped = context.wrap_winrm(message)
    boundary = f"--{blank}{BOUNDARY}"
    head = (
        f"{boundary}\r\n\tContent-Type: {protocol}\r\n"
        "\tOriginalContent: type=application/soap+xml;charset=UTF-8;"
        f"Length={len(message) + wrapped.padding_length}\r\n"
        f"{boundary}\r\n\tContent-Type: application/octet-stream\r\n"
    ).encode()
    end = f"{boundary}--\r\n".encode()
    return head + struct.pack("<i", len(wrapped.header)) + wrapped.header + wrapped.data + end


def decrypt(context: spnego.ContextProxy, body: bytes) -> bytes:
    """Return the message in an encrypted body. Raises ValueError if this context cannot read it."""
    length = _LENGTH.search(body)
    start = _CONTENT.search(body)
    if not length or not start or start.end() + 4 > len(body):
        raise ValueError("no encrypted message")
    data = body[start.end() :]
    (size,) = struct.unpack("<i", data[:4])
    if not 0 < size < len(data):
        raise ValueError("no signature")
    header = data[4 : 4 + size]
    sealed = data[4 + size :]
    # NTLM does not pad, so the sealed part is as long as the message.
    sealed = sealed[: int(length.group(1))]
    try:
        return context.unwrap_winrm(header, sealed)
    except SpnegoError as error:
        raise ValueError(str(error)) from error
