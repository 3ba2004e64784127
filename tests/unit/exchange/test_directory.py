# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reading the directory: entries, and the lab's own LDAP server on a loopback address."""

import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from sansldap import LDAPResult, LDAPResultCode

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.protocols import ldap
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.directory_levels import prepared_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory import controller as directory
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.attributes import attributes_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.controller import (
    Directory,
    DirectoryError,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.entries import (
    describe_databases,
    describe_mail,
    describe_organizations,
    describe_servers,
    has_service_pack,
    is_at_version,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.ldap_errors import (
    ConnectionBroken,
    TlsFailed,
    WrongPassword,
    bind_refused_error,
    from_ldap_error,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.cumulative import (
    DIRECTORY_PARTS,
    unprepared_parts,
)
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession, StandingClock
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER

USER = "exadmin@contoso.example"


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(complete(CLUSTER)) as running:
        yield running


@pytest.fixture(scope="module")
def ca_file(lab: Lab, tmp_path_factory: pytest.TempPathFactory) -> str:
    path = tmp_path_factory.mktemp("ca") / "ca.pem"
    path.write_text(lab.authority.pem, encoding="ascii")
    return str(path)


def ldaps(lab: Lab) -> str:
    return f"ldaps://{lab.controller_address}:{lab.ldaps_port}"


@pytest.mark.parametrize("user", [USER, "CONTOSO\\exadmin"])
@pytest.mark.parametrize("protection", ["the logon", "StartTLS", "TLS"])
def test_servers_by_each_kind_of_connection(lab: Lab, ca_file: str, protection: str, user: str) -> None:
    uri = ldaps(lab) if protection == "TLS" else f"ldap://{lab.controller_address}:{lab.ldap_port}"
    found = Directory(
        uri, user, lab.password("exadmin"), ca_file=None if protection == "the logon" else ca_file
    ).servers()
    # The nodes of a cluster have no entries of their own, only their virtual server has one.
    assert set(found) == {"MBX1", "EVS1"}
    assert found["EVS1"] == {
        "name": "EVS1",
        "serial_number": "Version 6.5 (Build 7226.6: Service Pack 1)",
        "product": "2003",
        "service_pack": 1,
        "build": 7226,
        "front_end": False,
        "organization": "contoso",
        "administrative_group": "First Administrative Group",
        "fqdn": "evs1.contoso.example",
        **dict.fromkeys(["role", "site", "dag", "cumulative_update", "full_build"]),
    }


@pytest.mark.parametrize(
    ("dn", "organization", "group"),
    [
        (
            "CN=A,CN=Servers,CN=Nord\\, West,CN=Administrative Groups,CN=M\\2bM,CN=Microsoft Exchange,DC=x",
            "M+M",
            "Nord, West",
        ),
        (
            "CN=A,CN=Servers,CN=Ost\\5C,CN=Administrative Groups,CN=M\\C3\\BCller\\2C S\u00f6hne,DC=x",
            "M\u00fcller, S\u00f6hne",
            "Ost\\",
        ),
        ("CN=A,CN=Computers,DC=x", None, None),
        ("CN=A,CN=Servers,CN=B,CN=Administrative Groups", None, None),
        ("", None, None),
    ],
)
def test_organization_and_administrative_group_are_parsed_from_the_dn(
    dn: str, organization: str | None, group: str | None
) -> None:
    found = describe_servers([{"name": ["a"], "dn": [dn], "networkaddress": ["netbios:A", "ncacn_ip_tcp:A.X.example"]}])
    assert found["A"]["organization"] == organization
    assert found["A"]["administrative_group"] == group
    assert found["A"]["fqdn"] == "a.x.example"


def test_a_certificate_of_an_unknown_authority_is_refused(lab: Lab) -> None:
    with pytest.raises(DirectoryError, match="an untrusted CA") as caught:
        Directory(ldaps(lab), USER, lab.password("exadmin")).servers()
    assert "ca_file" in caught.value.remedy
    assert Directory(ldaps(lab), USER, lab.password("exadmin"), validate_certs=False).servers()


def test_a_wrong_password_is_one_sentence_without_it(lab: Lab, ca_file: str) -> None:
    with pytest.raises(DirectoryError, match="does not accept the logon") as caught:
        Directory(ldaps(lab), USER, "not-the-Password1", ca_file=ca_file).servers()
    assert "not-the-Password1" not in caught.value.message + caught.value.remedy
    assert "\n" not in caught.value.message


def test_whether_the_domain_lets_an_account_in(lab: Lab, ca_file: str) -> None:
    asked = Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=ca_file)
    password = lab.password("exsetup")
    for name in ("CONTOSO\\exsetup", "exsetup@contoso.example"):
        assert asked.logon(name, password)[0] is None
        assert asked.logon(name, "not-the-Password1")[0] == "the password is wrong, or there is no such account"
    assert asked.user == USER, "the reader's own logon stays"
    assert asked.servers(), "the reader's own logon stays"
    with pytest.raises(DirectoryError, match="cannot be read"):
        Directory("ldaps://127.0.0.1:9", USER, "x", ca_file=ca_file, timeout=2).logon("CONTOSO\\x", "y")


@pytest.mark.parametrize("right", [True, False])
def test_the_object_of_the_first_sp2_and_who_may_make_it(right: bool, tmp_path: Path) -> None:
    accounts = {"exsetup": {"not_organization_admin": not right}}
    with Lab(complete({**CLUSTER, "content_filter": False, "accounts": accounts})) as lab:
        authority = tmp_path / "ca.pem"
        authority.write_text(lab.authority.pem, encoding="ascii")
        asked = Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=str(authority))
        assert asked.organizations() == {"contoso": {"content_filter": False}}
        assert asked.logon("CONTOSO\\exsetup", lab.password("exsetup")) == (None, {"contoso": right})
        lab.world.directory_model.add_content_filter(lab.world.hosts["n1"])
        assert asked.organizations() == {"contoso": {"content_filter": True}}


def test_servers_with_the_connector_are_listed(tmp_path: Path) -> None:
    with Lab(complete({**CLUSTER, "directory_connector": {"host": "mbx1"}})) as lab:
        authority = tmp_path / "ca.pem"
        authority.write_text(lab.authority.pem, encoding="ascii")
        asked = Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=str(authority))
        assert asked.connectors() == ["MBX1"]


