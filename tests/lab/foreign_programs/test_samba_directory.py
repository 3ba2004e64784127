# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection reads a real domain controller, Samba's, with accounts that may read everything, half or nothing."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import directory_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.forest import Forest
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.ldap_errors import (
    LdapBindRefused,
    WrongPassword,
)
from ansible_collections.mailops.exchange.tests.lab.foreign_programs.samba_directory import (
    ADDRESS,
    BASE,
    CONFIGURATION,
    DOMAIN,
    PASSWORD,
    SCHEMA,
    Controller,
    domain_controller,
    missing,
)
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run

pytestmark = pytest.mark.skipif(bool(missing()), reason=missing())

EXCHANGE = f"CN=Microsoft Exchange,CN=Services,{CONFIGURATION}"
ORGANIZATION = f"CN=Müller\\, Söhne,{EXCHANGE}"
GROUPS = f"CN=Administrative Groups,{ORGANIZATION}"
SERVERS = f"CN=Servers,CN=First,{GROUPS}"
OBJECTS = f"CN=Microsoft Exchange System Objects,{BASE}"
# Identifier of objectVersion [V, MS-ADA2].
VERSION = "16775848-47f3-11d1-a9c3-0000f80367c1"
NUMBERS = {"schema": 15334, "organization": 16223, "domain": 13243}


@pytest.fixture(scope="module")
def controller(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Controller]:
    """Yield a domain without Exchange, and with three accounts."""
    with domain_controller(tmp_path_factory.mktemp("dc")) as running:
        yield running


def read(user: str, **options: Any) -> dict[str, Any]:
    """Return the result of directory_info for an account."""
    arguments = {"uri": f"ldaps://{ADDRESS}", "user": f"{user}@{DOMAIN}", "password": PASSWORD, "validate_certs": False}
    result: dict[str, Any] = run(directory_info.ActionModule, {**arguments, **options})
    assert not result["failed"], result
    return result


def test_each_account_gets_the_directory_data_that_it_may_read(controller: Controller) -> None:
    """The steps are those of a site that gets Exchange. They share a domain, which takes half a minute to create."""
    identifiers = {name: controller.account(name) for name in ("reader", "half", "blind")}
    for there in range(2):
        found = read("reader")
        assert found["directory"]["exchange"] is False
        assert found["directory"]["preparation"] is None
        assert "has no Exchange organization" in found["msg"]
        if not there:
            controller.add(EXCHANGE, "container")
    install(controller)

    found = read("reader", updates=["exchange2016-cu23", "exchange-2023-03-su"], addresses={"dc1": ADDRESS})[
        "directory"
    ]
    assert found["servers"]["EX1"]["organization"] == "Müller, Söhne"
    assert found["servers"]["EX1"]["cumulative_update"] == "CU23"
    assert found["servers"]["EX1"]["full_build"] == "15.1.2507.6"
    assert {part: found["preparation"][part] for part in NUMBERS} == NUMBERS
    assert found["preparation"]["unknown"] == []
    assert [each["numbers"] for each in found["preparation"]["controllers"]] == [NUMBERS]
    (domain,) = found["preparation"]["domains"]
    assert domain["name"] == DOMAIN
    assert domain["exchange"] is True
    assert domain["hardened"] is None
    assert "do not have what it adds" in domain["problem"], "its permissions were read"

    # One account cannot read the version number, and the other can read only names.
    for dn in (ORGANIZATION, OBJECTS):
        controller.permit(dn, f"(OD;;RP;{VERSION};;{identifiers['half']})")
        controller.permit(dn, f"(D;;RP;;;{identifiers['blind']})")
    for user in ("half", "blind"):
        result = read(user, updates=["exchange2016-cu23"], addresses={"dc1": ADDRESS})
        preparation = result["directory"]["preparation"]
        assert result["directory"]["exchange"] is True
        assert preparation["schema"] == 15334, user
        assert preparation["unknown"] == ["organization", "domain"], user
        assert preparation["prepared_for"] == []
        assert preparation["controllers"][0]["numbers"] is None
        assert "may not read objectVersion" in result["msg"]

    harden(controller)
    (domain,) = read("reader", updates=["exchange-2023-03-su"])["directory"]["preparation"]["domains"]
    assert domain["hardened"] is True
    assert domain["problem"] is None


