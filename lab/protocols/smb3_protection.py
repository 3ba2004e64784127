# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signatures and encryption of SMB 3.1.1 ([MS-SMB2] 3.1.4), with keys from a logon and the messages before it."""

import hashlib
import hmac
import secrets
import struct

from Cryptodome.Cipher import AES
from Cryptodome.Hash import CMAC

from .smb_packet import Malformed

#: Start of an encrypted message ([MS-SMB2] 2.2.41): its magic, signature, nonce, length, and the number of its session.
TRANSFORM = struct.Struct("<4s16s16sIHHQ")
SEALED_MAGIC = b"\xfdSMB"
_NONCE = 12


def extend_hash(before: bytes, packet: bytes) -> bytes:
    """Return the hash of all messages before a logon, with one more of them."""
    return hashlib.sha512(before + packet).digest()


class Protection:
    """The keys of a session."""

    def __init__(self, session_key: bytes, messages: bytes) -> None:
        """Derive the keys. `messages`: hash of the messages before, which a change of any of them makes wrong."""
        secret = session_key[:16].ljust(16, b"\0")
        self._signing, self._client, self._server = (
            hmac.digest(secret, b"\0\0\0\x01" + label + b"\0\0" + messages + b"\0\0\0\x80", "sha256")[:16]
            for label in (b"SMBSigningKey", b"SMBC2SCipherKey", b"SMBS2CCipherKey")
        )

    def signature_of(self, packet: bytes) -> bytes:
        """Return the signature of a message."""
        return CMAC.new(self._signing, packet[:48] + bytes(16) + packet[64:], AES).digest()

    def sign(self, packet: bytes) -> bytes:
        """Return a message with its signature."""
        return packet[:48] + self.signature_of(packet) + packet[64:]

    def encrypt(self, packet: bytes, session: int) -> bytes:
        """Return a message of the server, encrypted."""
        nonce = secrets.token_bytes(_NONCE)
        cipher = AES.new(self._server, AES.MODE_GCM, nonce)
        head = TRANSFORM.pack(SEALED_MAGIC, bytes(16), nonce.ljust(16, b"\0"), len(packet), 0, 1, session)
        cipher.update(head[20:])
        sealed, signature = cipher.encrypt_and_digest(packet)
        return head[:4] + signature + head[20:] + sealed

    def decrypt(self, packet: bytes) -> bytes:
        """Return a message of the client. Raises Malformed if somebody has changed it."""
        cipher = AES.new(self._client, AES.MODE_GCM, packet[20 : 20 + _NONCE])
        cipher.update(packet[20 : TRANSFORM.size])
        try:
            return cipher.decrypt_and_verify(packet[TRANSFORM.size :], packet[4:20])
        except ValueError as error:
            raise Malformed from error