def test_objects_of_another_organisation_or_place_say_nothing() -> None:
    top = "CN=Message Delivery,CN=Global Settings,CN=A\\, B,CN=Microsoft Exchange,CN=Services,CN=Configuration,DC=x"
    rows = [{"dn": [top]}, {"dn": [f"CN=Our own filter,{top}"]}, {"dn": ["CN=UCE Content Filter,CN=Elsewhere,DC=x"]}]
    assert describe_organizations(rows) == {"A, B": {"content_filter": False, "may_add": False}}
    rows.append({"dn": [f"cn=uce content filter,{top}"]})
    assert describe_organizations(rows)["A, B"]["content_filter"] is True


@pytest.mark.parametrize(("trouble", "words"), [("locked", "locked out"), ("expired", "its password has expired")])
def test_the_reason_for_a_refused_logon_is_reported(trouble: str, words: str, tmp_path: Path) -> None:
    with Lab(complete({**CLUSTER, "accounts": {"exsetup": {trouble: True}}})) as lab:
        authority = tmp_path / "ca.pem"
        authority.write_text(lab.authority.pem, encoding="ascii")
        asked = Directory(ldaps(lab), "exsetup@contoso.example", lab.password("exsetup"), ca_file=str(authority))
        with pytest.raises(DirectoryError, match=words) as caught:
            asked.servers()
    assert "Active Directory" in caught.value.remedy


