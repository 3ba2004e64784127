# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The endpoint's objects, read by pypsrp's own classes: a client that this project did not write."""

import re
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from psrpcore import ClientPowerShell, ClientRunspacePool, PSRPPayload, StreamType
from pypsrp.complex_objects import PSInvocationState
from pypsrp.exceptions import WSManFaultError

from ansible_collections.mailops.exchange.lab.powershell.pools import Pool
from ansible_collections.mailops.exchange.tests.unit.lab.pypsrp_client import invoke, properties, refusal

from ...support.estates.exchange_site import ADMIN, NOW, READER, Site, contoso, served


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with served() as running:
        yield running


def test_at_the_plain_level_properties_are_text(site: Site) -> None:
    first, second, third = properties(invoke(site, "Get-ExchangeServer"))
    assert first["Fqdn"] == "ex1.contoso.example"
    assert first["AdminDisplayVersion"] == "Version 15.2 (Build 2562.17)"
    assert second["Edition"] == "Standard"
    assert third["Edition"] == "Enterprise"
    assert first["IsMailboxServer"] is True


def test_at_the_full_level_they_keep_their_types(site: Site) -> None:
    path = "PowerShell/?SerializationLevel=Full"
    (found,) = properties(invoke(site, "Get-ExchangeServer", path=path, Identity="EX3.contoso.example"))
    assert found["AdminDisplayVersion"].adapted_properties["Build"] == 1748
    assert found["Edition"].types[:2] == ["Microsoft.Exchange.Data.ServerEditionType", "System.Enum"]
    assert str(found["Edition"]) == "Enterprise"


def test_a_certificate_travels_as_its_bytes_alone(site: Site) -> None:
    """Servers with Exchange 2016 and 2019 were recorded with this form: types, text, and one property."""
    for path in ("PowerShell", "PowerShell/?SerializationLevel=Full"):
        (found,) = invoke(site, "Get-ExchangeCertificate", path=path, Server="ex1").output
        assert found.types == [
            "Microsoft.Exchange.Management.SystemConfigurationTasks.ExchangeCertificate",
            "System.Security.Cryptography.X509Certificates.X509Certificate2",
            "System.Security.Cryptography.X509Certificates.X509Certificate",
            "System.Object",
        ]
        assert list(found.adapted_properties) == ["RawData"]
        certificate = x509.load_der_x509_certificate(found.adapted_properties["RawData"])
        assert certificate.not_valid_after_utc == NOW + timedelta(days=40)
        told = dict(re.findall(r"\[([\w ]+)\]\r?\n  (.*?)\r?\n", found.to_string))
        assert list(told) == ["Subject", "Issuer", "Serial Number", "Not Before", "Not After", "Thumbprint"]
        assert told["Subject"] == "CN=mail.contoso.example"
        assert told["Not After"] == "01/27/2027 02:00:00"
        assert told["Thumbprint"] == certificate.fingerprint(hashes.SHA1()).hex().upper()
        assert int(told["Serial Number"], 16) == certificate.serial_number


def test_a_change_is_read_by_the_next_client(site: Site) -> None:
    asked = {"Component": "HubTransport", "Requester": "Maintenance", "State": "Draining"}
    assert invoke(site, "Set-ServerComponentState", Identity="ex2", **asked).output == []
    assert site.organization.servers["ex2"].components == {"HubTransport": {"Maintenance": "Draining"}}
    found = properties(invoke(site, "Get-ServerComponentState", Identity="ex2"))
    assert {each["Component"] for each in found if each["State"] != "Active"} == {
        "HubTransport",
        "ForwardSyncDaemon",
        "ProvisioningRps",
    }
    assert site.endpoints["ex1"].shells.open_shells(ADMIN) == 0


def test_what_is_not_there_is_an_error_record_and_no_failure(site: Site) -> None:
    shell = invoke(site, "Get-ServerComponentState", Identity="ex9")
    assert shell.state == PSInvocationState.COMPLETED
    (error,) = shell.streams.error
    assert "'ex9' couldn't be found on 'dc1.contoso.example'" in str(error)
    assert error.reason == "ManagementObjectNotFoundException"


@pytest.mark.parametrize(
    ("cmdlet", "parameters", "text"),
    [
        ("Get-Queue | Where-Object MessageCount", {}, "no-language mode"),
        ("Remove-Mailbox", {}, "'Remove-Mailbox' is not recognized"),
        ("Get-Queue", {"Colour": "red"}, "matches parameter name 'Colour'"),
        ("Get-HealthReport", {}, "missing mandatory parameters: Identity"),
    ],
)
def test_what_the_endpoint_does_not_know_fails(site: Site, cmdlet: str, parameters: Any, text: str) -> None:
    assert text in refusal(invoke(site, cmdlet, **parameters))


def test_roles_hide_cmdlets(site: Site) -> None:
    site.organization.roles[READER] = {"Get-ExchangeServer"}
    assert len(invoke(site, "get-exchangeserver", READER).output) == 3
    assert "'Get-Queue' is not recognized" in refusal(invoke(site, "Get-Queue", READER))
    site.organization.roles[READER] = None
    with pytest.raises(WSManFaultError, match="isn't assigned to any management roles"):
        invoke(site, "Get-ExchangeServer", READER)


def test_each_fragment_travels_by_itself() -> None:
    """Each element of a response holds a whole fragment, for clients that do not join fragments."""
    organization = contoso()
    client, pool = ClientRunspacePool(), Pool(organization, organization.servers["ex1"], None, full=True)
    client.open()
    pool.take("", client.data_to_send().data, 4096)
    assert len(list(pool.send("", 4096))) == 2, "the pool's state comes by itself"

    for fragment in pool.send("", 4096):
        client.receive_data(PSRPPayload(fragment, StreamType.default, None))
    while client.next_event():
        continue

    pipeline = ClientPowerShell(client).add_command("Get-ServerComponentState").add_parameter("Identity", "ex1")
    pipeline.start()
    target = str(pipeline.pipeline_id).upper()
    pool.take(target, client.data_to_send().data, 4096)
    fragments = []
    while pool.waiting(target):
        answer = list(pool.send(target, 4096))
        assert answer
        assert sum(map(len, answer)) <= 4096
        fragments += answer

    assert all(len(each) == 21 + int.from_bytes(each[17:21], "big") for each in fragments)
    assert len(fragments) > 34
