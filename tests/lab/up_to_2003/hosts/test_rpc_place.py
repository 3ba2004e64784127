# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The folder of the runs on NT 4.0, Windows 2000 and Server 2003 over SMB, while a user without rights interferes."""

import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.files import Files
from ansible_collections.mailops.exchange.lab.world import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import backups_due
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.json_files import (
    put_legacy_folder_away,
    read_json,
    remove_json,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.legacy_folder import ROOT
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.state_files import owners
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.files import Files as SmbFiles
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.smb_errors import SmbFailed
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import Cut, lab_with_one_host, opened

pytestmark = pytest.mark.ci

PLACES = {"nt4": r"C:\WINNT\mailops", "2000": r"C:\WINNT\mailops", "server2003": r"C:\WINDOWS\mailops"}
SCANNER = r"CONTOSO\scanner"


@pytest.fixture(scope="module", params=list(PLACES))
def lab(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with lab_with_one_host(tmp_path_factory.mktemp("lab"), str(request.param), speed=0) as running:
        running.world.accounts[SCANNER.lower()] = Account(SCANNER, "secret")
        yield running


@pytest.fixture
def place(lab: Lab) -> Iterator[str]:
    files, found = files_of(lab), PLACES[files_of(lab).system]
    yield found
    for each in (found, r"C:\theirs"):
        if files.exists(each):
            files.remove_dir(each, tree=True)


def files_of(lab: Lab) -> Files:
    return lab.world.hosts["n1"].files


def others(lab: Lab, path: str) -> int:
    """Return the rights of a user without administrator rights to a file or folder."""
    token = rights.token_of(lab.world.hosts["n1"], SCANNER)
    files = files_of(lab)
    assert token.sids is not None
    return rights.granted(files.lineage(path, itself=True), files.system, token.sids)


def test_a_new_working_folder_is_restricted_to_administrators(lab: Lab, place: str) -> None:
    with opened(lab) as session:
        session.make_dir(session.run_path(r"exchange\medium"))
        session.write_text(session.run_path(r"exchange\run.cmd"), ["a site's own command line"])
    for path in (place, rf"{place}\exchange\medium", rf"{place}\exchange\run.cmd"):
        assert others(lab, path) == 0
    assert files_of(lab).entry(place).rights == rights.Rights(
        identities.ADMINISTRATORS,
        tuple(rights.Ace(sid, rights.FULL, 3) for sid in (identities.SYSTEM, identities.ADMINISTRATORS)),
        protected=True,
        creator=identities.ADMINISTRATORS,
        kept=(),
    )


def test_a_command_line_runs_where_nobody_else_can_write(lab: Lab, place: str) -> None:
    with opened(lab) as session:
        assert session.run("ver", changes=False).exit_code == 0
    assert others(lab, rf"{place}\run") == 0


def test_the_folder_of_somebody_else_is_refused_before_anything_is_read(lab: Lab, place: str) -> None:
    files = files_of(lab)
    files.make_dirs(rf"{place}\roll")
    files.write(rf"{place}\roll\services.json", b"{}")
    owner = identities.account_sid(lab.world, SCANNER)
    files.entry(place).rights = replace(rights.PLAIN, owner=owner)
    for read_only in (True, False):
        with (
            opened(lab, read_only=read_only) as session,
            pytest.raises(Refused, match="restricted to administrators: it is owned by") as told,
        ):
            session.read_text(session.run_path(r"roll\services.json"))
        assert place in told.value.message
        assert f'ren "{place}" mailops-before' in told.value.remedy
    assert "smb read" not in " ".join(
        each["call"] for each in lab.world.journal.entries if "services.json" in each["call"]
    )


def test_a_folder_that_is_open_to_others_is_refused(lab: Lab, place: str) -> None:
    files = files_of(lab)
    files.make_dirs(rf"{place}\roll")
    everybody = rights.Ace(identities.EVERYONE, rights.FULL, 3)
    files.entry(place).rights = rights.Rights(own=(everybody,))
    with opened(lab) as session, pytest.raises(Refused, match="Everyone can change it"):
        session.run("ver", changes=False)


def test_a_link_is_refused(lab: Lab, place: str) -> None:
    files = files_of(lab)
    if files.system == "nt4":
        pytest.skip("Windows NT 4.0 has no links to folders")
    files.make_dirs(r"C:\theirs")
    files.make_link(place, r"C:\theirs")
    with opened(lab) as session, pytest.raises(Refused, match="is a link") as told:
        session.make_dir(session.run_path("roll"))
    assert f'rmdir "{place}"' in told.value.remedy
    assert files.entry(r"C:\theirs").rights is None, "nothing was closed through the link"
    assert files.listdir(r"C:\theirs") == []


def test_a_folder_left_unrestricted_is_restricted_on_a_rerun(lab: Lab, place: str) -> None:
    files_of(lab).make_dirs(place)
    with opened(lab) as session:
        session.make_dir(session.run_path("roll"))
    assert others(lab, rf"{place}\roll") == 0


@pytest.mark.parametrize("somebody", [False, True])
def test_a_server_that_takes_no_rights_with_a_new_folder(
    lab: Lab, place: str, monkeypatch: pytest.MonkeyPatch, somebody: bool
) -> None:
    """The rights are set afterwards. Files that others created meanwhile do not count as the run's own."""
    transact = SmbFiles._nt_transact

    def without(self: SmbFiles, function: int, *rest: Any) -> tuple[bytes, bytes]:
        if function == 1:
            raise SmbFailed("not supported", 0xC00000BB)
        if function == 3 and somebody:
            files_of(lab).write(rf"{place}\started.txt", b"")
        return transact(self, function, *rest)

    monkeypatch.setattr(SmbFiles, "_nt_transact", without)
    with opened(lab) as session:
        if somebody:
            with pytest.raises(Refused, match="before it was restricted to administrators"):
                session.make_dir(session.run_path("roll"))
        else:
            session.make_dir(session.run_path("roll"))
            assert others(lab, rf"{place}\roll") == 0


def test_a_folder_that_others_wrote_to_before_it_was_restricted_is_refused(
    lab: Lab, place: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The files are created between the check of the empty folder and its closing."""
    files_of(lab).make_dirs(place)
    files_of(lab).entry(place).rights = rights.Rights(own=(rights.Ace(identities.EVERYONE, rights.FULL, 3),))
    protect = SmbFiles.protect

    def late(self: SmbFiles, path: str, data: bytes) -> bytes:
        files_of(lab).write(rf"{place}\started.txt", b"")
        return protect(self, path, data)

    monkeypatch.setattr(SmbFiles, "protect", late)
    with opened(lab) as session, pytest.raises(Refused, match="before it was restricted to administrators"):
        session.make_dir(session.run_path("roll"))
    with opened(lab) as session, pytest.raises(Refused, match="Everyone can change it"):
        session.read_text(session.run_path("started.txt"))


def test_a_drive_without_permissions_is_reported_once_per_run(lab: Lab, place: str, tmp_path: Path) -> None:
    volume = files_of(lab).volumes["C:"]
    volume.format, said = "FAT", []
    try:
        for unused in range(2):
            with opened(lab, progress=said.append) as session:
                session.run_facts = RunFacts(tmp_path)
                session.make_dir(session.run_path("roll"))
                assert session.run("ver", changes=False).exit_code == 0
    finally:
        volume.format = "NTFS"
    assert [text for text in said if "FAT" in text] == said
    assert len(said) == 1


def test_the_working_folder_is_checked_once_per_run(lab: Lab, place: str, tmp_path: Path) -> None:
    asked = []
    for unused in range(3):
        before = len(lab.world.journal.entries)
        with opened(lab) as session:
            session.run_facts = RunFacts(tmp_path)
            session.make_dir(session.run_path("roll"))
        calls = lab.world.journal.entries[before:]
        asked.append(sum("rights" in each["call"] for each in calls))
    assert asked[0] > 0
    assert asked[1:] == [0, 0]


@pytest.fixture
def put_there(lab: Lab, place: str) -> Iterator[list[str]]:
    r"""Create files in the old folder ``C:\mailops`` that every user can read, and yield their relative paths."""
    files, somebody = files_of(lab), lab.world.hosts["n1"].context(SCANNER)
    names = [r"exchange\run.cmd", r"exchange\deep\note.txt", "explicit.txt", "theirs.txt"]
    files.make_dirs(rf"{ROOT}\exchange\deep")
    for name in names:
        files.write(rf"{ROOT}\{name}", b"x")
    files.entry(rf"{ROOT}\explicit.txt").rights = rights.Rights(own=(rights.Ace(identities.EVERYONE, rights.FULL),))
    files.entry(rf"{ROOT}\theirs.txt").rights = rights.Rights(identities.account_sid(lab.world, SCANNER))
    assert all(files.read(rf"{ROOT}\{name}", somebody) == b"x" for name in names)
    yield names
    if files.exists(ROOT):
        files.remove_dir(ROOT, tree=True)


def readable(lab: Lab, place: str, names: list[str]) -> list[str]:
    """Return the archived files that a user without administrator rights can read."""
    files, somebody = files_of(lab), lab.world.hosts["n1"].context(SCANNER)
    (away,) = [name for name in files.listdir(place) if name.startswith("earlier-")]
    found = []
    for name in names:
        assert files.read(rf"{place}\{away}\{name}") == b"x"
        with suppress(Win32Error):
            files.read(rf"{place}\{away}\{name}", somebody)
            found.append(name)
    return found


def test_moved_files_are_readable_only_by_administrators(lab: Lab, place: str, put_there: list[str]) -> None:
    """A file keeps its rights when it is moved, including inherited ones."""
    with opened(lab) as session:
        put_legacy_folder_away(session)
    assert not files_of(lab).exists(ROOT)
    assert readable(lab, place, put_there) == []


@pytest.mark.parametrize("calls", [0, 1, 3])
def test_moved_files_left_unrestricted_are_restricted_by_the_next_run(
    lab: Lab, place: str, put_there: list[str], monkeypatch: pytest.MonkeyPatch, calls: int
) -> None:
    """The first release that archived the folder left it open, and so does a run that is killed meanwhile."""
    protect, left = SmbFiles.protect, [None] * calls

    def cut_off(self: SmbFiles, *told: Any, **more: Any) -> bytes:
        if not left:
            raise Cut
        left.pop()
        return protect(self, *told, **more)

    with monkeypatch.context() as patch, opened(lab) as session:
        session.make_dir(session.run_path("roll"))
        patch.setattr(SmbFiles, "protect", cut_off)
        with pytest.raises(Cut):
            put_legacy_folder_away(session)
    assert readable(lab, place, put_there)
    with opened(lab) as session:
        session.make_dir(session.run_path("roll"))
    assert readable(lab, place, put_there) == []


def test_a_file_that_administrators_cannot_restrict_is_reported(
    lab: Lab, place: str, put_there: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    protect, said = SmbFiles.protect, list[str]()

    def refused(self: SmbFiles, path: str, *told: Any, **more: Any) -> bytes:
        if path.endswith("theirs.txt"):
            raise SmbFailed("access is denied", 0xC0000022)
        return protect(self, path, *told, **more)

    monkeypatch.setattr(SmbFiles, "protect", refused)
    with opened(lab, progress=said.append) as session:
        put_legacy_folder_away(session)
    assert readable(lab, place, put_there) == ["theirs.txt"]
    (text,) = [text for text in said if "may still read" in text]
    assert r"theirs.txt, which an earlier release has left: delete" in text


def test_files_of_an_earlier_release_are_used_if_no_other_account_can_write_them(lab: Lab, place: str) -> None:
    """On Windows 2000 and NT 4.0 every user can write to C:, so an operator has to check a note there."""
    files = files_of(lab)
    files.make_dirs(r"C:\mailops\roll")
    files.write(r"C:\mailops\roll\services.json", b'{"SNMP": {}}')
    files.write(r"C:\mailops\roll\owners.json", json.dumps(owners.make_state_file({"EVS1": "N1"})).encode())
    due = {"update": "exchange2000-sp3", "begun_at": 1.8e9, "installed_at": None, "databases": [], "earlier": None}
    files.write(r"C:\mailops\roll\backup-due.json", json.dumps(due).encode())

    try:
        if files.system != "server2003":
            with opened(lab) as session, pytest.raises(Refused, match="Everyone can change it") as told:
                read_json(session, "services.json")
            assert r"allow only administrators to modify C:\mailops" in told.value.remedy
            with opened(lab) as session:
                assert backups_due.read_state_file(session) == due, "better one backup too many"
            files.entry(r"C:\mailops").rights = rights.Rights(
                own=(rights.Ace(identities.ADMINISTRATORS, rights.FULL, 3),), protected=True
            )

        with opened(lab) as session:
            assert read_json(session, "services.json") == {"SNMP": {}}
            remove_json(session, "services.json")
            assert owners.read_state_file(session) == owners.make_state_file({"EVS1": "N1"})
            assert owners.remove_state_file(session) is True
            assert owners.read_state_file(session) is None
            put_legacy_folder_away(session)
            assert backups_due.read_state_file(session) == due
            backups_due.forget(session)

        assert not files.exists(r"C:\mailops")
        assert [name for name in files.listdir(place) if name.startswith("earlier-")]
    finally:
        if files.exists(r"C:\mailops"):
            files.remove_dir(r"C:\mailops", tree=True)
