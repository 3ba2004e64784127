# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages are copied to modern Windows by SMB 2 and 3. A real Samba without older protocols takes its place."""

import hashlib
import os
import shutil
import socket
import struct
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest

from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.package import stage
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import media
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    LOGON_REFUSED,
    CommandFailed,
    ReadOnlyViolation,
    Refused,
    Unreachable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.copying import CopyingSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import smb as rpc
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.share import Share
from ansible_collections.mailops.exchange.tests.lab.foreign_programs.samba import ADDRESS, Samba, missing, samba
from ansible_collections.mailops.exchange.tests.lab.foreign_programs.smb_proxy import Between
from ansible_collections.mailops.exchange.tests.support.sessions import winrm_lab

pytestmark = pytest.mark.skipif(bool(missing()), reason=f"not installed: {', '.join(missing())} (Debian package samba)")

REMOTE = "C:\\update.msp.part"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Samba]:
    # Unix sockets allow only short paths.
    with samba(tmp_path_factory.mktemp("s"), signing="mandatory", protocols=("SMB2", "SMB3")) as running:
        yield running


class Session(CopyingSession):
    """Reads sizes and hashes from the drive's folder instead of WinRM."""

    drive = Path()

    def file_size(self, path: str) -> int | None:
        found = self.drive / path.removeprefix("C:\\")
        return found.stat().st_size if found.exists() else None

    def file_hash(self, path: str, algorithm: str = "sha256") -> str:
        return hashlib.new(algorithm, (self.drive / path.removeprefix("C:\\")).read_bytes()).hexdigest()


def opened(server: Samba, port: int | None = None, password: str | None = None, **options: object) -> CopyingSession:
    endpoint = Endpoint(ADDRESS, user=f"CONTOSO\\{server.user}", password=password or server.password)
    session = Session(endpoint, port or server.port, host="ex1", poll_interval=0.1, **options)
    session.drive = server.drive
    return session


@pytest.fixture
def package(tmp_path: Path) -> Path:
    path = tmp_path / "update.msp"
    path.write_bytes(os.urandom(9_500_000))
    return path


def test_a_package_is_copied_and_gone_on_with(server: Samba, package: Path) -> None:
    data, there = package.read_bytes(), server.drive / "update.msp.part"
    with opened(server) as session:
        session.put_file(str(package), REMOTE)
        assert there.read_bytes() == data
        assert session.mutated
        for begun in (data[:1], data[:4_700_000], data):
            there.write_bytes(begun)
            before = there.stat().st_ino
            session.put_file(str(package), REMOTE)
            assert there.read_bytes() == data
            assert there.stat().st_ino == before, "what was there is not sent again"
        for other in (b"\0" * 4_700_000, data + b"more", b"another beginning" + data[17:]):
            there.write_bytes(other)
            session.put_file(str(package), REMOTE)
            assert there.read_bytes() == data


def test_many_files_are_copied_into_folders_of_their_own(server: Samba, tmp_path: Path) -> None:
    """The files are those of an unpacked medium. An interrupted copy continues, and existing files are replaced."""
    (server.drive / "medium").mkdir()
    (server.drive / "medium" / "empty.txt").write_bytes(b"not empty")
    for name, size in (("Setup.exe", 5_000_000), ("Setup/Common/ExSetup.exe", 70_000), ("empty.txt", 0)):
        path = tmp_path / "cu15" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(os.urandom(size))
    with media.open_medium(tmp_path / "cu15") as files, Between(server.port, cut_after=2_000_000) as port:
        wanted = {f"C:\\medium\\{each.path.replace('/', chr(92))}": each for each in files.values()}
        for way in (port, None):
            with opened(server, way) as session:
                session.put_files(wanted)
    there = server.drive / "medium"
    assert {each.relative_to(there).as_posix() for each in there.rglob("*") if each.is_file()} == {
        each.relative_to(tmp_path / "cu15").as_posix() for each in (tmp_path / "cu15").rglob("*") if each.is_file()
    }
    for each in there.rglob("*"):
        assert each.is_dir() or each.read_bytes() == (tmp_path / "cu15" / each.relative_to(there)).read_bytes()


