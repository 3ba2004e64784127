# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tickets of a real MIT KDC give access to Exchange's remote shell and to a host's WinRM service."""

import os
import subprocess
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.lockout_guard import try_on_one_host_first
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import Endpoint, RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.forest import Forest
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.ldap_errors import DirectoryError
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import NoCredential, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import WinrmSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import kerberos_file

from ...support.estates.exchange_site import PASSWORD, Site, served
from ...support.services import kdc
from ...support.services.slapd import free_port
from ...support.sessions.wire_clients import make

pytest.importorskip("gssapi", reason="Kerberos' libraries are not there (make kerberos)")
pytest.importorskip("krb5", reason="Kerberos' libraries are not there (make kerberos)")
pytestmark = pytest.mark.skipif(bool(kdc.missing()), reason=f"no {kdc.missing()} (Debian: krb5-kdc, krb5-admin-server)")

EX1 = "ex1.contoso.example"
MBX1 = "mbx1.contoso.example"
MBX2 = "mbx2.contoso.example"
DC1 = "dc1.contoso.example"


@pytest.fixture(scope="module")
def realm(tmp_path_factory: pytest.TempPathFactory) -> Iterator[kdc.Realm]:
    folder = tmp_path_factory.mktemp("kdc")
    services = [f"HTTP/{EX1}", f"HTTP/{MBX1}", f"HOST/{MBX2}", f"ldap/{DC1}"]
    serving = kdc.realm(folder, "CONTOSO.EXAMPLE", {"exadmin": PASSWORD}, services)
    with serving as running, pytest.MonkeyPatch.context() as patch:
        for name, value in running.environment.items():
            patch.setenv(name, value)
        yield running


@pytest.fixture(scope="module")
def site(realm: kdc.Realm) -> Iterator[Site]:
    """Yield endpoints that offer only Kerberos, which is the state after setup."""
    with served(offered=("Kerberos",)) as running:
        yield running


def shell(site: Site, **options: Any) -> ExchangeShell:
    settings = {"port": site.http, "path": "PowerShell", "auth": "kerberos", "kerberos_hostname": EX1, **options}
    return ExchangeShell(RemoteShell([Endpoint(site.addresses["ex1"], **settings)]))


def test_a_password_gets_the_ticket(site: Site) -> None:
    with shell(site, user="exadmin@CONTOSO.EXAMPLE", password=PASSWORD) as opened:
        assert len(opened.ask("Get-ExchangeServer")) == 3
        assert len(opened.ask("Get-ServerComponentState", Identity="ex1")) == 34


def test_a_ticket_of_kinit_is_enough(site: Site) -> None:
    kinit = kdc.program("kinit")
    if not kinit:
        pytest.skip("no kinit (Debian: krb5-user)")
    subprocess.run([kinit, "exadmin"], input=f"{PASSWORD}\n", text=True, check=True, capture_output=True)
    with shell(site) as opened:
        assert len(opened.ask("Get-ExchangeServer")) == 3