@pytest.mark.parametrize(
    ("code", "text", "words"),
    [
        (LDAPResultCode.SIZE_LIMIT_EXCEEDED, "", "sizeLimitExceeded"),
        (LDAPResultCode.REFERRAL, "0000202B: RefErr\0", r"referral \(0000202B: RefErr\)"),
    ],
)
def test_an_incomplete_response_is_an_error(
    lab: Lab, ca_file: str, monkeypatch: pytest.MonkeyPatch, code: LDAPResultCode, text: str, words: str
) -> None:
    """The entries that had been sent until then must not count as all."""
    search = ldap._Connection._search

    def incomplete(served: ldap._Connection, request: Any) -> Any:
        if "msExchExchangeServer" not in str(request.filter):
            return search(served, request)
        served.session.search_result_entry(request.message_id, "CN=EX1", [])
        return served._done(request, code, text)

    monkeypatch.setattr(ldap._Connection, "_search", incomplete)
    with pytest.raises(DirectoryError, match=words) as caught:
        Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=ca_file).servers()
    assert USER in caught.value.remedy


def test_an_account_that_may_not_read_the_root_entry(lab: Lab, ca_file: str) -> None:
    """The error has the reason of the refusal, and does not claim that the naming context is missing."""
    lab.world.faults.load([{"host": lab.controller, "on": "answer ldap", "do": "refused", "times": 1}])
    with pytest.raises(DirectoryError, match="does not show its root entry: insufficientAccessRights") as caught:
        Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=ca_file).servers()
    assert USER in caught.value.remedy


def broken(lab: Lab, *calls: int) -> None:
    """Break the connection during the calls with these numbers, counted from now."""
    done = lab.world.journal.count(lab.controller)
    lab.world.faults.load(
        [{"host": lab.controller, "on": f"call {done + call}", "do": "drop", "times": 1} for call in calls]
    )


def test_a_connection_that_breaks_is_made_again(lab: Lab, ca_file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(directory, "Clock", StandingClock)
    asked = Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=ca_file)
    # the bind, the root entry, the servers
    for call in (1, 2, 3):
        broken(lab, call)
        assert set(asked.servers()) == {"MBX1", "EVS1"}
    broken(lab, 3, 4, 5)
    assert asked.servers()
    # A password that the domain has not accepted yet is sent twice at most.
    broken(lab, 1, 2)
    with pytest.raises(DirectoryError, match="cannot be read"):
        Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=ca_file).servers()
    # A logon that only checks the account is not retried.
    broken(lab, 1)
    with pytest.raises(DirectoryError, match="cannot be read"):
        asked.logon(USER, lab.password("exadmin"))


def test_a_step_waits_for_the_directory_as_for_its_host(lab: Lab, ca_file: str) -> None:
    asked = Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=ca_file)
    asked.step_session = session = FakeSession()
    broken(lab, *range(1, 9))
    assert set(asked.servers()) == {"MBX1", "EVS1"}
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        asked.host, asked.port = closed.getsockname()
        begun = session.clock.now()
        with pytest.raises(DirectoryError, match="cannot be read: Connection refused"):
            asked.servers()
    assert session.clock.now() - begun == pytest.approx(600)


@pytest.mark.parametrize(
    ("uri", "port", "error", "words"),
    [
        ("ldaps://dc1", 636, TlsFailed(8, "EOF occurred in violation of protocol"), "no certificate"),
        ("ldaps://dc1", 636, TlsFailed("Connection reset by peer"), "no certificate"),
        ("ldaps://dc1", 636, ConnectionBroken("Connection reset by peer"), "cannot be read"),
        ("ldap://dc1", 389, TlsFailed(8, "EOF occurred in violation of protocol"), "no certificate"),
        ("ldaps://dc1:389", 389, TlsFailed(8, "EOF occurred in violation of protocol"), "does not use TLS"),
    ],
)
def test_a_connection_that_is_closed_as_tls_begins(uri: str, port: int, error: OSError, words: str) -> None:
    told = from_ldap_error(error, uri, "dc1", port, ldaps=uri.startswith("ldaps"))
    assert words in told.message
    assert told.remedy


