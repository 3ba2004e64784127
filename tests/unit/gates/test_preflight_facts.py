# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Facts that a host reports: captured and localised output, and the hosts of a lab in three languages."""

import copy
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action.preflight import ActionModule as Preflight
from ansible_collections.mailops.exchange.plugins.action.preflight_facts import ActionModule as PreflightFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import setup_prerequisites
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.preflight import WEB_KEY, WEB_NAMES_KEY, read_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console import machine
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused, Unreachable, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint, WinrmSession
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import RELEASE_NOTES, estate
from ansible_collections.mailops.exchange.tests.support.sessions import preflight_on_lab
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession, run
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import logon

pytestmark = pytest.mark.ci

# Output of `net localgroup`: headings and the last sentence are translated, dashes and positions are the same.
ENGLISH = """Alias name     Administrators
Comment        Administrators have complete and unrestricted access to the computer/domain

Members

-------------------------------------------------------------------------------
Administrator
CONTOSO\\Domain Admins
CONTOSO\\exsetup
The command completed successfully.

"""
GERMAN = """Aliasname      Administratoren
Beschreibung   Administratoren haben uneingeschr\u00e4nkten Vollzugriff auf den Computer/die Dom\u00e4ne.

Mitglieder

-------------------------------------------------------------------------------
Administrator
CONTOSO\\Dom\u00e4nen-Admins
Der Befehl wurde erfolgreich ausgef\u00fchrt.

"""
ITALIAN_EMPTY = """Nome alias     Administrators
Commento

Membri

-------------------------------------------------------------------------------
Esecuzione comando riuscita.

"""


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (ENGLISH, ["Administrator", "CONTOSO\\Domain Admins", "CONTOSO\\exsetup"]),
        (GERMAN, ["Administrator", "CONTOSO\\Dom\u00e4nen-Admins"]),
        (ITALIAN_EMPTY, []),
        (ENGLISH.replace("\n", "\r\n"), ["Administrator", "CONTOSO\\Domain Admins", "CONTOSO\\exsetup"]),
        ("System error 1376 has occurred.\n", None),
        ("-----------\n", None),
        ("", None),
    ],
)
def test_members_of_a_local_group(text: str, expected: list[str] | None) -> None:
    assert machine.members(Output(0, text)) == expected
    assert machine.members(Output(2, text)) is None


def test_instances_are_separated_by_a_repeated_property() -> None:
    text = "\r\r\n\r\r\nDeviceID=A:\r\r\nFreeSpace=\r\r\n\r\r\n\r\r\nDeviceID=C:\r\r\nFreeSpace=5000000\r\r\n\r\r\n"
    expected = [{"DeviceID": "A:", "FreeSpace": ""}, {"DeviceID": "C:", "FreeSpace": "5000000"}]
    assert machine.instances(text) == expected
    # This is wmic's own UTF-16, decoded as if each byte were a character.
    wide = text.encode("utf-16-le").decode("latin-1")
    assert machine.instances("\u00ff\u00fe" + wide)[-1] == expected[-1]
    assert machine.instances("No Instance(s) Available.\n") == []


values = st.text(alphabet=st.characters(blacklist_categories=["Cc", "Cs", "Zl", "Zp"]), max_size=12).map(str.strip)


@given(st.lists(st.tuples(values, values), max_size=6))
def test_instances_read_what_wmic_prints(rows: list[tuple[str, str]]) -> None:
    text = "".join(f"\r\r\n\r\r\nDisplayName={one}\r\r\nName={two}\r\r\n" for one, two in rows)
    assert machine.instances(text) == [{"DisplayName": one, "Name": two} for one, two in rows]


@pytest.mark.parametrize(("path", "drive"), [("C:\\WINDOWS", "C:"), ("d:", "D:"), ("q:\\", "Q:")])
def test_the_drive_of_a_path(path: str, drive: str) -> None:
    assert machine.drive_of(path) == drive


@pytest.mark.parametrize("path", ["", "\\\\dc1\\updates", "C:relative", "windows"])
def test_a_path_without_a_drive(path: str) -> None:
    with pytest.raises(Refused):
        machine.drive_of(path)


def test_a_host_that_names_no_services_is_not_one_without_any() -> None:
    with pytest.raises(Unreadable):
        FakeSession(answer=lambda line: Output(0, "")).all_services()
    with pytest.raises(Unreadable):
        FakeSession(answer=lambda line: Output(44135, "")).free_space("C:")
    with pytest.raises(Unreadable):
        FakeSession(answer=lambda line: Output(0, "LocalDateTime=soon")).local_time()


def serve(folder: Path, language: str) -> Lab:
    path = folder / "estate.yml"
    path.write_text(
        f"speed: 0\nlanguage: {language}\nupdate: exchange2003-sp2\n"
        "hosts:\n  mbx1: {services: {SNMP: running}, free_mb: 900, pending_restart: true, processes: [xcopy.exe]}\n"
    )
    lab = Lab(load_estate(path), None)
    lab.start()
    return lab