def test_without_a_ticket_there_is_no_logon(site: Site, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("KRB5CCNAME", f"FILE:{tmp_path}/none")
    with shell(site) as opened, pytest.raises(Unreachable, match="there is no ticket") as refused:
        opened.ask("Get-ExchangeServer")
    assert "kinit" in refused.value.remedy


@pytest.mark.parametrize(
    ("options", "text", "remedy"),
    [
        ({"password": "wrong-1"}, "the password is wrong", "correct the password"),
        ({"user": "exadmim@CONTOSO.EXAMPLE"}, "does not know the user", r"DOMAIN\name"),
        ({"user": "exadmin@FABRIKAM.EXAMPLE"}, "no KDC of the user's realm", "name@REALM"),
        ({"kerberos_hostname": "ex7.contoso.example"}, "does not know the server", "FQDN"),
    ],
)
def test_kerberos_errors_are_reported_with_a_remedy(
    site: Site, options: dict[str, Any], text: str, remedy: str
) -> None:
    way = {"user": "exadmin@CONTOSO.EXAMPLE", "password": PASSWORD, **options}
    with shell(site, **way) as opened, pytest.raises(Unreachable, match=text) as refused:
        opened.ask("Get-ExchangeServer")
    assert remedy in refused.value.remedy
    assert "wrong-1" not in str(refused.value)


@pytest.mark.parametrize("auth", ["kerberos", "negotiate"])
def test_the_domain_sees_a_wrong_password_once(realm: kdc.Realm, site: Site, tmp_path: Path, auth: str) -> None:
    """This holds for any number of servers, and even if NTLM is allowed."""
    user, log = "exadmin@CONTOSO.EXAMPLE", Path(realm.environment["KRB5_CONFIG"]).with_name("kdc.log")

    def refused() -> int:
        return log.read_text(encoding="utf-8").count("PREAUTH_FAILED")

    with shell(site, auth=auth, user=user, password=PASSWORD) as opened:
        assert len(opened.ask("Get-ExchangeServer")) == 3
    before = refused()
    for name, words in (
        ("ex1", "the password is wrong"),
        ("ex2", "was not tried here after ex1 had"),
        ("ex3", "after"),
    ):
        trying = partial(try_on_one_host_first, tmp_path, user, "wrong-1", name)
        mistyped = shell(site, auth=auth, user=user, password="wrong-1", trying=trying)
        with mistyped as opened, pytest.raises(Unreachable, match=words):
            opened.ask("Get-ExchangeServer")
    assert refused() == before + 1


def test_another_controller_gives_the_ticket_while_one_is_away(realm: kdc.Realm, tmp_path: Path) -> None:
    """`begin` writes this file if DNS does not name the domain controllers."""
    kinit = kdc.program("kinit")
    if not kinit:
        pytest.skip("no kinit (Debian: krb5-user)")
    served = Path(realm.environment["KRB5_CONFIG"]).read_text(encoding="ascii")
    there = served.partition("\nkdc = ")[2].splitlines()[0]
    text = str(kerberos_file.render({"contoso.example": ["dc1.contoso.example", "dc2.contoso.example"]}, []))
    text = text.replace("dc1.contoso.example", f"127.0.0.1:{free_port()}").replace("dc2.contoso.example", there)
    (tmp_path / "krb5.conf").write_text(text, encoding="ascii")
    environment = {**os.environ, "KRB5_CONFIG": f"{tmp_path}/krb5.conf", "KRB5CCNAME": f"FILE:{tmp_path}/tickets"}
    done = subprocess.run(
        [kinit, "exadmin@CONTOSO.EXAMPLE"], input=f"{PASSWORD}\n", text=True, env=environment, capture_output=True
    )
    assert done.returncode == 0, done.stderr


def test_a_host_takes_the_ticket_too(realm: kdc.Realm) -> None:
    with make() as lab:
        host = lab.world.hosts["mbx1"]
        way = {"user": "exadmin@CONTOSO.EXAMPLE", "password": PASSWORD, "auth": "kerberos", "kerberos_hostname": MBX1}
        with WinrmSession(Endpoint(host.address, host.port, **way)) as session:
            assert session.run("hostname", changes=False).stdout.strip().lower() == "mbx1"


@pytest.mark.parametrize("auth", ["kerberos", "negotiate"])
def test_the_remedy_helps_if_another_account_holds_the_service_name(realm: kdc.Realm, auth: str) -> None:
    # The domain knows the name, and the server lacks its key.
    order = f"add_principal -randkey HTTP/{MBX2}"
    subprocess.run([kdc.program("kadmin.local") or "", "-q", order], capture_output=True, check=True)
    with make() as lab:
        host = lab.world.hosts["mbx2"]
        way = {"user": "exadmin@CONTOSO.EXAMPLE", "password": PASSWORD, "auth": auth, "kerberos_hostname": MBX2}
        with pytest.raises(Unreachable) as refused, WinrmSession(Endpoint(host.address, host.port, **way)) as session:
            session.run("hostname", changes=False)
        assert "mailops_exchange_kerberos_service: HOST" in refused.value.remedy

        with WinrmSession(Endpoint(host.address, host.port, kerberos_service="HOST", **way)) as session:
            assert session.run("hostname", changes=False).stdout.strip().lower() == "mbx2"


def test_negotiate_over_tls_tries_a_wrong_password_once(realm: kdc.Realm) -> None:
    """This is the default of Ansible's psrp. NTLM would count towards a lockout, too."""
    with make() as lab:
        way = {"user": "exadmin@CONTOSO.EXAMPLE", "auth": "negotiate", "kerberos_hostname": MBX1}
        tls = partial(Endpoint, lab.world.hosts["mbx1"].address, lab.https_port, "https", cert_validation=False, **way)
        with WinrmSession(tls(password=PASSWORD)) as session:
            assert session.run("hostname", changes=False).stdout.strip().lower() == "mbx1"
        with WinrmSession(tls(password="wrong-1")) as session, pytest.raises(NoCredential, match="password is wrong"):
            session.run("hostname", changes=False)


def test_the_directory_gets_a_ticket_or_no_logon(realm: kdc.Realm) -> None:
    """The KDC has no ticket for a domain controller by another name."""
    with make() as lab:
        uri = f"ldap://{lab.controller_address}:{lab.ldap_port}"
        directory = Forest(uri, "exadmin@CONTOSO.EXAMPLE", PASSWORD, kerberos_only=True)
        directory.name = DC1
        assert "MBX1" in directory.servers()
        directory.name = "dc2.contoso.example"
        with pytest.raises(DirectoryError, match="NTLM is not tried") as caught:
            directory.servers()
        assert "use the server's FQDN from Active Directory" in caught.value.remedy
