# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modern servers of the lab by SMB 3. Samba's client and that of smbprotocol are independent of the lab's server."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.protocols.smb_status import Status
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.smb.connection import SmbConnection
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.smb.errors import SmbStatus
from ansible_collections.mailops.exchange.tests.support.sessions.smb_clients import calls, host, make, run, samba

HOSTS = {"ex1": {"os": "server2022", "product": "se"}}


@pytest.fixture
def lab() -> Iterator[Lab]:
    """Yield a lab, and check that it had no errors of its own."""
    with make(hosts=HOSTS, update=[]) as running:
        yield running
        assert running.trouble == []


def connect(lab: Lab, user: str = "exadmin", password: str | None = None) -> SmbConnection:
    return SmbConnection(
        *(host(lab, "ex1").address, lab.smb_port, "ex1", f"CONTOSO\\{user}", password or lab.password(user), "ntlm")
    )


@pytest.mark.parametrize("protection", ["encrypt", "sign"])
def test_sambas_client_writes_a_file(lab: Lab, tmp_path: Path, protection: str) -> None:
    (tmp_path / "one.bin").write_bytes(os.urandom(3_000_000))
    client = (samba("smbclient"), f"//{host(lab, 'ex1').address}/C$", "-p", str(lab.smb_port))
    logon = ("-U", f"CONTOSO\\exadmin%{lab.password('exadmin')}", f"--client-protection={protection}")
    said = run(*client, *logon, "-c", "put one.bin", cwd=tmp_path)
    assert host(lab, "ex1").files.read("C:\\one.bin") == (tmp_path / "one.bin").read_bytes(), said
    assert ("smb write C:\\one.bin", 0, True) in calls(lab, "ex1")
    assert "LOGON_FAILURE" in run(*client, "-U", "CONTOSO\\exadmin%wrong", "-c", "exit")


def test_a_file_there_and_back(lab: Lab) -> None:
    data = os.urandom(3_000_000)
    connection = connect(lab)
    connection.make_folder("C$", "new")
    file = connection.open_to_write("C$", "new\\one.bin", replace=True)
    for place in range(0, len(data), connection.piece):
        connection.write(file, data[place : place + connection.piece], place)
    connection.close_file(file)
    assert host(lab, "ex1").files.read("C:\\new\\one.bin") == data
    file = connection.open_to_read("C$", "new\\one.bin")
    assert file.end_of_file == len(data)
    assert connection.read(file, 2_500_000, 2**20) == data[2_500_000:]
    connection.close()


def test_errors(lab: Lab) -> None:
    connection = connect(lab)
    refused = {
        Status.OBJECT_NAME_NOT_FOUND: lambda: connection.open_to_read("C$", "missing.txt"),
        Status.OBJECT_PATH_NOT_FOUND: lambda: connection.open_to_read("C$", "missing\\one.txt"),
        Status.BAD_NETWORK_NAME: lambda: connection.connect_share("Q$"),
        Status.LOGON_FAILURE: lambda: connect(lab, password="wrong"),
        Status.ACCESS_DENIED: lambda: connect(lab, "updshare").connect_share("C$"),
    }
    for status, action in refused.items():
        with pytest.raises(SmbStatus) as caught:
            action()
        assert caught.value.status == status