def refusal(text: str) -> LDAPResult:
    return LDAPResult(LDAPResultCode.INVALID_CREDENTIALS, "", text, None)


def test_a_read_only_domain_controller_without_the_password() -> None:
    text = "80090308: LdapErr: DSID-0C0903A9, comment: AcceptSecurityContext error, data 54f, v1db1"
    told = bind_refused_error("ldaps://rodc1", USER, refusal(text))
    assert "read-only" in told.message
    assert "a writable domain controller" in told.remedy
    assert told.why == "", "nothing is wrong with the account"


def test_a_refusal_that_is_not_known_is_not_one_of_the_password() -> None:
    """Two refusals of a password would block the account for the whole run."""
    text = "80090308: LdapErr: DSID-0C0903A9, comment: AcceptSecurityContext error, data {}, v1db1"
    for code, wrong in (("51f", False), ("52e", True)):
        told = bind_refused_error("ldaps://dc1", USER, refusal(text.format(code)))
        assert isinstance(told, WrongPassword) is wrong


def test_an_unreachable_directory_is_reported(lab: Lab, ca_file: str) -> None:
    with pytest.raises(DirectoryError, match="cannot be read") as caught:
        Directory(f"ldaps://{lab.controller_address}:9", USER, "x", ca_file=ca_file, timeout=2).servers()
    assert "port" in caught.value.remedy


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"uri": "http://dc1"}, "not an LDAP address"),
        ({"uri": "dc1"}, "not an LDAP address"),
        ({"uri": "ldap://"}, "not an LDAP address"),
        ({"uri": "ldaps://dc1:x"}, "not an LDAP address"),
        ({"user": ""}, "are needed"),
        ({"password": ""}, "are needed"),
        ({"ca_file": "/nowhere/ca.pem"}, "does not exist"),
        ({"tls_minimum": "3"}, "not a TLS version"),
    ],
)
def test_arguments(change: dict[str, Any], message: str) -> None:
    with pytest.raises(DirectoryError, match=message) as caught:
        Directory(**{"uri": "ldaps://dc1", "user": USER, "password": "x", **change})
    assert caught.value.remedy


@pytest.mark.parametrize(
    ("folder", "mail"),
    [(r"E:\Mail", {"EX1": {"queues": [r"E:\Mail"], "pickup": r"E:\Mail"}}), (r"\\other\share", {})],
    ids=["local", "on another computer"],
)
def test_only_local_folders_of_the_smtp_service_are_believed(folder: str, mail: dict[str, Any]) -> None:
    entry = {
        "dn": ["CN=1,CN=SMTP,CN=Protocols,CN=EX1,CN=Servers"],
        "msexchsmtpqueuedirectory": [folder],
        "msexchsmtppickupdirectory": [folder],
    }
    assert describe_mail([entry]) == mail


def test_entries() -> None:
    found = describe_servers(
        [
            {"name": ["fe1"], "serialnumber": ["Version 6.5 (Build 7638.2: Service Pack 2)"], "serverrole": ["1"]},
            {"cn": ["Old"], "serialnumber": ["Version 5.5 (Build 2653.23: Service Pack 4)"], "serverrole": ["0"]},
            {"name": ["new"], "serialnumber": ["something else"]},
            {"serialnumber": ["Version 6.5 (Build 6944.4)"]},
        ]
    )
    assert set(found) == {"FE1", "OLD", "NEW"}
    assert found["FE1"]["front_end"] is True
    assert found["FE1"]["service_pack"] == 2
    assert found["OLD"]["product"] == "5.5"
    assert found["OLD"]["front_end"] is False
    assert found["NEW"]["product"] is None
    assert found["NEW"]["build"] is None
    assert found["NEW"]["service_pack"] is None


