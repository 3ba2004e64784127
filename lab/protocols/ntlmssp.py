# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server's side of NTLM for SMB and remote procedure calls ([MS-NLMP]), bare or in SPNEGO ([MS-SPNG]).

WinRM uses the acceptor of a library (`ntlm.py`). That one recalculates what a client should have sent, and therefore
refuses Samba's clients. Windows checks what the client has sent, and so does this acceptor.
"""

import hashlib
import hmac
import secrets
import struct
from dataclasses import dataclass
from typing import Any

from Cryptodome.Cipher import ARC4, DES
from Cryptodome.Hash import MD4

from . import spnego_tokens
from .smb_status import NtError, Status
lazy from ..windows.host import Host
lazy from .ntlm import Accounts

_SIGNATURE = b"NTLMSSP\0"
UNICODE = 0x1
EXTENDED = 0x00080000
KEY_EXCHANGE = 0x40000000
SEAL = 0x20
STRONG = 0x20000000
MEDIUM = 0x80000000
TARGET_DOMAIN = 0x00010000
TARGET_INFO = 0x00800000
VERSION = 0x02000000
#: Unicode, request target, sign, seal, NTLM, always sign, extended session security, 128 bits, key exchange, 56 bits.
_OFFERED = 0xE0088237
_WITH_MIC = 0x2
_AV_FLAGS = 6
_AV_END = 0
_REFUSALS = {1330: Status.PASSWORD_EXPIRED, 1909: Status.ACCOUNT_LOCKED_OUT}
#: Seconds by which the time in an NTLMv2 response may differ from the server's [V, MS-NLMP 3.1.1.1, and its note 39].
_LIFETIMES = {"nt4": 1800, "2000": 1800, "server2003": 36 * 3600}
_VERSIONS = {"server2003": struct.pack("<BBH", 5, 2, 3790) + b"\0\0\0\x0f"}


@dataclass
class Proof:
    """The result of a right response to the challenge: the session key, and the key for signatures of SMB."""

    session_key: bytes
    mac_key: bytes


def check_answer(
    password: str,
    user: str,
    domain: str,
    challenge: bytes,
    answer: bytes,
    other: bytes = b"",
    *,
    extended: bool = False,
) -> Proof | None:
    """Return the keys if an NTLM or NTLMv2 response ([MS-NLMP] 3.3) is right for a password, else None.

    `other`: the response in LAN Manager's field, which has the client's challenge if session security is `extended`.
    """
    nt_hash = MD4.new(password.encode("utf-16-le")).digest()
    if len(answer) == 24:
        session_key = MD4.new(nt_hash).digest()
        if extended:
            session_key = hmac.digest(session_key, challenge + other[:8], "md5")
            challenge = hashlib.md5(challenge + other[:8], usedforsecurity=False).digest()[:8]
        padded = nt_hash + bytes(5)
        keys = [des_key(padded[place : place + 7]) for place in (0, 7, 14)]
        right = b"".join(DES.new(key, DES.MODE_ECB).encrypt(challenge) for key in keys)
    elif len(answer) > 24:
        secret = hmac.digest(nt_hash, (user.upper() + domain).encode("utf-16-le"), "md5")
        right = hmac.digest(secret, challenge + answer[16:], "md5")
        session_key = hmac.digest(secret, right, "md5")
    else:
        return None
    if not hmac.compare_digest(right, answer[: len(right)]):
        return None
    return Proof(session_key, session_key + answer)


def des_key(key: bytes) -> bytes:
    """Return a DES key of 8 bytes for 7 bytes of key. Its parity bits are 0, because DES ignores them."""
    number = int.from_bytes(key, "big")
    return bytes((number >> (49 - 7 * index) & 0x7F) << 1 for index in range(8))


def account_of(accounts: Accounts, host: Host, domain: str, user: str) -> str | None:
    """Return the account that a client names, even if it is barred, or None if there is none.

    An unknown domain is ignored, because Samba's clients send WORKGROUP [R]. ``user@domain`` comes without a separate
    domain.
    """
    if not domain and ("@" in user or accounts.known(user)):
        return accounts.known(user)
    return accounts.known(f"{domain}\\{user}" if domain else f"{host.world.prefix}\\{user}") or accounts.known(
        f"{host.world.prefix}\\{user}"
    )


def is_clock_too_wrong(host: Host) -> bool:
    """Return whether a host refuses NTLMv2 from a client that has the estate's time."""
    return host.os in _LIFETIMES and abs(host.clock_skew) > _LIFETIMES[host.os]


