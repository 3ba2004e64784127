# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The accounts that can have written a file, by its owner and its access list."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.rights import (
    ADMINISTRATORS,
    SYSTEM,
    Account,
    Entry,
    Rights,
)

OURS = Account(ADMINISTRATORS, r"VORDEFINIERT\Administratoren")
USERS = Account("S-1-5-32-545", r"BUILTIN\Users")
SCANNER = Account("S-1-5-21-1-2-3-1105", r"CONTOSO\scanner")
FULL = 0x1F01FF
READ = 0x1200A9
ADD_FILE = 0x2
ADD_FOLDER = 0x4
INHERIT_ONLY = 0x8
DENIES = 1


def rights(*entries: Entry, owner: Account = OURS) -> Rights:
    return Rights(owner, [Entry(OURS, FULL), Entry(Account(SYSTEM), FULL), *entries])


@pytest.mark.parametrize(
    "found",
    [
        rights(),
        rights(owner=Account(SYSTEM)),
        rights(Entry(USERS, READ)),
        rights(Entry(USERS, FULL, kind=DENIES)),
        rights(Entry(USERS, FULL, INHERIT_ONLY)),
    ],
)
def test_only_administrators_can_have_written_it(found: Rights) -> None:
    assert found.why_untrusted() == found.why_untrusted(folder=True) == ""


@pytest.mark.parametrize(
    ("found", "why"),
    [
        (rights(owner=SCANNER), r"it is owned by CONTOSO\scanner"),
        (rights(owner=Account("S-1-5-21-9-9-9-1000")), "it is owned by S-1-5-21-9-9-9-1000"),
        (Rights(OURS, None), "everyone can change it"),
        (rights(Entry(USERS, FULL), Entry(SCANNER, FULL)), r"BUILTIN\Users and CONTOSO\scanner can change it"),
        (rights(Entry(USERS, 0x10000000)), r"BUILTIN\Users can change it"),
        *((rights(Entry(USERS, right)), r"BUILTIN\Users can change it") for right in (0x10000, 0x40000, 0x80000)),
    ],
)
def test_write_access_by_another_account_is_reported(found: Rights, why: str) -> None:
    assert found.why_untrusted() == found.why_untrusted(folder=True) == why


@pytest.mark.parametrize("right", [ADD_FILE, ADD_FOLDER])
def test_the_right_to_add_files_does_not_make_existing_files_untrusted(right: int) -> None:
    found = rights(Entry(USERS, right))
    assert found.why_untrusted(folder=True) == ""
    assert found.why_untrusted() == r"BUILTIN\Users can change it"
