# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module organization_info: a summary of the organisation, for its administrator before an update."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell import shells
from ansible_collections.mailops.exchange.lab.powershell.certificates import Certificate
from ansible_collections.mailops.exchange.lab.powershell.copies import Database
from ansible_collections.mailops.exchange.lab.powershell.organization import Organization, Queue, Server
from ansible_collections.mailops.exchange.plugins.action import organization_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import runspace_pool
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.organization import product_and_cu
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.organization import OrganizationFacts
from ansible_collections.mailops.exchange.tests.benchmarks import sizes
from ansible_collections.mailops.exchange.tests.support.estates.exchange_site import (
    ADMIN,
    PASSWORD,
    READER,
    Site,
    contoso,
    served,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, shell_options
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make, run
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import LATE, failing_cmdlet, later

pytestmark = pytest.mark.ci

NOW = datetime.now(UTC)


@pytest.fixture
def site() -> Iterator[Site]:
    organization = contoso()
    organization.now = NOW
    organization.servers["ex1"].certificates.clear()
    with served(organization) as running:
        yield running


def read(site: Site, *, check: bool = False, **options: Any) -> dict[str, Any]:
    """Run the action against the second server."""
    arguments = {"servers": [site.addresses["ex2"]], "port": site.http, "user": ADMIN, "password": PASSWORD}
    result: dict[str, Any] = run(
        organization_info.ActionModule, {**arguments, "transport": "negotiate", **options}, check=check
    )
    if "organization" in result:
        assert read_as(OrganizationFacts, result["organization"], "organization") == result["organization"]
    return result


def test_a_healthy_organisation(site: Site) -> None:
    result = read(site)
    assert result["failed"] is False
    assert result["changed"] is False
    assert result["problems"] == []
    assert result["msg"] == "3 Exchange servers, no problems."
    servers = result["organization"]["servers"]
    assert [(each["product"], each["cumulative_update"], each["edition"]) for each in servers.values()] == [
        ("se", "RTM", "Standard"),
        ("se", "RTM", "Standard"),
        ("2019", "CU15", "Enterprise"),
    ]
    assert [queue["name"] for queue in servers["EX1"]["queues"]] == ["Submission", "12", r"Shadow\7"]
    assert servers["EX3"]["components"] == {}
    assert servers["EX3"]["site"] == "Rome"
    assert result["organization"]["databases"]["DB01"]["size"] == 54_895_443_968
    assert site.endpoints["ex2"].shells.open_shells(ADMIN) == 0
    assert result["organization"]["asked"] == site.addresses["ex2"]


@pytest.mark.parametrize(("allowed", "sessions"), [(18, 3), (1, 1)])
def test_many_servers_are_read_side_by_side(monkeypatch: pytest.MonkeyPatch, allowed: int, sessions: int) -> None:
    """A server that does not answer hides no other, nor does a session that Exchange refuses."""
    monkeypatch.setattr(shells, "MAX_SHELLS", allowed)
    monkeypatch.setattr(runspace_pool, "_FREE_SHELL_SECONDS", 0)
    servers = [Server(f"ex{number}", queues=[Queue("3", messages=number)]) for number in range(1, 16)]
    servers[4].tells_queues = False
    with served(Organization(now=NOW).add(*servers)) as site, sizes.counted() as asked:
        result = read(site, aspects=["queues"])
        assert site.endpoints["ex2"].shells.open_shells(ADMIN) == 0
    found = [each["queues"] and each["queues"][0]["messages"] for each in result["organization"]["servers"].values()]
    assert found == [1, 2, 3, 4, None, *range(6, 16)]
    assert [each["what"].partition(" cannot")[0] for each in result["problems"]] == ["queues of EX5"]
    assert len({each.session for each in asked}) == sessions
    assert sizes.figures(asked)[::2] == (2 + 15, 2 + 15 // sessions)


def test_queues_behind_a_thousand_others(site: Site) -> None:
    site.organization.servers["ex1"].queues[:0] = [Queue(str(number)) for number in range(100, 1100)]
    found = read(site, only=["ex1"], aspects=["queues"])["organization"]["servers"]["EX1"]
    assert [queue["name"] for queue in found["queues"]] == ["Submission", "12", r"Shadow\7"]


def test_mitigations_and_overrides_are_listed(site: Site) -> None:
    site.organization.servers["ex1"].mitigations = ["M2.1.0"]
    site.organization.servers["ex1"].blocked_mitigations = ["M1.1"]
    site.organization.overrides["EnableRouteThroughMSGraphFeature"] = ["Enabled=False"]
    found = read(site, aspects=["overrides"])["organization"]
    assert [each["mitigations"] for each in found["servers"].values()] == [["M2.1.0"], [], []]
    assert [each["blocked_mitigations"] for each in found["servers"].values()] == [["M1.1"], [], []]
    assert found["overrides"] == [{"name": "EnableRouteThroughMSGraphFeature", "parameters": ["Enabled=False"]}]


def test_the_latest_security_update_of_a_server_is_identified(site: Site) -> None:
    site.organization.servers["ex3"].version = (15, 2, 1258, 12)
    found = read(site)
    servers = found["organization"]["servers"]
    assert servers["EX1"]["newest_update"] == {"name": "exchange-2026-12-su", "build": "15.2.2562.58"}
    assert servers["EX3"]["newest_update"] is None
    assert [each["what"] for each in found["problems"]] == ["EX3: CU13 no longer receives security updates"]


def test_problems_are_listed_with_remedies(site: Site) -> None:
    ex1, ex2, ex3 = site.organization.servers.values()
    ex1.ask("ServerWideOffline", "Maintenance", "Inactive")
    ex1.ask("HubTransport", "Maintenance", "Draining")
    ex2.ask("Monitoring", "Functional", "Inactive", directory=False)
    ex2.services["MSExchangeTransport"] = False
    ex3.unhealthy["OWA"] = ["OwaDeepTestMonitor"]
    ex3.certificates += [
        Certificate("CN=old", NOW - timedelta(days=3)),
        Certificate("CN=late", NOW + timedelta(days=9, hours=1), services="None"),
        Certificate("CN=forgotten", NOW - timedelta(days=300), services="None"),
    ]
    site.organization.databases.append(Database("Archive", "ex3", mounted=False))
    result = read(site)
    assert not result["failed"]

    told = [problem["what"] for problem in result["problems"]]
    # A server that does not respond to another one does not end the check.
    assert told.pop(2).startswith("queues of EX2 cannot be read: Get-Queue on ")
    assert told == [
        "EX1: ServerWideOffline is Inactive by request of Maintenance",
        "EX1: HubTransport is Inactive by request of Maintenance",
        "EX2: Monitoring is Inactive by request of Functional; the server's registry and the directory differ",
        "EX2: required services are not running: MSExchangeTransport",
        "EX3: unhealthy: OWA",
        "EX3: the certificate CN=old for SMTP has expired",
        "EX3: the certificate CN=late, whose use is unknown, expires in 9 days",
        "EX3: database Archive is not mounted",
    ]
    assert "-Requester Maintenance -State Active" in result["problems"][1]["remedy"]
    assert all(problem["remedy"] for problem in result["problems"])


def test_certificates_and_what_uses_them(site: Site) -> None:
    organization = site.organization
    mail = Certificate("CN=mail.contoso.example", NOW + timedelta(days=400), domains=("mail.contoso.example", "ex1"))
    organization.servers["ex1"].certificates.append(mail)
    organization.authentication = Certificate("CN=Auth", NOW + timedelta(days=900), services="SMTP")
    servers = read(site, aspects=["certificates"])["organization"]["servers"]
    auth, served = servers["EX1"]["certificates"]
    assert served == {
        "thumbprint": mail.thumbprint,
        "subject": "CN=mail.contoso.example",
        "names": ["mail.contoso.example", "ex1"],
        "services": ["SMTP"],
        "ends": (NOW + timedelta(days=400)).replace(microsecond=0).isoformat(),
    }
    assert auth["subject"] == "CN=Auth"
    assert auth["services"] == ["server-to-server authentication"]
    assert servers["EX2"]["certificates"] == [auth], "every server has it"
    assert servers["EX1"]["unread_certificates"] == 0


def test_a_certificate_that_cannot_be_read_hides_no_other(site: Site) -> None:
    broken = Certificate("CN=broken", NOW)
    broken.der = b"0\x82\x01"
    site.organization.servers["ex3"].certificates += [broken, Certificate("CN=sound", NOW + timedelta(days=400))]
    result = read(site, aspects=["certificates"])
    server = result["organization"]["servers"]["EX3"]
    assert [each["subject"] for each in server["certificates"]] == ["CN=sound"]
    assert server["unread_certificates"] == 1
    assert [each["what"] for each in result["problems"]] == ["EX3: 1 of its certificates cannot be read"]


def test_an_account_that_may_not_ask_what_uses_them(site: Site) -> None:
    site.organization.roles[READER] = {"Get-ExchangeServer", "Get-MailboxServer", "Get-ExchangeCertificate"}
    site.organization.servers["ex3"].certificates.append(Certificate("CN=sound", NOW + timedelta(days=5, hours=1)))
    result = read(site, user=READER, only=["ex3"], aspects=["certificates"])
    assert [each["services"] for each in result["organization"]["servers"]["EX3"]["certificates"]] == [[]]
    first, second, third = result["problems"]
    assert first["what"].startswith("which certificates transport uses cannot be read: Get-TransportService on ")
    assert second["what"].startswith("which certificate is for server-to-server authentication cannot be read: ")
    assert third["what"].endswith("CN=sound, whose use is unknown, expires in 5 days")


def test_the_rights_of_an_account_are_tried_without_a_change(site: Site) -> None:
    site.organization.servers["ex1"].group = "DAG1"
    assert read(site)["organization"]["lacking"] is None
    assert read(site, aspects=["rights"])["organization"]["lacking"] == []
    site.organization.roles[ADMIN] = {"Get-ExchangeServer", "Get-MailboxServer", "Set-ServerComponentState"}
    found = read(site, aspects=["rights"])
    wanted = ["Set-MailboxServer", "Move-ActiveMailboxDatabase"]
    assert found["organization"]["lacking"] == wanted
    assert site.organization.servers["ex1"].components.get("HubTransport", {}) == {}


def test_check_mode_reads_the_same(site: Site) -> None:
    result = read(site, aspects=["databases"], check=True)
    assert result["organization"]["databases"]
    assert not result["changed"]
    assert result["organization"] == read(site, aspects=["databases"])["organization"]


def test_one_server_and_one_aspect(site: Site) -> None:
    site.organization.add(Server("edge1", role="Edge"))
    found = read(site, only=["ex3.contoso.example", "EDGE1"], aspects=["services"])["organization"]
    assert set(found["servers"]) == {"EX3", "EDGE1"}
    assert found["databases"] is None
    assert found["servers"]["EX3"]["services"] == []
    assert "health" not in found["servers"]["EX3"]
    assert "services" not in found["servers"]["EDGE1"]


@pytest.mark.parametrize(
    ("options", "text", "remedy"),
    [
        ({"only": ["ex7"]}, "no server ex7", "EX1, EX2, EX3"),
        ({"transport": "basic", "scheme": "http"}, "send the password unencrypted", "https"),
        ({"password": None}, "needs user and password", "kinit"),
        ({"password": "not-this-one"}, "does not accept user", "user and password"),
        ({"servers": []}, "no Exchange server is specified", "at least one"),
        ({"user": READER}, "Get-ExchangeServer", "role group"),
    ],
)
def test_errors_are_reported_with_a_remedy(site: Site, options: dict[str, Any], text: str, remedy: str) -> None:
    site.organization.roles[READER] = {"Get-Mailbox"}
    result = read(site, **options)
    assert result["failed"]
    assert text in result["msg"]
    assert remedy.lower() in result["remedy"].lower()
    assert "not-this-one" not in str(result)


def test_tls_with_the_sites_own_authority(site: Site, tmp_path: Path) -> None:
    authority = tmp_path / "ca.pem"
    authority.write_text(site.authority.pem, encoding="ascii")
    secure = {"scheme": "https", "port": site.https, "aspects": []}
    assert not read(site, **secure, ca_file=str(authority))["failed"]
    assert "ca_file" in read(site, **secure)["remedy"]


@pytest.mark.parametrize(
    ("version", "known"),
    [
        ("15.2.1748.10", ("2019", "CU15")),
        ("15.2.986.5", ("2019", None)),
        ("15.2.3100.1", ("se", None)),
        ("15.1.2507.6", ("2016", "CU23")),
        ("14.3.123.4", (None, None)),
        (None, (None, None)),
    ],
)
def test_levels(version: str | None, known: tuple[str | None, str | None]) -> None:
    assert product_and_cu(version) == known


def test_warnings_of_exchange_are_passed_on_once(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "warnings" not in read(site, aspects=[])
    # No cmdlet of the lab warns.
    run_cmdlet = RemoteShell.run
    warnings = ["The object EX3 has been corrupted."]
    monkeypatch.setattr(RemoteShell, "run", lambda *arguments: replace(run_cmdlet(*arguments), warnings=warnings))

    assert read(site, aspects=[])["warnings"] == warnings


@pytest.mark.parametrize(("seconds", "in_time"), [(30, True), (LATE, False)])
def test_a_free_shell_is_waited_for(monkeypatch: pytest.MonkeyPatch, seconds: int, in_time: bool) -> None:
    with modern_lab(hosts={"ex1": {"product": "se"}}) as lab:
        monkeypatch.setattr(shells, "MAX_SHELLS", 0)
        later(lab.world, lambda: monkeypatch.setattr(shells, "MAX_SHELLS", 1), seconds)
        action = make(organization_info.ActionModule, {**shell_options(lab), "aspects": []})
        action._connection.make_clock = lambda: LabClock(lab.world)

        result = action.run(task_vars={"inventory_hostname": "ex1"})

    assert result["failed"] == (not in_time), result["msg"]
    assert ("organization" in result) == in_time, result["msg"]


@pytest.mark.release
@pytest.mark.parametrize(
    ("aspect", "cmdlet"),
    [
        ("components", "Get-ServerComponentState"),
        ("services", "Test-ServiceHealth"),
        ("health", "Get-HealthReport"),
        ("queues", "Get-Queue"),
        ("certificates", "Get-ExchangeCertificate"),
        ("databases", "Get-MailboxDatabase"),
    ],
)
def test_a_failed_cmdlet_is_a_problem(aspect: str, cmdlet: str) -> None:
    with modern_lab(hosts={"ex1": {"product": "se"}}) as lab, failing_cmdlet(lab.world, cmdlet):
        result = run(organization_info.ActionModule, {**shell_options(lab), "aspects": [aspect]})

    assert not result["failed"], result["msg"]
    assert any(f"cannot be read: {cmdlet}" in problem["what"] for problem in result["problems"]), result["problems"]


def test_overrides_that_cannot_be_read_are_unknown(site: Site) -> None:
    site.organization.roles[READER] = {"Get-ExchangeServer", "Get-MailboxServer"}

    result = read(site, user=READER, aspects=["overrides"])

    assert result["organization"]["overrides"] is None
    assert result["problems"] == []