def check_time(host: Host, answer: bytes) -> None:
    """Raise NtError if a response is of NTLMv2, and the clocks are too far apart. No source names the status [I]."""
    if len(answer) > 24 and is_clock_too_wrong(host):
        raise NtError(Status.LOGON_FAILURE)


def check_barred(accounts: Accounts, account: str, password: str) -> None:
    """Raise NtError if an account cannot log on although its password is right."""
    barred = accounts.barred(account, password)
    if barred:
        raise NtError(_REFUSALS.get(barred, Status.LOGON_FAILURE))


class Acceptor:
    """One logon. `account` and `session_key` are set when it is `complete`."""

    def __init__(self, accounts: Accounts, host: Host) -> None:
        self.complete = False
        self.account = ""
        self.session_key = b""
        self._accounts = accounts
        self._host = host
        self._challenge = secrets.token_bytes(8)
        self._flags = 0
        self._wrapped = False
        self._told: list[bytes] = []
        self._streams: dict[str, tuple[bytes, Any]] = {}
        self._counts = {"Client": 0, "Server": 0}

    def hint(self) -> bytes:
        """Return the token that the server offers before the client has sent any."""
        return spnego_tokens.offer()

    def step(self, token: bytes) -> bytes:
        """Process a token, and return the response. Raises NtError if the logon fails."""
        try:
            return self._step(token)
        except NtError:
            raise
        except (ValueError, struct.error) as error:  # invalid token
            raise NtError(Status.LOGON_FAILURE) from error

    def _step(self, token: bytes) -> bytes:
        inner = token
        if spnego_tokens.is_wrapped(token):
            opened = spnego_tokens.unwrap(token)
            inner = opened.inner
            if opened.mechanisms:
                self._wrapped = True
                if spnego_tokens.NTLM not in opened.mechanisms:
                    raise NtError(Status.LOGON_FAILURE)
                if opened.mechanisms[0] != spnego_tokens.NTLM:
                    # The client's token is for another mechanism, so request one for NTLM.
                    return spnego_tokens.answer(spnego_tokens.INCOMPLETE, b"")

        if inner[:8] != _SIGNATURE:
            raise NtError(Status.LOGON_FAILURE)
        (kind,) = struct.unpack_from("<I", inner, 8)
        if kind == 1:
            answer = self._challenge_message(inner)
            state = spnego_tokens.INCOMPLETE
        elif kind == 3 and self._told:
            self._check(inner)
            answer = b""
            state = spnego_tokens.COMPLETE
        else:
            raise NtError(Status.LOGON_FAILURE)

        return spnego_tokens.answer(state, answer) if self._wrapped else answer

    def _challenge_message(self, negotiate: bytes) -> bytes:
        (wanted,) = struct.unpack_from("<I", negotiate, 12)
        host = self._host
        version = _VERSIONS.get(host.os, b"") if wanted & VERSION else b""
        self._flags = (wanted & _OFFERED) | UNICODE | TARGET_INFO | TARGET_DOMAIN | (VERSION if version else 0)
        dns = f"{host.name}.{host.world.domain}"
        pairs = ((2, host.world.prefix), (1, host.computer_name), (4, host.world.domain), (3, dns))
        info: bytes = b""
        for number, text in pairs:
            wide: bytes = text.encode("utf-16-le")
            info += struct.pack("<HH", number, len(wide)) + wide
        info += bytes(4)
        target: bytes = host.world.prefix.encode("utf-16-le")
        place = 48 + len(version)
        message: bytes = _SIGNATURE + struct.pack("<IHHII", 2, len(target), len(target), place, self._flags)
        message += self._challenge + bytes(8) + struct.pack("<HHI", len(info), len(info), place + len(target))
        message += version + target + info
        self._told = [negotiate, message]
        return message

    def _check(self, message: bytes) -> None:
        fields = [struct.unpack_from("<HHI", message, 12 + 8 * index) for index in range(6)]
        parts = [message[place : place + length] for length, unused, place in fields]
        (flags,) = struct.unpack_from("<I", message, 60)
        letters = "utf-16-le" if flags & UNICODE else "cp850"
        domain = parts[2].decode(letters)
        user = parts[3].decode(letters)
        account = account_of(self._accounts, self._host, domain, user) if user else None
        if account is None:
            raise NtError(Status.LOGON_FAILURE)

        password = self._host.world.accounts[account.lower()].password
        extended = bool(self._flags & flags & EXTENDED)
        proof = check_answer(password, user, domain, self._challenge, parts[1], parts[0], extended=extended)
        if proof is None:
            raise NtError(Status.LOGON_FAILURE)

        check_time(self._host, parts[1])
        check_barred(self._accounts, account, password)
        self.session_key = proof.session_key
        if flags & KEY_EXCHANGE and len(parts[5]) == 16:
            self.session_key = ARC4.new(proof.session_key).decrypt(parts[5])

        if _promises_mic(parts[1]):
            blank = message[:72] + bytes(16) + message[88:]
            right = hmac.digest(self.session_key, b"".join([*self._told, blank]), "md5")
            if message[72:88] != right:
                raise NtError(Status.LOGON_FAILURE)

        self._flags &= flags
        self.account = account
        self.complete = True
        if self._flags & EXTENDED:
            for side in ("Client", "Server"):
                cipher = ARC4.new(self._key("sealing", side))
                self._streams[side] = (self._key("signing", side), cipher)

    def _key(self, purpose: str, side: str) -> bytes:
        """Return a key of one direction ([MS-NLMP] 3.4.5.2 and 3).

        It is short unless strong keys were negotiated.
        """
        secret = self.session_key
        if purpose == "sealing" and not self._flags & STRONG:
            secret = secret[: 7 if self._flags & MEDIUM else 5]
        way = "client-to-server" if side == "Client" else "server-to-client"
        magic = f"session key to {way} {purpose} key magic constant\0".encode()
        return hashlib.md5(secret + magic, usedforsecurity=False).digest()

    # -- signed and sealed messages

    @property
    def protects(self) -> bool:
        """True if messages can be signed and sealed, which takes extended session security."""
        return bool(self._streams)

    @property
    def seals(self) -> bool:
        """True if the client has asked for sealed messages."""
        return self.protects and bool(self._flags & SEAL)

    def sign(self, data: bytes, side: str = "Server") -> bytes:
        """Return the signature of the next message of a side."""
        key, cipher = self._streams[side]
        number = self._counts[side]
        self._counts[side] = number + 1
        digest = hmac.digest(key, struct.pack("<I", number) + data, "md5")[:8]
        if self._flags & KEY_EXCHANGE:
            digest = bytes(cipher.encrypt(digest))
        return struct.pack("<I", 1) + digest + struct.pack("<I", number)

    def encrypt(self, data: bytes) -> bytes:
        """Seal a part of the server's next message. Call this before `sign`."""
        return bytes(self._streams["Server"][1].encrypt(data))

    def decrypt(self, data: bytes) -> bytes:
        """Unseal a part of the client's next message. Call this before its signature is checked."""
        return bytes(self._streams["Client"][1].decrypt(data))


def _promises_mic(answer: bytes) -> bool:
    """Return whether an NTLMv2 response announces a message integrity code."""
    place = 16 + 28
    while place + 4 <= len(answer):
        number, length = struct.unpack_from("<HH", answer, place)
        if number == _AV_END:
            return False
        if number == _AV_FLAGS and length >= 4:
            return bool(struct.unpack_from("<I", answer, place + 4)[0] & _WITH_MIC)
        place += 4 + length
    return False