def test_a_copy_survives_lost_connections(server: Samba, package: Path) -> None:
    (server.drive / "update.msp.part").unlink(missing_ok=True)
    with Between(server.port, cut_after=6_000_000) as port, opened(server, port) as session:
        session.put_file(str(package), REMOTE)
    assert (server.drive / "update.msp.part").read_bytes() == package.read_bytes()


class Altering(Between):
    """Changes data that is sent to the host, and records the rest."""

    def __init__(self, port: int, old: bytes = b"", new: bytes = b"") -> None:
        super().__init__(port, old, new)
        self.sent = b""

    def _pump(self, source: socket.socket, target: socket.socket, answers: bool) -> None:
        super()._pump(source, target, not answers)

    def _pass(self, data: bytes, changeable: bool) -> bytes:
        self.sent += data if changeable else b""
        return super()._pass(data, changeable)


class Unsigned(Between):
    """Takes the signatures off the host's responses to a client that is logged on."""

    def __init__(self, port: int) -> None:
        super().__init__(port)
        self._received = b""

    def _pass(self, data: bytes, changeable: bool) -> bytes:
        if not changeable:
            return data
        self._received, passed = self._received + data, b""
        while len(self._received) >= 4 and len(self._received) >= (end := 4 + int.from_bytes(self._received[:4])):
            message, self._received = bytearray(self._received[:end]), self._received[end:]
            (command,) = struct.unpack_from("<H", message, 16)
            if message[4:8] == b"\xfeSMB" and command > 1 and message[20] & 8:
                message[20] &= ~8
                message[52:68] = bytes(16)
            passed += message
        return passed


@pytest.fixture(scope="module")
def older(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Samba]:
    """Yield a server like Windows Server 2008 R2, which cannot encrypt, and does not require signatures."""
    with samba(tmp_path_factory.mktemp("o"), signing="auto", protocols=("SMB2", "SMB2_10")) as running:
        yield running


def test_a_copy_is_encrypted_in_transit(server: Samba, tmp_path: Path) -> None:
    """The NTLM logon asks for signatures, without which Windows refuses it from May 2027 on (KB5135557)."""
    (tmp_path / "x.msp").write_bytes(b"what Microsoft has signed")
    between = Altering(server.port)
    with between as port, opened(server, port) as session:
        session.put_file(str(tmp_path / "x.msp"), "C:\\x.msp")
    assert (server.drive / "x.msp").read_bytes() == b"what Microsoft has signed"
    assert b"Microsoft" not in between.sent
    first = between.sent.index(b"NTLMSSP\0\x01\0\0\0")
    (flags,) = struct.unpack_from("<I", between.sent, first + 12)
    assert flags & 0x40000010 == 0x40000010


def test_a_copy_modified_in_transit_is_rejected(older: Samba, tmp_path: Path) -> None:
    (tmp_path / "x.msp").write_bytes(b"what Microsoft has signed")
    with Altering(older.port, b"Microsoft", b"Moriarty!") as port, opened(older, port) as session:
        with pytest.raises(CommandFailed):
            session.put_file(str(tmp_path / "x.msp"), "C:\\x.msp")
        assert b"Moriarty" not in (older.drive / "x.msp").read_bytes()


def test_a_response_without_its_signature_is_none(older: Samba, tmp_path: Path) -> None:
    """The library would accept it."""
    (tmp_path / "x.msp").write_bytes(b"what Microsoft has signed")
    with (
        Unsigned(older.port) as port,
        opened(older, port) as session,
        pytest.raises(Unreachable, match="signature could not be verified"),
    ):
        session.put_file(str(tmp_path / "x.msp"), "C:\\y.msp")
    assert not (older.drive / "y.msp").exists()


def test_copy_failures_raise_specific_errors(server: Samba, package: Path) -> None:
    with pytest.raises(Unreachable) as caught:
        opened(server, password="wrong").put_file(str(package), REMOTE)
    assert caught.value.why == LOGON_REFUSED
    with pytest.raises(Unreachable, match="dropped repeatedly"):
        opened(server, port=1).put_file(str(package), REMOTE)
    with pytest.raises(CommandFailed, match="no such administrative share"):
        opened(server).put_file(str(package), "Q:\\x")
    with pytest.raises(Refused, match="control node"):
        opened(server).put_file(f"{package}.gone", REMOTE)
    with pytest.raises(Refused, match="not a full path"):
        opened(server).put_file(str(package), "x")
    with pytest.raises(ReadOnlyViolation):
        opened(server, read_only=True).put_file(str(package), REMOTE)


