# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host that claims to be Windows Server 2003 does not get a weaker logon than the inventory has chosen."""

import os
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.shares import OpenedShare
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import session as winrm
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Connection
from ansible_collections.mailops.exchange.tests.support.sessions.reverse_proxy import Front
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import OLD, TODAY, begin

pytestmark = pytest.mark.ci


class Renaming(Front):
    """Changes the version of Windows' web server in each answer, as an attacker between control node and host could."""

    def _message(self, source: Any, heard: Callable[[bytes], None]) -> bytes:
        return super()._message(source, heard).replace(b"Microsoft-HTTPAPI/2.0", b"Microsoft-HTTPAPI/1.0", 1)


@pytest.fixture
def smb() -> Iterator[Front]:
    """Yield an SMB port that only counts connections."""
    with Front() as port:
        yield port


@pytest.fixture(params=[TODAY, OLD])
def lab(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Lab]:
    """Yield a lab of one host with a folder of earlier runs, whose owner is requested.

    The lab has no KDC, so NTLM replaces Kerberos for HTTP only.
    """
    lab = begin(tmp_path, system=str(request.param))
    host, user = lab.world.hosts["n1"], rf"{lab.world.prefix}\exadmin"
    host.files.make_dirs(rf"{host.system_root}\mailops")
    monkeypatch.setattr(
        winrm, "Connection", lambda endpoint, clock: Connection(replace(endpoint, auth="ntlm", user=user), clock)
    )
    yield lab
    lab.stop()


def connection(lab: Lab, http: Front, smb: Front, transport: str = "kerberos", **more: Any) -> Any:
    """Return the connection of an inventory that has chosen Kerberos, unless another transport is given."""
    found = connection_loader.get("mailops.exchange.winrm", PlayContext(), os.devnull)
    variables = {"inventory_hostname": "n1", "ansible_host": "127.0.0.1", "mailops_exchange_transport": transport}
    ports = {"ansible_port": http.port, "mailops_exchange_smb_port": smb.port}
    found.set_options(
        var_options={**variables, **ports, "mailops_exchange_time_scale": 0, **more},
        direct={"remote_user": "exadmin@CONTOSO.EXAMPLE", "password": lab.password("exadmin")},
    )
    return found


@pytest.mark.parametrize("read_only", [True, False])
def test_no_logon_by_ntlm_arrives_at_the_smb_port(lab: Lab, smb: Front, read_only: bool) -> None:
    host = lab.world.hosts["n1"]
    with Renaming((host.address, host.port)) as http:
        found = connection(lab, http, smb)
        with found.open_session(read_only) as session:
            assert session.read_text(session.run_path(r"roll\services.json")) is None
            if not read_only:
                session.make_dir(session.run_path("roll"))
            if host.os == TODAY:
                assert found.open_files(session).copies_files
            else:
                with pytest.raises(Refused, match="mailops_exchange_transport is kerberos") as refused:
                    found.open_files(session)
                assert "mailops_exchange_transport: ntlm" in refused.value.remedy
    assert smb.connections == 0


@pytest.mark.parametrize("lab", [TODAY], indirect=True)
def test_a_changed_header_brings_no_password_onto_a_command_line(lab: Lab, smb: Front) -> None:
    host, prefix = lab.world.hosts["n1"], lab.world.prefix
    with (
        Renaming((host.address, host.port)) as http,
        connection(lab, http, smb).open_session(read_only=False) as session,
    ):
        Job(session, session.run_path("x"), "mailops-x").start(["ver"], rf"{prefix}\exsetup", lab.password("exsetup"))
        with OpenedShare(session, r"\\dc1\updates\E3SP2ENG.EXE", rf"{prefix}\updshare", lab.password("updshare")):
            pass
    calls = [entry["call"] for entry in lab.world.journal.entries]
    assert any("RegisterByXml" in call for call in calls)
    assert not any(word in call for call in calls for word in ("/rp", "/user:"))


@pytest.mark.parametrize("lab", [TODAY], indirect=True)
@pytest.mark.parametrize("transport", ["kerberos", "ntlm"])
@pytest.mark.parametrize(
    "said", [{"mailops_exchange_update": ["exchange-newest-su"]}, {"group_names": ["exchange_2019"]}]
)
def test_a_server_that_contradicts_the_inventory_is_refused(
    lab: Lab, smb: Front, transport: str, said: dict[str, Any]
) -> None:
    host = lab.world.hosts["n1"]
    with Renaming((host.address, host.port)) as http:
        found = connection(lab, http, smb, transport, **said)
        with (
            pytest.raises(Refused, match="but the inventory says a later version"),
            found.open_session(read_only=True) as session,
        ):
            session.read_text(session.run_path(r"roll\services.json"))
            session.processes()
    assert smb.connections == 0


LOGONS = {
    "a modern update": ("exadmin@CONTOSO.EXAMPLE", {"mailops_exchange_update": ["exchange-newest-su"]}, "kerberos"),
    "a modern group": ("exadmin@contoso.example", {"group_names": ["exchange_se"]}, "kerberos"),
    "an old update": ("exadmin@CONTOSO.EXAMPLE", {"mailops_exchange_update": ["exchange2003-sp2"]}, "ntlm"),
    "an unknown version": ("exadmin@CONTOSO.EXAMPLE", {}, "ntlm"),
    "DOMAIN\\name": ("CONTOSO\\exadmin", {"group_names": ["exchange_se"]}, "ntlm"),
    "on request": (
        "exadmin@CONTOSO.EXAMPLE",
        {"group_names": ["exchange_se"], "mailops_exchange_transport": "ntlm"},
        "ntlm",
    ),
}


@pytest.mark.parametrize(("user", "variables", "logon"), LOGONS.values(), ids=LOGONS)
def test_the_logon_that_follows_from_the_name(user: str, variables: dict[str, Any], logon: str) -> None:
    found = connection_loader.get("mailops.exchange.winrm", PlayContext(), os.devnull)
    found.set_options(
        var_options={"inventory_hostname": "ex1", **variables}, direct={"remote_user": user, "password": "secret"}
    )
    assert found.open_session(read_only=True).endpoint.auth == logon
