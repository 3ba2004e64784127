# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs ``icacls``, ``takeown``, ``fsutil`` and ``mklink``, and links in the output of ``dir`` and ``for``."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.context import make_context
from ansible_collections.mailops.exchange.tests.support.sessions.console import Console

CLOSE = 'icacls "C:\\place" /inheritance:r /grant:r "*S-1-5-18:(OI)(CI)F" /grant:r "*S-1-5-32-544:(OI)(CI)F" /q'


def console(**host: Any) -> Console:
    """Return a modern server on which a user without administrator rights has made ``C:\\place``."""
    files = {"C:\\place": {"owner": "scanner"}, "C:\\place\\a.txt": {"owner": "scanner", "lines": ["a"]}}
    settings = {"product": "2019", "os": "server2019", "files": files} | host
    return Console("ex1", settings=complete({"speed": 0, "hosts": {"ex1": settings}}))


@pytest.fixture
def today() -> Console:
    return console()


@pytest.fixture
def scanner(today: Console) -> Console:
    """Return a console of that user on the same server."""
    other = Console.__new__(Console)
    other.world, other.host = today.world, today.host
    other.context = make_context(today.host, "CONTOSO\\scanner", cwd="C:\\")
    return other


def owner(on: Console, path: str) -> str:
    return rights.rights_of(on.host.files.lineage(path, itself=True), on.host.os).owner


def test_a_listing(today: Console) -> None:
    assert today.lines("icacls C:\\Windows")[:4] == [
        "C:\\Windows NT SERVICE\\TrustedInstaller:(F)",
        "           NT SERVICE\\TrustedInstaller:(CI)(IO)(F)",
        "           NT AUTHORITY\\SYSTEM:(M)",
        "           NT AUTHORITY\\SYSTEM:(OI)(CI)(IO)(F)",
    ]
    assert "           BUILTIN\\Users:(OI)(CI)(IO)(GR,GE)" in today.lines("icacls C:\\Windows")
    assert today.lines("icacls C:\\place") == [
        "C:\\place NT AUTHORITY\\SYSTEM:(I)(OI)(CI)(F)",
        "         BUILTIN\\Administrators:(I)(OI)(CI)(F)",
        "         BUILTIN\\Users:(I)(OI)(CI)(RX)",
        "         BUILTIN\\Users:(I)(CI)(AD)",
        "         BUILTIN\\Users:(I)(CI)(WD)",
        "         CONTOSO\\scanner:(I)(F)",
        "         CREATOR OWNER:(I)(OI)(CI)(IO)(F)",
        "",
        "Successfully processed 1 files; Failed processing 0 files",
    ]
    assert not today.run("icacls C:\\place").changing


def test_a_folder_is_closed(today: Console, scanner: Console) -> None:
    result = today.run(CLOSE)
    assert result.exit_code == 0
    assert result.changing is True
    assert today.lines("icacls C:\\place")[:2] == [
        "C:\\place NT AUTHORITY\\SYSTEM:(OI)(CI)(F)",
        "         BUILTIN\\Administrators:(OI)(CI)(F)",
    ]
    assert scanner.code("type C:\\place\\a.txt") == 1

    # An owner can always change the access list, until the file belongs to another account.
    assert scanner.code("icacls C:\\place /grant scanner:(OI)(CI)F") == 0
    assert scanner.out("type C:\\place\\a.txt") == "a\n"
    result = today.run("takeown /f C:\\place /a")
    assert result.exit_code == 0
    assert result.changing is True
    assert 'SUCCESS: The file (or folder): "C:\\place" now owned by the administrators group.' in result.stdout
    assert owner(today, "C:\\place") == identities.ADMINISTRATORS

    today.run("icacls C:\\place /remove scanner")
    assert scanner.code("icacls C:\\place /grant scanner:F") == 5
    assert scanner.code("takeown /f C:\\place") == 1
    assert scanner.code("takeown /f C:\\place /a") == 1


def test_a_list_that_keeps_administrators_out(today: Console, scanner: Console) -> None:
    scanner.run("icacls C:\\place /inheritance:r /grant:r scanner:(OI)(CI)F")
    assert today.run("icacls C:\\place").stderr == "C:\\place: Access is denied.\r\n"
    assert today.code("icacls C:\\place /grant Administrators:F") == 5
    assert "now owned by user" in today.out("takeown /f C:\\place")
    assert today.code("icacls C:\\place /grant Administrators:F") == 0