def session_to(lab: Lab, name: str = "mbx1") -> WinrmSession:
    endpoint = Endpoint(lab.world.machines[name].address, **logon(lab, name))
    return WinrmSession(endpoint, host=name, clock=SteppedClock(), read_only=True)


@pytest.mark.parametrize("language", ["en", "de", "it"])
def test_facts_are_the_same_in_every_language(tmp_path: Path, language: str) -> None:
    lab = serve(tmp_path, language)
    try:
        with session_to(lab) as session:
            found = read_facts(session)
        with session_to(lab, "dc1") as session:
            controller = read_facts(session, "controller")
        calls = [entry for entry in lab.world.journal.entries if entry["host"] == "mbx1"]
    finally:
        lab.stop()

    assert found["problems"] == {}
    assert found["backup"]["problem"] is None
    databases = found["backup"]["engine"]["databases"]
    assert {Path(key.replace("\\", "/")).name for key in databases} == {"priv1.edb", "pub1.edb"}
    assert all(5.5 < entry["age"] < 7 and not entry["spoiled"] for entry in databases.values())
    assert 5.5 < found["backup"]["system_state"] < 7
    assert 5.5 < controller["backup"]["system_state"] < 7
    assert controller["backup"]["engine"] is None
    assert controller["domain"] == "contoso.example"
    assert found["services"]["SNMP"]["state"] == "running"
    assert found["services"]["MSExchangeIS"]["start_type"] == "auto"
    assert {"xcopy.exe", "store.exe"} <= set(found["processes"])
    assert found["drives"]["C:"]["free"] == pytest.approx(900 * 2**20, rel=0.05)
    assert set(found["drives"]["C:"]["for"]) == {"system", "exchange", "packages"}
    assert found["pending_restart"]
    assert found["rights"] == "administrator"
    assert any(name.lower().endswith("exsetup") for name in found["administrators"])
    assert found["language"] == {"en": "0409", "de": "0407", "it": "0410"}[language]
    assert abs(found["drift"]) < 60
    assert len(calls) <= 10
    assert not [entry for entry in calls if entry["changes"]]


def test_the_certificates_with_which_iis_serves_exchange(tmp_path: Path) -> None:
    with preflight_on_lab.running(
        tmp_path, preflight_on_lab.written("language: de\nhosts: {ex1: {product: se}}")
    ) as lab:
        registry = lab.world.hosts["ex1"].registry
        for name, thumbprint in {
            "10.1.2.3:443": "0A" * 20,
            "0.0.0.0:8172": "0B" * 20,
            "0.0.0.0:4443": "0C" * 20,
        }.items():
            registry.set(f"{WEB_KEY}\\{name}", "SslCertHash", "REG_BINARY", bytes.fromhex(thumbprint))
        (organization,) = lab.organizations.values()
        with preflight_on_lab.session_to(lab, "ex1") as session:
            found = read_facts(session)
        assert found["web_certificates"] == sorted(["0A" * 20, organization.servers["ex1"].certificate_for("IIS")])
        registry.delete(WEB_KEY)
        with preflight_on_lab.session_to(lab, "ex1") as session:
            assert read_facts(session)["web_certificates"] == []


def test_iis_bindings_to_a_deleted_certificate_are_listed(tmp_path: Path) -> None:
    stores = r"HKLM\SOFTWARE\Microsoft\SystemCertificates"
    with preflight_on_lab.running(tmp_path, preflight_on_lab.written("hosts: {ex1: {product: se}}")) as lab:
        registry = lab.world.hosts["ex1"].registry
        (organization,) = lab.organizations.values()

        def bind(name: str, thumbprint: str, store: str | None = "MY", *, key: str = WEB_KEY) -> None:
            registry.set(f"{key}\\{name}", "SslCertHash", "REG_BINARY", bytes.fromhex(thumbprint))
            if store is not None:
                registry.set(f"{key}\\{name}", "SslCertStoreName", "REG_SZ", store)

        def read() -> list[str] | None:
            with preflight_on_lab.session_to(lab, "ex1") as session:
                found: list[str] | None = read_facts(session)["lost_web_certificates"]
            return found

        assert read() == []
        # A port and a store of other programs, and a store that the host does not return.
        bind("0.0.0.0:8172", "0A" * 20)
        bind("10.1.2.3:443", "0A" * 20, "Acme")
        bind("10.1.2.4:443", "0A" * 20, "WebHosting")
        # Some programs write the names of the keys in lower case.
        registry.create(rf"{stores}\My\Certificates\{'0b' * 20}")
        bind("10.1.2.5:443", "0B" * 20, "My")
        # A binding with the central store names no certificate.
        registry.set(f"{WEB_NAMES_KEY}\\owa.contoso.example:443", "SslCertStoreName", "REG_SZ", "MY")
        assert read() == []
        registry.create(rf"{stores}\WebHosting\Certificates\{'0C' * 20}")
        bind("[::]:443", "0C" * 20, "WebHosting")
        bind("0.0.0.0:444", "0A" * 20, None)
        bind("mail.contoso.example:443", "0A" * 20, key=WEB_NAMES_KEY)
        assert read() == ["0.0.0.0:444", "10.1.2.4:443", "mail.contoso.example:443"]
        own = organization.servers["ex1"].certificates[0].thumbprint
        bind("0.0.0.0:443", own)
        assert len(read() or []) == 3
        (_kind, blob) = registry.written(rf"{stores}\MY\Certificates\{own}", "Blob") or ("", b"")
        assert isinstance(blob, bytes)
        # Without its first property, the certificate has lost its private key.
        rest = blob[12 + int.from_bytes(blob[8:12], "little") :]
        registry.set(rf"{stores}\MY\Certificates\{own}", "Blob", "REG_BINARY", rest)
        assert "0.0.0.0:443" in (read() or [])
        registry.delete(rf"{stores}\MY")
        registry.delete(rf"{stores}\WebHosting")
        assert read() == []


