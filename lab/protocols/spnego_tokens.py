# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SPNEGO tokens (RFC 4178) around NTLM tokens, with as much of their encoding as that takes."""

from dataclasses import dataclass

#: iso.org.dod.internet.security.mechanism.snego, and Microsoft's number of NTLM
_SPNEGO = bytes.fromhex("06062b0601050502")
NTLM = bytes.fromhex("060a2b06010401823702020a")
_INIT = 0x60
_RESPONSE = 0xA1
_SEQUENCE = 0x30
_OCTETS = 0x04
_STATE = 0x0A
INCOMPLETE = 1
COMPLETE = 0


class BadToken(ValueError):
    """An invalid token."""


@dataclass
class Token:
    """A token of a client."""

    mechanisms: list[bytes]
    """Mechanisms that the client offers; empty in later tokens."""
    inner: bytes
    """Token inside this one."""


def is_wrapped(token: bytes) -> bool:
    """Return whether a token belongs to SPNEGO."""
    return token[:1] in (bytes((_INIT,)), bytes((_RESPONSE,)))


def unwrap(token: bytes) -> Token:
    """Parse a token of a client. Raises BadToken if it is invalid."""
    if token[:1] == bytes((_INIT,)):
        body = _content(token, _INIT)
        if not body.startswith(_SPNEGO):
            raise BadToken
        fields = _fields(_content(_content(body[len(_SPNEGO) :], 0xA0), _SEQUENCE))
        offered = _content(fields.get(0xA0, b""), _SEQUENCE)
        mechanisms = []
        while offered:
            size = _size(offered)
            mechanisms.append(offered[:size])
            offered = offered[size:]
        return Token(mechanisms, _octets(fields))
    return Token([], _octets(_fields(_content(_content(token, _RESPONSE), _SEQUENCE))))


def offer() -> bytes:
    """Return the token with which a server offers NTLM."""
    mechanisms = _pack(0xA0, _pack(_SEQUENCE, NTLM))
    return _pack(_INIT, _SPNEGO + _pack(0xA0, _pack(_SEQUENCE, mechanisms)))


def answer(state: int, inner: bytes) -> bytes:
    """Return a server's response to a token."""
    fields = _pack(0xA0, _pack(_STATE, bytes((state,))))
    fields += _pack(0xA1, NTLM) if state == INCOMPLETE else b""
    fields += _pack(0xA2, _pack(_OCTETS, inner)) if inner else b""
    return _pack(_RESPONSE, _pack(_SEQUENCE, fields))


def _octets(fields: dict[int, bytes]) -> bytes:
    return _content(fields[0xA2], _OCTETS) if 0xA2 in fields else b""


def _head(data: bytes) -> tuple[int, int]:
    """Return the lengths of a value's header and content. Raises BadToken if the value is incomplete."""
    if len(data) < 2:
        raise BadToken
    if data[1] < 0x80:
        return 2, data[1]
    count = data[1] & 0x7F
    if not 1 <= count <= 4 or len(data) < 2 + count:
        raise BadToken
    return 2 + count, int.from_bytes(data[2 : 2 + count], "big")


def _size(data: bytes) -> int:
    head, length = _head(data)
    if head + length > len(data):
        raise BadToken
    return head + length


def _content(data: bytes, tag: int) -> bytes:
    if data[:1] != bytes((tag,)):
        raise BadToken
    return data[_head(data)[0] : _size(data)]


def _fields(data: bytes) -> dict[int, bytes]:
    """Return the fields of a sequence by their tags."""
    found: dict[int, bytes] = {}
    while data:
        size = _size(data)
        found[data[0]] = data[_head(data)[0] : size]
        data = data[size:]
    return found


def _pack(tag: int, content: bytes) -> bytes:
    length = len(content)
    if length < 0x80:
        return bytes((tag, length)) + content
    octets = length.to_bytes((length.bit_length() + 7) // 8, "big")
    return bytes((tag, 0x80 | len(octets))) + octets + content
