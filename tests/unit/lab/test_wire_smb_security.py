# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Owners and access lists over SMB, as Samba's smbclient reads them. ``test_rpc_place_lab.py`` tests their changes."""

import re
from collections.abc import Iterator

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.file_entries import Volume
from ansible_collections.mailops.exchange.tests.support.sessions.smb_clients import host, make, run, samba


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with make() as running:
        yield running
        assert running.trouble == []


def told(lab: Lab, path: str, name: str, share: str = "C$") -> tuple[str, list[tuple[str, int, int]]]:
    """Return the owner and the entries (identifier, flags, mask) of a file in a folder."""
    words = [samba("smbclient"), "-m", "NT1", "--option=clientminprotocol=NT1", "-p", str(lab.smb_port)]
    words += ["--option=clientusespnego=no"] if name == "old" else []
    words += [f"//{host(lab, name).address}/{share}", "-U", f"CONTOSO\\exadmin%{lab.password('exadmin')}"]
    text = run(*words, "-c", f"showacls; ls {path}")
    entries = re.findall(r"flags: 0x(\w+).*?Permissions: 0x(\w+):.*?SID: (\S+)", text, re.DOTALL)
    owner = re.search(r"Owner SID:\s+(\S+)", text)
    return owner[1] if owner else text, [(sid, int(flags, 16), int(mask, 16)) for flags, mask, sid in entries]


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("old", (identities.EVERYONE, 0x3, rights.MODIFY)),
        ("mbx1", (identities.EVERYONE, 0x13, rights.FULL)),
        ("new", (identities.USERS, 0x13, rights.READ_EXECUTE)),
    ],
)
def test_a_folder_on_the_drive_is_as_open_as_each_windows_has_it(
    lab: Lab, name: str, expected: tuple[str, int, int]
) -> None:
    host(lab, name).files.make_dirs(r"C:\plain")
    owner, entries = told(lab, "plain", name)
    assert owner == identities.ADMINISTRATORS
    assert expected in entries


def test_who_has_no_right_to_the_list_reads_none(lab: Lab) -> None:
    files = host(lab).files
    files.make_dirs(r"C:\theirs")
    somebody = "S-1-5-21-1-2-3-1105"
    files.entry(r"C:\theirs").rights = rights.Rights(somebody, (rights.Ace(somebody, rights.FULL, 3),), protected=True)
    assert "NT_STATUS_ACCESS_DENIED" in told(lab, "theirs", "mbx1")[0]


def test_a_drive_with_fat_has_no_rights(lab: Lab) -> None:
    files = host(lab).files
    files.volumes["E:"] = Volume(format="FAT")
    files.make_dirs(r"E:\x")
    assert told(lab, "x", "mbx1", "E$") == (identities.EVERYONE, [])
