# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates that need domains to be prepared again (CVE-2022-21978), and the signs that this was done."""

from uuid import UUID

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.hardening import (
    has_hardening_entries,
    is_hardened,
    requires_hardening,
)

COMPUTER = UUID("bf967a86-0de6-11d0-a285-00aa003049e2")
CERTIFICATE = UUID("bf967a7f-0de6-11d0-a285-00aa003049e2")
MANAGER = UUID("0296c120-40da-11d1-a9c0-0000f80367c1")


def test_the_updates_since_may_2022() -> None:
    known = load()
    asking = {str(entry.get("release") or key) for key, entry in known.items() if requires_hardening(entry)}
    others = {str(entry.get("release") or key) for key, entry in known.items() if not requires_hardening(entry)}
    assert {"exchange-2022-05-su", "exchange-2023-03-su", "exchange-2026-10-su", "exchange2019-cu15"} <= asking
    assert {"exchange-2022-03-su", "exchange2013-cu23", "exchange2016-cu23", "exchange2003-sp2"} <= others
    assert not asking & others, "the packages of a release are of one day"


@pytest.mark.parametrize(
    ("schema", "organization", "number", "home", "denied", "expected"),
    [
        # Only Exchange 2013
        (15312, 16133, 13237, True, None, False),
        (15312, 16133, 13238, True, None, True),
        # 2016 CU22, 2019 CU11: no other update leaves this number there
        (15334, 16222, 13242, True, None, False),
        (15334, 16222, 13243, False, None, True),
        (17003, 16759, 13243, True, None, True),
        # 2013 was prepared, and Exchange 2016 was added since
        (15334, 16222, 13238, True, True, False),
        # 2016 CU23 and 2019 CU12 leave the same number without it
        (15334, 16223, 13243, True, None, None),
        (15334, 16223, 13243, True, False, None),
        (17003, 16760, 13243, True, True, True),
        # Later ones include it, if they have prepared the organisation
        (17003, 16763, 13243, True, None, True),
        (17003, 16763, 13243, False, None, None),
        (17003, 16763, 13243, False, True, True),
        (17003, 16763, 13242, False, True, False),
        # An unreadable number means an unknown state
        (15312, 16133, None, True, None, None),
        (None, 16222, 13237, True, None, False),
        (None, 16222, 13238, True, None, None),
        (17003, None, 13243, True, None, None),
    ],
)
def test_what_a_domain_shows(
    schema: int | None, organization: int | None, number: int | None, home: bool, denied: bool | None, expected: object
) -> None:
    found = is_hardened({"schema": schema, "organization": organization}, number, is_root=home, has_entries=denied)
    assert found is expected


def descriptor(*entries: bytes) -> bytes:
    """Return a security descriptor with these entries (MS-DTYP 2.4.6, 2.4.5)."""
    whole = b"".join(entries)
    access = bytes([4, 0]) + (8 + len(whole)).to_bytes(2, "little") + len(entries).to_bytes(2, "little") + bytes(2)
    return bytes([1, 0, 4, 128]) + bytes(12) + (20).to_bytes(4, "little") + access + whole


def rule(attribute: UUID, kind: int = 6, mask: int = 0x20, of: UUID = COMPUTER, flags: int = 3) -> bytes:
    """Return an entry for the group of guests about one attribute of objects of a class."""
    group = bytes([1, 2, 0, 0, 0, 0, 0, 5, 32, 0, 0, 0, 34, 2, 0, 0])
    identifiers = (attribute.bytes_le if flags & 1 else b"") + (of.bytes_le if flags & 2 else b"")
    body = mask.to_bytes(4, "little") + flags.to_bytes(4, "little") + identifiers + group
    return bytes([kind, 2]) + (4 + len(body)).to_bytes(2, "little") + body


def test_what_its_permissions_say() -> None:
    simple = bytes([0, 0, 20, 0]) + (0x20).to_bytes(4, "little") + bytes([1, 1, 0, 0, 0, 0, 0, 5, 11, 0, 0, 0])
    assert has_hardening_entries(descriptor(simple, rule(CERTIFICATE), rule(MANAGER)))
    for entries in (
        [],
        [simple, rule(CERTIFICATE)],
        [rule(CERTIFICATE), rule(MANAGER, kind=5)],
        [rule(CERTIFICATE), rule(MANAGER, mask=0x10)],
        [rule(CERTIFICATE), rule(MANAGER, of=MANAGER)],
        [rule(CERTIFICATE), rule(MANAGER, flags=1)],
    ):
        assert not has_hardening_entries(descriptor(*entries))
    # Truncated, or without any permissions
    assert not has_hardening_entries(descriptor(rule(CERTIFICATE), rule(MANAGER))[:60])
    assert not has_hardening_entries(bytes(20))