@pytest.mark.parametrize(
    ("serial", "told"),
    [
        ("Version 15.0 (Build 31497.2)", ("2013", "CU23", "15.0.1497.2")),
        ("Version 15.1 (Build 32507.6)", ("2016", "CU23", "15.1.2507.6")),
        ("Versione 15.2 (build 31748.10)", ("2019", "CU15", "15.2.1748.10")),
        ("Version 15.2 (Build 32562.17)", ("se", "RTM", "15.2.2562.17")),
        # A build that is missing from the table still has a product.
        ("Version 15.2 (Build 30986.5)", ("2019", None, "15.2.986.5")),
        ("Version 14.3 (Build 30123.4)", (None, None, None)),
        ("", (None, None, None)),
    ],
)
def test_versions_since_2013(serial: str, told: tuple[str | None, ...]) -> None:
    found = describe_servers([{"name": ["ex1"], "serialnumber": [serial]}])["EX1"]
    assert tuple(found[key] for key in ("product", "cumulative_update", "full_build")) == told
    assert found["build"] == (int(serial.rpartition(".")[0][-5:]) if serial else None), "as it has always been"


@pytest.mark.parametrize(
    ("serial", "yes", "no"),
    [
        (
            "Version 15.2 (Build 31748.10)",
            ["CU15", "cu15", "exchange2019-cu15", "15.2.1748.10", "15.2.1748.55", 0],
            ["CU14", "RTM", "exchange2016-cu15", "15.2.1544.4", 1],
        ),
        ("Version 15.2 (Build 32562.17)", ["RTM", "exchangese-rtm"], ["CU15", "exchange2019-rtm"]),
        ("Version 6.5 (Build 7638.2: Service Pack 2)", [2, "2"], [1, None, "CU15", "15.2.1748.10"]),
        ("", [None], [0, "CU15", "RTM", "15.2.1748.10"]),
    ],
)
def test_a_server_is_compared_with_its_expected_version(serial: str, yes: list[Any], no: list[Any]) -> None:
    entry = describe_servers([{"name": ["ex1"], "serialnumber": [serial]}])["EX1"]
    assert [wanted for wanted in [*yes, *no] if is_at_version(entry, wanted)] == yes
    with pytest.raises(ValueError, match="neither a service pack nor a cumulative update"):
        is_at_version(entry, "the newest")


def test_a_replication_conflict_entry_is_not_a_server() -> None:
    place = "CN=Servers,CN=First,CN=Administrative Groups,CN=contoso,DC=x"
    twice = "EX1\\0ACNF:8d0f1b1e-0d1c-4b0e-9c62-0a6f4f6f3f5b"
    rows = [
        {"name": ["EX1"], "dn": [f"CN=EX1,{place}"]},
        {"name": [twice.replace("\\0A", "\n")], "dn": [f"CN={twice},{place}"]},
    ]
    assert set(describe_servers(rows)) == {"EX1"}


def test_names_of_attributes_may_carry_an_option() -> None:
    raw = {"networkAddress": [], "networkAddress;range=0-1499": [b"netbios:A", b"ncacn_ip_tcp:a.x.example"]}
    found = attributes_of({"dn": "CN=A", "raw_attributes": {**raw, "NAME": [b"a"]}})
    assert describe_servers([found])["A"]["fqdn"] == "a.x.example"


def test_databases_are_listed_under_their_server() -> None:
    owner = "CN=mbx1,CN=Servers,CN=First Administrative Group,CN=Administrative Groups,DC=contoso,DC=example"
    found = describe_databases(
        [
            {"name": ["Mailbox Store"], "msexchowningserver": [owner], "msexchedbfile": ["D:\\mdbdata\\priv1.edb"]},
            {"cn": ["Archive"], "msexchowningserver": [owner], "msexchedbfile": ["D:\\mdbdata\\arc.edb"]},
            {"name": ["without a file"], "msexchowningserver": [owner]},
            {"name": ["without an owner"], "msexchedbfile": ["D:\\mdbdata\\lost.edb"]},
        ]
    )
    usual = {"storage_group": "", "public": False, "recovery": False, "mount_at_startup": True}
    assert found == {
        "MBX1": [
            {"name": "Archive", "file": "D:\\mdbdata\\arc.edb", **usual},
            {"name": "Mailbox Store", "file": "D:\\mdbdata\\priv1.edb", **usual},
        ]
    }