def test_the_transport_agents_of_other_makers(tmp_path: Path) -> None:
    agents = "{'Ölfilter & Co': 'C:\\Filter\\OilFilter.dll'}"
    settings = f"{{'TransportRoles\\Shared\\agents.config': {{agents: {agents}}}}}"
    server = f"{{product: '2019', build: 15.2.1544.25, site_settings: {settings}}}"
    text = f"update: exchange2019-cu15\nhosts: {{ex1: {server}}}"
    with (
        preflight_on_lab.running(tmp_path, preflight_on_lab.written(text)) as lab,
        preflight_on_lab.session_to(lab, "ex1") as session,
    ):
        updates = [load([])["exchange2019-cu15"]]
        exchange = {"product": "2019", "build": "15.2.1544.25", "role": "mailbox"}
        found = setup_prerequisites.read(session, exchange, updates)
    assert found["foreign_agents"] == ["Ölfilter & Co"]


def test_a_host_that_tells_little_is_read_as_far_as_it_goes() -> None:
    result = run(PreflightFacts, {}, FakeSession(answer=lambda line: Output(1, "")))
    facts = result["facts"]
    assert not result.get("failed"), result
    assert {"services", "processes", "clock"} <= set(facts["problems"])
    assert facts["backup"] == {"engine": {"databases": {}, "failed": {}, "running": []}, "system_state": None} | {
        "problem": facts["backup"]["problem"]
    }
    assert facts["backup"]["problem"]
    assert "Unknown: " in result["msg"]


def test_a_host_that_does_not_answer_is_unreachable() -> None:
    def gone(line: str) -> Output:
        raise Unreachable("no route to host")

    with pytest.raises(Unreachable):
        read_facts(FakeSession(answer=gone))


def arguments(**changes: Any) -> dict[str, Any]:
    given = estate()
    return {
        "updates": ["exchange2003-sp2"],
        "hosts": given["hosts"],
        "controllers": given["controllers"],
        "directory": given["directory"],
        "setup_account": given["setup_account"],
        "setup_method": "operator",
        "verify": "size",
        "statements": [RELEASE_NOTES],
        **copy.deepcopy(changes),
    }


@pytest.mark.parametrize("check", [False, True])
def test_the_action_passes_the_preflight_checks_or_refuses(check: bool) -> None:
    result = run(Preflight, arguments(), check=check)
    assert result["verdict"] == "passed", result["problems"]
    assert result["failed"] is False, result["problems"]
    assert result["changed"] is False, result["problems"]
    result = run(Preflight, arguments(statements=[]), check=check)
    assert result["verdict"] == "failed"
    assert result["failed"] is True
    assert result["refused"] is True
    assert result["title"] == "Exchange Server 2003 Service Pack 2"
    assert result["problems"][0]["what"].startswith("release_notes: ")
    assert "release_notes" in result["msg"]
    assert any("release_notes" in line for line in result["table"])


def test_the_action_tells_the_verdict_first_and_refuses_by_it_later() -> None:
    told = run(Preflight, arguments(statements=[], refuse=False))
    assert told["verdict"] == "failed"
    assert told["failed"] is False
    assert told["gates"]
    result = run(Preflight, {"judged": told})
    assert result["failed"] is True
    assert result["refused"] is True
    assert result["problems"] == told["problems"]
    assert "gates" not in result, "short, because it is shown in full"
    assert "table" not in result, "short, because it is shown in full"
    told = run(Preflight, arguments(refuse=False))
    assert run(Preflight, {"judged": told})["failed"] is False
    for neither_nor in ({}, arguments(judged=told)):
        assert ("mutually exclusive" if neither_nor else "updates, judged") in run(Preflight, neither_nor)["msg"]


def test_the_action_refuses_what_nobody_knows() -> None:
    result = run(Preflight, arguments(updates=["exchange2003-sp9"]))
    assert result["failed"]
    assert "has no update exchange2003-sp9" in result["msg"]
    result = run(Preflight, arguments(overrides=[{"gate": "everything", "reason": "hurry"}]))
    assert result["failed"]
    assert "there is no preflight check 'everything'" in result["msg"]
    assert "gates" not in result
    result = run(Preflight, arguments(interfering_services=["ClusSvc"]))
    assert result["failed"]
    assert "ClusSvc must not be stopped" in result["msg"]
