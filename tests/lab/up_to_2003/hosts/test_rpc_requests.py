# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests of the rpc channel that only a large or oddly named server needs, and the forms that Windows expects."""

import socket
import struct
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols import rpc_samr, smb_search
from ansible_collections.mailops.exchange.lab.protocols.smb_commands import TRANSACTIONS2
from ansible_collections.mailops.exchange.lab.protocols.smb_status import NtError, Status
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    HostError,
    Unreachable,
    Unreadable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import files
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.descriptors import descriptor
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import RpcSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.share import Share
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.smb import Wire
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import lab_with_one_host, opened

pytestmark = pytest.mark.ci

FOLDER = r"C:\many"
NAMES = [f"file{number:04}.txt" for number in range(300)]
READ_ANDX = 0x2E
TRANSACTION2 = 0x32
NT_TRANSACT = 0xA0
NT_CREATE_ANDX = 0xA2
FIND_FIRST2 = 1
FIND_NEXT2 = 2
SET_SECURITY_DESC = 3


@dataclass
class Sent:
    """An SMB request."""

    command: int
    words: bytes
    data: bytes


@pytest.fixture
def lab(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Lab]:
    with lab_with_one_host(tmp_path, getattr(request, "param", "2000"), speed=0) as running:
        yield running


@pytest.fixture
def session(lab: Lab) -> Iterator[RpcSession]:
    with opened(lab) as running:
        yield running


@pytest.fixture
def sent(monkeypatch: pytest.MonkeyPatch) -> list[Sent]:
    """Return a list that receives each SMB request."""
    requests = []
    send = Wire.send

    def record(wire: Wire, command: int, words: bytes, data: bytes, *arguments: Any) -> int:
        requests.append(Sent(command, words, data))
        return send(wire, command, words, data, *arguments)

    monkeypatch.setattr(Wire, "send", record)
    return requests


def fill_folder(lab: Lab, names: list[str]) -> None:
    drives = lab.world.hosts["n1"].files
    drives.make_dirs(FOLDER)
    for name in names:
        drives.write(rf"{FOLDER}\{name}", b"x")


def listed(session: RpcSession) -> list[str]:
    return [entry.name for entry in session.list_dir(FOLDER)]


# ---- long listings ---------------------------------------------------------------------------------------------


@pytest.mark.parametrize("drive", ["NTFS", "FAT"])
@pytest.mark.parametrize("lab", ["nt4", "2000"], indirect=True)
def test_a_long_listing_has_every_name_once(lab: Lab, session: RpcSession, drive: str) -> None:
    lab.world.hosts["n1"].files.volumes["C:"].format = drive
    fill_folder(lab, NAMES)
    assert listed(session) == NAMES


def test_a_listing_continues_after_names_that_cannot_be_decoded(lab: Lab, session: RpcSession) -> None:
    """Each name has half of a surrogate pair, and all are alike once that is replaced."""
    fill_folder(lab, [f"file{chr(0xDC00 + number)}.txt" for number in range(300)])
    assert listed(session) == ["file\ufffd.txt"] * 300


def test_a_listing_has_the_flags_of_other_clients(lab: Lab, session: RpcSession, sent: list[Sent]) -> None:
    fill_folder(lab, NAMES)
    listed(session)
    # The parameters follow three bytes of padding.
    flags_at = {FIND_FIRST2: 3 + 4, FIND_NEXT2: 3 + 10}
    searches = [(each.words[28], each.data) for each in sent if each.command == TRANSACTION2]
    flags = {(function, struct.unpack_from("<H", data, flags_at[function])[0]) for function, data in searches}
    assert flags == {(FIND_FIRST2, 6), (FIND_NEXT2, 6)}


