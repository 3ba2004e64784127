# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages are copied to a host without NTLM, by tickets of an MIT KDC for a real Samba."""

import getpass
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.copying import CopyingSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint

from ...support.services import kdc
from .samba import ADDRESS, Samba, missing, samba

pytest.importorskip("gssapi", reason="Kerberos' libraries are not there (make kerberos)")
pytestmark = [
    pytest.mark.skipif(bool(kdc.missing()), reason=f"no {kdc.missing()} (Debian: krb5-kdc, krb5-admin-server)"),
    pytest.mark.skipif(bool(missing()), reason=f"not installed: {', '.join(missing())} (Debian package samba)"),
]
EX1 = "ex1.contoso.example"
PASSWORD = "Lab-only 1"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Samba]:
    """Yield the server. Samba requires a user of the system, which is the one who runs the test."""
    users, services = {getpass.getuser(): PASSWORD}, [f"cifs/{EX1}"]
    with (
        kdc.realm(tmp_path_factory.mktemp("k"), "CONTOSO.EXAMPLE", users, services) as realm,
        pytest.MonkeyPatch.context() as patch,
    ):
        for name, value in realm.environment.items():
            patch.setenv(name, value)
        more = f"realm = {realm.name}\nkerberos method = dedicated keytab\nntlm auth = disabled\n"
        more += f"dedicated keytab file = {realm.environment['KRB5_KTNAME']}\n"
        with samba(tmp_path_factory.mktemp("s"), protocols=("SMB2", "SMB3"), more=more) as running:
            yield running


def opened(server: Samba, **options: str) -> CopyingSession:
    way = {"user": f"{getpass.getuser()}@CONTOSO.EXAMPLE", "password": PASSWORD, "kerberos_hostname": EX1, **options}
    return CopyingSession(Endpoint(ADDRESS, **{"auth": "kerberos", **way}), server.port, host="ex1", poll_interval=0.1)


def test_a_ticket_is_the_logon(server: Samba, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(CopyingSession, "file_size", lambda session, path: None)
    (tmp_path / "update.msp").write_bytes(b"what Microsoft has signed")
    with opened(server) as session:
        session.try_copying()
        session.put_file(str(tmp_path / "update.msp"), r"C:\update.msp")
    assert (server.drive / "update.msp").read_bytes() == b"what Microsoft has signed"


def test_kerberos_errors_are_reported(server: Samba) -> None:
    with pytest.raises(Unreachable, match=r"no ticket for cifs/ex1\.contoso\.example: the password is wrong"):
        opened(server, password="wrong-1").try_copying()
    with pytest.raises(Unreachable, match="the realm does not know the server by this name"):
        opened(server, kerberos_hostname="ex7.contoso.example").try_copying()


def test_negotiate_takes_the_ticket_and_tries_a_wrong_password_once(server: Samba) -> None:
    """This server has NTLM disabled."""
    with opened(server, auth="negotiate") as session:
        session.try_copying()
    with pytest.raises(Unreachable, match="the password is wrong"):
        opened(server, auth="negotiate", password="wrong-1").try_copying()