def test_the_groups_of_an_account_are_read(controller: Controller) -> None:
    forest = Forest(f"ldaps://{ADDRESS}", controller.user, PASSWORD, validate_certs=False)
    for user in (controller.user, "CONTOSO\\Administrator"):
        groups = forest.membership_of(user, PASSWORD)[0]
        assert groups, user
        assert {512, 518, 519} <= set(groups), user
    for name, own in (("CONTOSO", True), ("contoso.example", True), ("CHILD", False), ("child.contoso.example", False)):
        assert (
            forest._with_connection(lambda connection, name=name: forest._is_called(connection, BASE, name)) is own
        ), name


@pytest.mark.parametrize("protocol", ["kerberos", "ntlm"])
def test_the_logon_encrypts_what_is_read(
    controller: Controller, monkeypatch: pytest.MonkeyPatch, protocol: str
) -> None:
    """Without TLS this domain controller refuses passwords, and logons that do not protect the connection."""
    controller.account(protocol)
    account, directory = f"CN={protocol},CN=Users,{BASE}", Forest(f"ldap://{ADDRESS}", f"CONTOSO\\{protocol}", PASSWORD)
    controller.change(BASE, lockoutThreshold=["9"])
    monkeypatch.setenv("KRB5_CONFIG", "/dev/null")
    if protocol == "kerberos":
        pytest.importorskip("gssapi", reason="Kerberos' libraries are not there (make kerberos)")
        controller.change(f"CN=DC1,OU=Domain Controllers,{BASE}", servicePrincipalName=[f"ldap/dc1.{DOMAIN}"])
        directory = directory._controller_at(f"dc1.{DOMAIN}", {"dc1": ADDRESS})
        for name, value in controller.kerberos.items():
            monkeypatch.setenv(name, value)
    directory.servers()

    directory._password = "wrong"
    with pytest.raises(WrongPassword, match="the password is wrong"):
        directory.servers()
    with controller.connect() as connection:
        connection.search(account, "(objectClass=*)", "BASE", attributes=["badPwdCount"])
        assert connection.response[0]["raw_attributes"]["badPwdCount"] == [b"1"], "only one protocol tries it"
        connection.modify(f"CN=Protected Users,CN=Users,{BASE}", {"member": [("MODIFY_ADD", [account])]})

    # Members of Protected Users are accepted by Kerberos alone.
    directory._password = PASSWORD
    if protocol == "kerberos":
        directory.servers()
        directory = Forest(f"ldaps://{ADDRESS}", directory.user, PASSWORD, validate_certs=False)
    with pytest.raises(LdapBindRefused, match="allows it only Kerberos") as caught:
        directory.servers()
    assert "Use ldap://" in caught.value.remedy


def install(controller: Controller) -> None:
    """Create the objects of Exchange 2016 CU23 that the collection reads."""
    controller.add(ORGANIZATION, "msExchOrganizationContainer", objectVersion="16223")
    controller.add(OBJECTS, "msExchSystemObjectsContainer", objectVersion="13243")
    for dn in (GROUPS, f"CN=First,{GROUPS}", SERVERS):
        controller.add(dn, "container")
    controller.add(
        f"CN=EX1,{SERVERS}",
        "msExchExchangeServer",
        serialNumber="Version 15.1 (Build 32507.6)",
        networkAddress=["netbios:EX1", f"ncacn_ip_tcp:ex1.{DOMAIN}"],
    )
    controller.add(
        f"CN=ms-Exch-Schema-Version-Pt,{SCHEMA}",
        "attributeSchema",
        **{"lDAPDisplayName": "msExchSchemaVersionPt", "attributeID": "1.3.6.1.4.1.99999.2.1"},
        **{"attributeSyntax": "2.5.5.9", "oMSyntax": "2", "isSingleValued": "TRUE", "rangeUpper": "15334"},
    )


def harden(controller: Controller) -> None:
    """Deny Exchange's groups two attributes of computers, as /PrepareAllDomains does since May 2022."""
    computer = "bf967a86-0de6-11d0-a285-00aa003049e2"
    for attribute in ("bf967a7f-0de6-11d0-a285-00aa003049e2", "0296c120-40da-11d1-a9c0-0000f80367c1"):
        controller.permit(BASE, f"(OD;CI;WP;{attribute};{computer};S-1-5-32-546)")
