# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files over WinRM and SMB, and the state folder."""

import hashlib
import random
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import json_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import run_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console import files, folder_acl
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.rights import ADMINISTRATORS, SYSTEM
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.copying import CopyingSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import WinrmSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.rights import rights

from .page import ROOT, relied_on_by

in_the_state_folder = pytest.mark.usefixtures("state_folder")


@relied_on_by(files.write_text, files.digest)
def test_files(session: Session, folder: str) -> None:
    """A text is written over WinRM as it is, also with cmd.exe's special characters, and certutil has its SHA-256."""
    path = rf"{folder}\sub folder\a & b (1).txt"
    session.make_dir(rf"{folder}\sub folder")
    session.make_dir(f"{folder}\\sub folder\\")
    assert session.read_text(path) is None
    assert session.file_size(path) is None
    session.write_text(path, ["one", "", "50% & more"])
    assert session.read_text(path) == "one\n\n50% & more\n"
    assert session.file_size(path) == len("one\r\n\r\n50% & more\r\n")
    long = [f"{number} " + "&" * 300 for number in range(60)]
    session.write_text(path, long)
    assert session.read_text(path) == "".join(line + "\n" for line in long)
    session.write_text(path, ["x"])
    assert session.file_hash(path) == hashlib.sha256(b"x\r\n").hexdigest()
    session.delete(path)
    session.delete(path)
    assert session.read_text(path) is None


@relied_on_by(WinrmSession._learn_page)
def test_a_text_in_the_code_page(session: Session, folder: str) -> None:
    """A shell that is opened with the machine's OEM code page writes and reads letters beyond ASCII in it."""
    session.read_code_page()
    text = "äßЖαąğאก東".encode(session.encoding, "ignore").decode(session.encoding)
    path = rf"{folder}\{text}.txt"
    session.write_text(path, [text])
    assert text
    assert (session.read_text(path), session.file_names(folder)) == (f"{text}\n", [f"{text}.txt"])
    assert session.file_hash(path) == hashlib.sha256(f"{text}\r\n".encode(session.encoding)).hexdigest()


@relied_on_by(files.write_new)
def test_of_several_writers_one_succeeds(connect: Callable[..., Session], folder: str) -> None:
    """A rename fails if the name is taken, so only one run gets a lock."""
    one, other, path = connect(), connect(), rf"{folder}\claims\run.json"
    with pytest.raises(CommandFailed):
        one.write_new(path, ["one"])
    one.make_dir(rf"{folder}\claims")
    assert one.write_new(path, ['{"a": "one & <two>"}'])
    assert not other.write_new(path, ["other"])
    assert other.read_text(path) == '{"a": "one & <two>"}\n'
    # The failed attempt has left no file.
    assert other.file_names(rf"{folder}\claims") == ["run.json"]
    one.delete(path)
    assert other.write_new(path, ["other"])


@relied_on_by(CopyingSession.put_file)
def test_a_copy_over_smb(session: Session, folder: str, tmp_path: Path) -> None:
    """A file is copied to the administrative share, an incomplete copy is continued, and certutil has its SHA-256."""
    content, local, remote = random.Random(1).randbytes(2**20 + 4321), tmp_path / "update.msp", rf"{folder}\update.msp"
    with session.open_smb_session() as copying:
        for part in (content[:70000], content):
            local.write_bytes(part)
            copying.put_file(str(local), remote)
            assert (session.file_size(remote), session.file_hash(remote)) == (
                len(part),
                hashlib.sha256(part).hexdigest(),
            )


@relied_on_by(CopyingSession.put_file, ROOT / "plugins/plugin_utils/files/paths.py")
def test_two_dots_in_a_path_over_smb(session: Session, folder: str, tmp_path: Path) -> None:
    """Windows resolves `..` within a path over SMB, so the name of a package must not contain a backslash."""
    (tmp_path / "x.txt").write_bytes(b"x")
    session.make_dir(rf"{folder}\below")
    with session.open_smb_session() as copying:
        copying.put_file(str(tmp_path / "x.txt"), rf"{folder}\below\..\x.txt")
    assert session.file_size(rf"{folder}\x.txt") == 1
    assert session.file_size(rf"{folder}\below\x.txt") is None


@relied_on_by(folder_acl.restrict_command, rights)
@in_the_state_folder
def test_the_state_folder_is_closed(session: Session) -> None:
    """A new state folder belongs to Administrators, and only they and SYSTEM have rights to it and to its files."""
    session.make_dir(session.run_path("roll"))
    session.write_text(session.run_path(r"roll\x.txt"), ["x"])
    place, file = session.rights(session.run_folder), session.rights(session.run_path(r"roll\x.txt"))
    owner, entries = place.owner.sid, [(each.account.sid, each.mask, each.flags) for each in place.entries]
    assert owner == ADMINISTRATORS
    assert place.is_administrators_only, entries
    assert {each.account.sid for each in file.entries} == {SYSTEM, ADMINISTRATORS}


@relied_on_by(run_folder.verify_permissions, rights)
@in_the_state_folder
def test_a_state_folder_that_users_can_change(session: Session, connect: Callable[..., Session]) -> None:
    """WMI shows that users may write to a folder, and the collection then refuses it."""
    place = session.run_folder
    session.change(f'md "{place}" && icacls "{place}" /grant "*S-1-5-32-545:(OI)(CI)M"', "opening the folder")
    with pytest.raises(Refused, match="is not restricted to administrators"):
        connect().run_path("roll")


@relied_on_by(run_folder.verify_permissions)
@in_the_state_folder
def test_a_state_folder_that_is_a_link(session: Session, connect: Callable[..., Session], folder: str) -> None:
    """The attribute L of dir shows a junction, and the collection then refuses it."""
    session.change(f'mklink /j "{session.run_folder}" "{folder}"', "making a link")
    with pytest.raises(Refused, match="is a link"):
        connect().run_path("roll")


@relied_on_by(json_files.write_json)
@in_the_state_folder
def test_a_state_file(connect: Callable[..., Session]) -> None:
    """Another session reads a state file as it was written, whatever letters it has."""
    content = {"Müller": ["Ελλάδα 東京 😀", '50% & <a> "b" ^c! %PATH%']}
    json_files.write_json(connect(), "conformance.json", content)
    assert json_files.read_json(connect(), "conformance.json") == content