def test_a_list_in_a_file(today: Console) -> None:
    today.run(CLOSE)
    today.run("icacls C:\\place /save C:\\Windows\\Temp\\list.txt /q")
    saved = today.host.files.read("C:\\Windows\\Temp\\list.txt").decode("utf-16-le")
    assert saved == "place\r\nD:PAI(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)\r\n"
    assert rights.parse(saved) == rights.access_list(today.host.files.lineage("C:\\place"), "server2019")


def test_inheritance_is_cut_off_and_comes_back(today: Console) -> None:
    before = today.lines("icacls C:\\place")
    today.run("icacls C:\\place /inheritance:d")
    assert today.lines("icacls C:\\place") == [line.replace("(I)", "") for line in before]
    today.run("icacls C:\\place /remove Users")
    assert not any("Users" in line for line in today.lines("icacls C:\\place"))
    today.run("icacls C:\\place /inheritance:e")
    assert any("Users:(I)" in line for line in today.lines("icacls C:\\place"))


@pytest.mark.parametrize(
    ("line", "code", "said"),
    [
        ("icacls C:\\nothing", 2, "C:\\nothing: The system cannot find the file specified."),
        ("icacls C:\\place /grant", 87, 'Invalid parameter "/grant"'),
        ("icacls C:\\place /grant Users:Q", 87, 'Invalid parameter "Users:Q"'),
        ("icacls C:\\place /setowner Users /grant Users:F", 87, 'Invalid parameter "/grant"'),
        ("icacls C:\\place /grant nobody:F", 1332, "nobody: No mapping between account names"),
        ("takeown C:\\place", 1, "Invalid syntax"),
        ("takeown /f C:\\nothing", 1, "cannot find the file"),
        ("mklink /j C:\\place C:\\Windows", 1, "that file already exists"),
        ("mklink C:\\b C:\\Windows", 1, "syntax of the command"),
    ],
)
def test_what_is_wrong_is_said(today: Console, line: str, code: int, said: str) -> None:
    result = today.run(line)
    assert result.exit_code == code
    assert said in result.stderr


def test_an_owner_is_set(today: Console, scanner: Console) -> None:
    assert today.code('icacls C:\\place /setowner "*S-1-5-32-544" /q') == 0
    assert owner(today, "C:\\place") == identities.ADMINISTRATORS
    assert scanner.code("icacls C:\\Windows /setowner scanner") == 5


def test_several_files(today: Console) -> None:
    assert "processed 1 files" in today.out("icacls C:\\place\\*.txt /grant Users:M")
    assert "processed 2 files" in today.out("icacls C:\\place /deny Users:(WD,AD) /t")
    assert "BUILTIN\\Users:(DENY)(WD,AD)" in today.lines("icacls C:\\place\\a.txt")[0]


def test_links(today: Console, scanner: Console) -> None:
    assert scanner.lines("mklink /j C:\\link C:\\place") == ["Junction created for C:\\link <<===>> C:\\place"]
    assert today.lines("for %I in (C:\\link C:\\place C:\\place\\a.txt) do @echo %~aI") == [
        "d-------l",
        "d--------",
        "--a------",
    ]
    assert today.lines("dir /b /al C:\\") == ["Documents and Settings", "link"]
    assert any(line.endswith("<JUNCTION>     link [C:\\place]") for line in today.lines("dir C:\\"))
    assert "link" not in today.lines("dir /b /a-l C:\\")
    assert today.run("dir /b /al C:\\place").exit_code == 1
    assert today.lines("dir /b C:\\link") == ["a.txt"]

    told = today.lines("fsutil reparsepoint query C:\\link")
    assert told[0] == "Reparse Tag Value : 0xa0000003"
    assert told[-1] == "Print Name:            C:\\place"
    none = today.run("fsutil reparsepoint query C:\\place")
    assert none.exit_code == 1
    assert none.stdout == "Error 4390: The file or directory is not a reparse point.\r\n"
    assert today.code("rd C:\\link") == 0
    assert today.lines("dir /b C:\\place") == ["a.txt"]
    assert today.lines("dir /b /al C:\\") == ["Documents and Settings"]


def test_what_came_with_which_windows() -> None:
    old = console(product="2003", os="server2003", os_service_pack=1)
    assert "is not recognized" in old.run("icacls C:\\place").stderr
    assert "is not recognized" in old.run("mklink /j C:\\x C:\\place").stderr
    assert 'Parameter format not correct - "al"' in old.run("dir /al C:\\").stderr
    assert old.code("takeown /f C:\\place /a") == 0
    newer = console(product="2003", os="server2003", os_service_pack=2)
    assert newer.code("icacls C:\\place") == 0
    assert newer.code(CLOSE) == 87