def test_the_lab_loses_names_if_a_listing_continues_by_flag_8(
    lab: Lab, session: RpcSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(files, "_FIND_FLAGS", 0xA)
    fill_folder(lab, NAMES)
    assert set(listed(session)) < set(NAMES)


def test_names_that_a_server_repeats_are_listed_once(
    lab: Lab, session: RpcSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    rows_up_to = smb_search._rows_up_to
    monkeypatch.setattr(smb_search, "_rows_up_to", lambda *arguments: rows_up_to(*arguments) - 5)
    fill_folder(lab, NAMES)
    assert listed(session) == NAMES


def test_a_listing_that_always_starts_again_is_unreadable(
    lab: Lab, session: RpcSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(smb_search, "_rows_up_to", lambda *arguments: 0)
    fill_folder(lab, NAMES)
    with pytest.raises(Unreadable, match=r"the listing of C:\\many on n1 does not end"):
        listed(session)


def test_a_listing_with_too_many_names_is_unreadable(
    lab: Lab, session: RpcSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(files, "_MAX_ENTRIES", 100)
    fill_folder(lab, NAMES)
    with pytest.raises(Unreadable, match="does not end"):
        listed(session)


def test_a_listing_may_end_with_the_status_no_more_files(
    lab: Lab, session: RpcSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The files after the first part have been deleted meanwhile."""

    def find_nothing(*_arguments: object) -> None:
        raise NtError(Status.NO_MORE_FILES)

    monkeypatch.setitem(TRANSACTIONS2, FIND_NEXT2, find_nothing)
    fill_folder(lab, NAMES)
    assert listed(session)[:100] == NAMES[:100]


# ---- fields and fragments --------------------------------------------------------------------------------------


def test_the_name_of_a_file_or_pipe_ends_with_a_nul(session: RpcSession, sent: list[Sent]) -> None:
    session.link().files.read_bytes(r"C:\a.txt")
    session.boot_time()
    names = [each.data[1:].decode("utf-16-le") for each in sent if each.command == NT_CREATE_ANDX]
    assert names == ["\\a.txt\0", "\\srvsvc\0"]


def test_a_read_of_a_pipe_repeats_its_maximum_as_the_minimum(lab: Lab, session: RpcSession, sent: list[Sent]) -> None:
    # The response has several fragments, and all but the first are read.
    lab.world.hosts["n1"].log_event("System", "Tcpip", 4201, "information", "long", ["x" * 5000])
    session.events("System")
    (sizes,) = {struct.unpack_from("<HH", each.words, 10) for each in sent if each.command == READ_ANDX}
    maximum, minimum = sizes
    assert minimum == maximum


def test_setting_rights_leaves_no_room_for_a_response(lab: Lab, session: RpcSession, sent: list[Sent]) -> None:
    fill_folder(lab, [])
    session.link().files.protect(FOLDER, descriptor())
    (words,) = [each.words for each in sent if each.command == NT_TRANSACT and each.words[36] == SET_SECURITY_DESC]
    assert struct.unpack_from("<II", words, 11) == (0, 0)


@pytest.mark.parametrize("count", [114, 115, 400], ids=["one fragment", "two fragments", "four fragments"])
@pytest.mark.parametrize("lab", ["nt4", "2000"], indirect=True)
def test_the_names_of_many_administrators_are_read(
    session: RpcSession, monkeypatch: pytest.MonkeyPatch, count: int
) -> None:
    first, *_others = session.administrators()
    create_alias = rpc_samr.Alias.__init__
    monkeypatch.setattr(
        rpc_samr.Alias, "__init__", lambda alias, name, members: create_alias(alias, name, members[:1] * count)
    )
    assert session.administrators() == [first] * count


# ---- the first contact -----------------------------------------------------------------------------------------


def call_by_name(session: RpcSession, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the session reach its host by a name that only this process resolves."""
    address = session.endpoint.address
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _name, *more, **options: resolve(address, *more, **options))
    session.endpoint = replace(session.endpoint, address=name)


@pytest.mark.parametrize("lab", ["2000", "server2003"], indirect=True)
def test_an_alias_as_the_address_is_explained(session: RpcSession, monkeypatch: pytest.MonkeyPatch) -> None:
    call_by_name(session, "mail.contoso.example", monkeypatch)
    with pytest.raises(HostError, match="it does not accept an alias as its name") as refused:
        session.boot_time()
    assert refused.value.remedy == "use its own name or its IP address, in ansible_host or in the path of the share"


def test_the_doctor_blames_the_alias_and_no_service(session: RpcSession, monkeypatch: pytest.MonkeyPatch) -> None:
    call_by_name(session, "mail.contoso.example", monkeypatch)
    remedies = [finding.remedy for finding in session.diagnose() if finding.result == "failed"]
    assert ["its own name" in remedy for remedy in remedies] == [True, True]


@pytest.mark.parametrize("name", ["n1", "n1.contoso.example"])
def test_the_own_name_of_a_server_works(session: RpcSession, monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    call_by_name(session, name, monkeypatch)
    assert session.list_dir("C:\\")


@pytest.mark.parametrize(
    ("lab", "seconds", "words"),
    [("nt4", 3600, "60 min ahead of"), ("2000", -3600, "60 min behind"), ("server2003", 48 * 3600, "48 h ahead of")],
    indirect=["lab"],
)
def test_a_logon_that_fails_beside_a_very_wrong_clock_names_the_clock(lab: Lab, seconds: int, words: str) -> None:
    lab.world.hosts["n1"].clock_skew = seconds
    with opened(lab) as session, pytest.raises(Unreachable) as refused:
        session.link()
    assert refused.value.remedy.startswith(f"the clock of n1 is {words} the control node's")
    assert refused.value.remedy.endswith("Otherwise check the account and its password")


@pytest.mark.parametrize(
    ("lab", "seconds", "ntlm"),
    [("2000", 1700, "v2"), ("server2003", 3600, "v2"), ("nt4", 3600, "v1")],
    indirect=["lab"],
)
def test_a_clock_that_windows_tolerates_is_not_blamed(lab: Lab, seconds: int, ntlm: str) -> None:
    lab.world.hosts["n1"].clock_skew = seconds
    with opened(lab, ntlm=ntlm) as session:
        assert session.list_dir("C:\\")
    with opened(lab, ntlm=ntlm, password="wrong") as session, pytest.raises(Unreachable) as refused:
        session.link()
    assert refused.value.remedy == "check ansible_user and ansible_password"


@pytest.mark.parametrize(
    ("server", "seconds", "remedy"), [("files", 0, "use its own name"), ("n1", 3600, "the clock of n1 is 60 min ahead")]
)
def test_a_file_server_gets_the_same_remedies(
    lab: Lab, session: RpcSession, monkeypatch: pytest.MonkeyPatch, server: str, seconds: int, remedy: str
) -> None:
    lab.world.hosts["n1"].clock_skew = seconds
    call_by_name(session, server, monkeypatch)
    endpoint = replace(session.endpoint, share_port=session.endpoint.port)
    path = rf"\\{server}\C$\E3SP2ENG.EXE"
    with Share(endpoint, path) as share, pytest.raises(CommandFailed) as refused:
        share.file(path)
    assert refused.value.remedy.startswith(remedy)