def test_a_package_of_the_control_node_is_staged(
    server: Samba, package: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The test uses the connection like an action. The lab is the host, and Samba replaces its Server service."""
    lab = winrm_lab.begin(tmp_path, system=winrm_lab.TODAY)
    host, copy = lab.world.hosts["n1"], CopyingSession.put_file
    (server.drive / "updates").mkdir()

    def put_file(session: CopyingSession, local: str, remote: str) -> None:
        session.endpoint = Endpoint(ADDRESS, user=server.user, password=server.password)
        copy(session, local, remote)
        session.endpoint = endpoint
        host.files.write(remote, (server.drive / "updates" / remote.rsplit("\\", 1)[1]).read_bytes())

    monkeypatch.setattr(CopyingSession, "put_file", put_file)
    connection = connection_loader.get("mailops.exchange.winrm", PlayContext(), os.devnull)
    variables = {"inventory_hostname": "n1", "mailops_exchange_smb_port": server.port, "ansible_port": host.port}
    user = f"{lab.world.prefix}\\exadmin"
    connection.set_options(
        var_options={**variables, "ansible_host": host.address},
        direct={"remote_user": user, "password": lab.password("exadmin")},
    )
    digest = hashlib.sha256(package.read_bytes()).hexdigest()
    update = {"id": "x", "package": {"file": None, "path": None, "size": None, "verify": "sha256", "sha256": digest}}
    try:
        with connection.open_session(read_only=False) as session, connection.open_files(session) as files:
            endpoint = session.endpoint
            done = stage(session, update, str(package), "C:\\updates", files=files)
        assert done["changed"]
        assert done["after"]["staged"]
        assert host.files.read("C:\\updates\\update.msp") == package.read_bytes()
    finally:
        connection.close()
        lab.stop()


def test_a_share_with_an_account_of_its_own_is_read_from_here(server: Samba, package: Path) -> None:
    """The host itself could only open the share with a password in a file."""
    (server.drive / "updates").mkdir(exist_ok=True)
    shutil.copy(package, server.drive / "updates" / "update.exe")
    path, way = r"\\files\C$\updates\update.exe", {"share_address": ADDRESS}
    with Between(server.port, cut_after=4_000_000) as port:
        endpoint = rpc.Endpoint("", f"CONTOSO\\{server.user}", server.password, share_port=port, **way)
        with Share(endpoint, path) as share:
            found = share.file(path)
            assert found
            assert found.size == package.stat().st_size
            with found.open() as file:
                # As when it is copied on. A single call would read pieces of 8 kB.
                assert b"".join(iter(partial(file.read, 2**20), b"")) == package.read_bytes()
            assert share.file(r"\\files\C$\updates")
            assert share.file(r"\\files\C$\updates\none.exe") is None

    for wanted, password, said in (
        (path, "wrong", r"the share \\files\C$ cannot be opened as CONTOSO\{user}: the logon was refused"),
        (r"\\files\none\update.exe", server.password, "there is no such share"),
    ):
        endpoint = rpc.Endpoint("", f"CONTOSO\\{server.user}", password, share_port=server.port, **way)
        with Share(endpoint, wanted) as share, pytest.raises(CommandFailed) as caught:
            share.file(wanted)
        assert said.format(user=server.user) in caught.value.message


def test_a_read_modified_in_transit_is_rejected(older: Samba) -> None:
    """This matters for files without a known hash."""
    (older.drive / "local.map").write_bytes(b"what Microsoft has signed")
    path, user = r"\\files\C$\local.map", f"CONTOSO\\{older.user}"
    with Between(older.port, b"Microsoft", b"Moriarty!") as port:
        endpoint = rpc.Endpoint("", user, older.password, share_port=port, share_address=ADDRESS)
        with Share(endpoint, path) as share, pytest.raises(CommandFailed, match="signature could not be verified"):
            found = share.file(path)
            assert found
            with found.open() as file:
                file.read()
