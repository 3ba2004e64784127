# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The medium of a cumulative update on a server: no file on it decides which program is run, and all are verified."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.plan.plan_content import without_outdated_copies
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import medium, medium_hashes
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.channel_defaults import Source
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, Unreachable
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

FOLDER = r"C:\Windows\mailops\exchange2019-cu15"
SHARE = r"\\files\cu15\Setup.exe"
HERE = "/srv/cu15.iso"


@pytest.mark.parametrize("source", [SHARE, HERE])
@pytest.mark.parametrize("second", [r"C:\Users\somebody\Setup.exe", "copied", rf"{FOLDER}\medium\Setup.EXE"])
def test_the_path_of_the_copy_does_not_come_from_the_state_file(source: str, second: str) -> None:
    session = LabSession(world_of({"hosts": {"ex1": {"product": "2019"}}}), "ex1")
    files = session.world.hosts["ex1"].files
    for path in (r"C:\Users\somebody\Setup.exe", rf"{FOLDER}\medium.txt"):
        files.make_dirs(path.rpartition("\\")[0])
        files.write(path, f"{source}\r\n{second}\r\n".encode())
    update = load()["exchange2019-cu15"]
    assert medium.observe(session, update, source, FOLDER)["staged"] is False, "there is no copy"
    files.make_dirs(rf"{FOLDER}\medium")
    files.write(rf"{FOLDER}\medium\Setup.exe", b"MZ")
    found = medium.observe(session, update, source, FOLDER)
    assert found["staged"] is True
    assert found["path"] == rf"{FOLDER}\medium\Setup.exe"


class Copying(LabSession):
    """Session that copies files of the control node.

    ``spoilt`` is a file that arrives with other content. After ``left`` files the connection breaks.
    """

    spoilt, left = "", 99

    def put_files(self, files: Mapping[str, Source]) -> None:
        self.sent = [path.rpartition("\\")[2] for path in files]
        disk = self.world.hosts["ex1"].files
        for path, source in files.items():
            if not self.left:
                raise Unreachable("the SMB connection dropped repeatedly")
            self.left -= 1
            disk.make_dirs(path.rpartition("\\")[0])
            with source.open() as file:
                disk.write(path, b"MZ" + bytes(30) if path.endswith(self.spoilt or "?") else file.read())


@pytest.fixture
def session(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Copying:
    """Return a session to a server, with the unpacked medium in the folder cu15."""
    monkeypatch.setattr(medium, "_check_version", lambda *given: None)
    for name in ("Setup.exe", "Setup/Common/ExSetup.exe", "Setup/Common/Setup.dll", "License.rtf"):
        path = tmp_path / "cu15" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(f"MZ {name}".ljust(32).encode())
    return Copying(world_of({"hosts": {"ex1": {"product": "2019"}}}), "ex1")


def test_a_copy_is_recreated_and_verified_as_a_whole(session: Copying, tmp_path: Path) -> None:
    source, disk = str(tmp_path / "cu15" / "Setup.exe"), session.world.hosts["ex1"].files
    update = load()["exchange2019-cu15"]
    disk.make_dirs(rf"{FOLDER}\medium\Setup\Common")
    disk.write(rf"{FOLDER}\medium\Setup\Common\version.dll", b"MZ")
    session.spoilt, session.left = "Setup.dll", 2
    with pytest.raises(Unreachable):
        medium.stage(session, update, source, FOLDER)

    assert not disk.exists(rf"{FOLDER}\medium\Setup\Common\version.dll"), "what was there is no part of the medium"
    session.left, first = 99, session.sent[:2]
    with pytest.raises(CommandFailed, match=r"differs from the original: setup\\common\\setup.dll$"):
        medium.stage(session, update, source, FOLDER)

    assert not {name for name in first if name != "License.rtf"} & set(session.sent), "its programs are not sent again"
    session.spoilt = ""
    path = medium.stage(session, update, source, FOLDER)["after"]["path"]
    assert path == rf"{FOLDER}\medium\Setup.exe"
    assert set(session.sent) == {"Setup.dll", "License.rtf"}
    assert medium.stage(session, update, source, FOLDER)["changed"] is False

    medium.prove_again(session, update, path, FOLDER)
    disk.write(rf"{FOLDER}\medium\Setup\Common\version.dll", b"MZ")
    with pytest.raises(CommandFailed, match="have changed since the installation media for"):
        medium.prove_again(session, update, path, FOLDER)

    assert medium.stage(session, update, source, FOLDER)["changed"] is True
    assert not disk.exists(rf"{FOLDER}\medium\Setup\Common\version.dll")


@pytest.mark.parametrize("name", [r"..\..\..\..\Site\backup.exe", r"..\Site/a.xml", "Setup.exe:stream", "Setup.exe."])
def test_no_name_on_the_media_chooses_a_place_on_the_server(session: Copying, tmp_path: Path, name: str) -> None:
    (tmp_path / "cu15" / name).parent.mkdir(exist_ok=True)
    (tmp_path / "cu15" / name).write_bytes(b"MZ")
    with pytest.raises(CommandFailed, match=r"cannot be copied: contains .*, which has"):
        medium.stage(session, load()["exchange2019-cu15"], str(tmp_path / "cu15" / "Setup.exe"), FOLDER)
    assert session.left == 99


def planned(source: str) -> Any:
    update = load()["exchange2019-cu15"]
    hashes = {source: medium_hashes.digest_of_medium(source, "")}
    return {**update, "package": {**update["package"], "planned": hashes}}


@pytest.mark.parametrize("name", ["added.dll", "Setup.exe.config", "License.rtf"])
def test_only_the_planned_media_are_copied(session: Copying, tmp_path: Path, name: str) -> None:
    source = str(tmp_path / "cu15" / "Setup.exe")
    first = planned(source)
    (tmp_path / "cu15" / name).write_text("other")
    with pytest.raises(Refused, match="has changed since the plan was made"):
        medium.stage(session, first, source, FOLDER)
    assert session.left == 99
    assert medium.stage(session, planned(source), source, FOLDER)["after"]["staged"]


def test_a_copy_of_other_files_is_made_again_unless_setup_needs_it(session: Copying, tmp_path: Path) -> None:
    source, disk = str(tmp_path / "cu15" / "Setup.exe"), session.world.hosts["ex1"].files
    (tmp_path / "cu15" / "added.dll").write_text("MZ")
    copy = medium.stage(session, planned(source), source, FOLDER)["after"]

    def is_staged(**facts: Any) -> bool:
        update = planned(source)
        update["package"]["path"] = source
        hosts = without_outdated_copies({"ex1": {"packages": {update["id"]: copy}, **facts}}, [update])
        return hosts["ex1"]["packages"][update["id"]]["staged"]

    assert is_staged()
    (tmp_path / "cu15" / "added.dll").unlink()
    assert is_staged() is False
    assert is_staged(under_way=True) is True
    assert medium.stage(session, planned(source), source, FOLDER)["changed"]
    assert not disk.exists(rf"{FOLDER}\medium\added.dll")


def test_a_file_that_changes_during_the_copy_is_not_sent(session: Copying, tmp_path: Path) -> None:
    source, send = str(tmp_path / "cu15" / "Setup.exe"), session.put_files
    session.put_files = lambda files: (tmp_path / "cu15" / "License.rtf").write_text("other") and send(files)
    with pytest.raises(CommandFailed, match=r"License\.rtf has changed during the copy"):
        medium.stage(session, planned(source), source, FOLDER)
    assert not session.world.hosts["ex1"].files.exists(rf"{FOLDER}\medium\License.rtf")