@pytest.mark.parametrize(
    ("attributes", "expected"),
    [
        ({"dn": ["CN=Sales,CN=North\\, East,CN=InformationStore,CN=MBX1"]}, {"storage_group": "North, East"}),
        ({"objectclass": ["top", "msExchMDB", "msExchPublicMDB"]}, {"public": True}),
        ({"objectclass": ["top", "msExchMDB", "msExchPrivateMDB"]}, {"public": False}),
        ({"msexchorigmdb": ["CN=Sales,CN=First Storage Group"]}, {"recovery": True}),
        ({"msexchedboffline": ["TRUE"]}, {"mount_at_startup": False}),
        ({"msexchedboffline": ["FALSE"]}, {"mount_at_startup": True}),
    ],
)
def test_a_store_has_its_group_and_its_flags(attributes: dict[str, list[str]], expected: dict[str, object]) -> None:
    entry = {"name": ["Sales"], "msexchowningserver": ["CN=MBX1"], "msexchedbfile": ["D:\\sales.edb"], **attributes}
    (store,) = describe_databases([entry])["MBX1"]
    assert expected.items() <= store.items()


@pytest.mark.parametrize(
    ("entry", "expected"),
    [
        ({"product": "2003", "service_pack": 2, "build": 7638}, True),
        ({"product": "2003", "service_pack": 2, "build": 7656}, True),
        ({"product": "2003", "service_pack": 1, "build": 7638}, False),
        ({"product": "2003", "service_pack": 2, "build": 7226}, False),
        ({"product": "2003", "service_pack": None, "build": None}, False),
        ({"product": "2000", "service_pack": 3, "build": 9999}, False),
        (None, False),
    ],
)
def test_evidence(entry: dict[str, Any] | None, expected: bool) -> None:
    assert has_service_pack(load()["exchange2003-sp2"], entry) is expected


@pytest.mark.parametrize(
    ("estate", "numbers", "ready"),
    [
        ({}, {"schema": 17003, "organization": 16762, "domain": 13243}, ["exchange2019-cu14"]),
        (
            {"directory": {"prepared_for": "exchange2019-cu15"}},
            {"schema": 17003, "organization": 16763, "domain": 13243},
            ["exchange2019-cu15", "exchangese-rtm"],
        ),
        (
            {"directory": {"prepared_for": "exchange2016-cu23"}},
            {"schema": 15334, "organization": 16223, "domain": 13243},
            ["exchange2016-cu23"],
        ),
    ],
)
def test_the_preparation_level_of_the_directory_is_read(
    estate: dict[str, Any], numbers: dict[str, int], ready: list[str], tmp_path: Path
) -> None:
    with Lab(complete({"hosts": {"ex1": {"product": "2019", "build": "15.2.1544.25"}}, **estate})) as lab:
        authority = tmp_path / "ca.pem"
        authority.write_text(lab.authority.pem, encoding="ascii")
        found = Directory(
            ldaps(lab), USER, lab.password("exadmin"), ca_file=str(authority)
        ).preparation_and_unreadable_parts()[0]
    assert found == numbers
    assert prepared_for(found) == ready


def test_a_directory_that_was_never_prepared(lab: Lab, ca_file: str) -> None:
    found = Directory(ldaps(lab), USER, lab.password("exadmin"), ca_file=ca_file).preparation_and_unreadable_parts()[0]
    assert found == dict.fromkeys(DIRECTORY_PARTS)
    assert prepared_for(found) == []


def test_missing_directory_preparation_for_a_cumulative_update_is_listed() -> None:
    wanted = {"schema": 17003, "organization": 16763, "domain": 13243}
    assert unprepared_parts(wanted, wanted) == []
    assert unprepared_parts(wanted, {"schema": 17003, "organization": 16762, "domain": None}) == [
        "organization",
        "domain",
    ]
