# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates for servers with Exchange 2013 or later: each fault closes one of them, with a fitting message."""

from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import estate as of_2003
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import failing, judged, row
from ansible_collections.mailops.exchange.tests.unit.gates.modern_estate import (
    KNOWN,
    OCTOBER,
    SIGNED,
    STATEMENTS,
    at,
    estate,
    update,
)

Change = Callable[[dict[str, Any]], object]


def server(given: dict[str, Any]) -> dict[str, Any]:
    found: dict[str, Any] = given["organization"]["servers"]["EX1"]
    return found


def asked(who: str, state: str = "Inactive") -> Change:
    """Return a change after which the requester ``who`` keeps the whole server offline."""
    said = {"state": state, "registry": {who: state}, "directory": {who: state}}
    return lambda given: server(given)["components"].update(ServerWideOffline=said)


def ends(hours: float) -> Change:
    return lambda given: server(given)["certificates"][0].update(ends=at(hours))


def certified(hours: float, *, bound: bool = False, **entries: Any) -> Change:
    """Return a change that adds a second certificate without a known use. With ``bound``, IIS uses it."""
    other = {"thumbprint": "B2", "subject": "CN=other", "names": ["mail"], "services": [], "ends": at(hours), **entries}

    def change(given: dict[str, Any]) -> None:
        server(given)["certificates"].append(other)
        given["hosts"]["ex1"]["facts"]["web_certificates"] = ["B2"] if bound else ["A1"]

    return change


def renewed(given: dict[str, Any]) -> None:
    """Renew the certificate. The old one is still there, as after each renewal."""
    certified(5)(given)
    certified(9000, thumbprint="D4")(given)


def lost(*bindings: str) -> Change:
    """Return a change after which these bindings of IIS have deleted certificates."""
    return lambda given: given["hosts"]["ex1"]["facts"].update(lost_web_certificates=list(bindings))


def without_web_management(given: dict[str, Any]) -> None:
    given["hosts"]["ex1"]["facts"]["services"] = {"WMSVC": {"start_type": "auto", "state": "stopped"}}


def backed_up(when: str | None) -> Change:
    return lambda given: given["organization"]["databases"]["DB1"].update(last_full_backup=when)


def leaves(**installed: Any) -> Change:
    return lambda given: given["hosts"]["ex1"]["exchange"].update(installed)


def stopped(name: str, **more: str) -> Change:
    services = {name: {"state": "stopped", "start_type": "auto", **more}}
    return leaves(services=services)


def old_and_named(given: dict[str, Any]) -> None:
    leaves(product="2019", build="15.2.1258.12", cumulative_update="CU13")(given)
    given["updates"] = [update("exchange2019-cu13-kb5049233")]


USUAL = {"MSExchangeTransport": "auto", "MSExchangePop3": "manual"}


AUTH = "C3" * 20


def authentication(hours: float | None, told: str = AUTH) -> Change:
    """Return a change of the certificate that Get-AuthConfig names, and of its remaining hours.

    With None, no server has the certificate.
    """
    held = {"thumbprint": AUTH, "subject": "CN=auth", "names": [], "services": ["server-to-server authentication"]}

    def change(given: dict[str, Any]) -> None:
        given["organization"]["authentication"] = told
        if hours is not None:
            server(given)["certificates"].append({**held, "ends": at(hours)})

    return change


MISTAKES: list[tuple[str, str, Change, str]] = [
    ("in_service", "ex1", asked("Maintenance"), "outside this collection: ServerWideOffline is Inactive"),
    (
        "services_enabled",
        "ex1",
        leaves(left_disabled=USUAL),
        "MSExchangeTransport (usually automatic); MSExchangePop3 (usually manual)",
    ),
    ("certificates", "ex1", ends(5), "CN=ex1.contoso.example (for IIS, SMTP) expires in 5.0 hours"),
    ("certificates", "ex1", ends(-72), "expired 3.0 days ago"),
    ("certificates", "ex1", certified(5, bound=True), "CN=other (for IIS) expires in 5.0 hours"),
    ("certificates", "ex1", certified(-9000, bound=True), "CN=other (for IIS) expired 375 days ago"),
    ("certificates", "ex1", certified(5, bound=True, subject=""), "mail (for IIS) expires in 5.0 hours"),
    (
        "certificates",
        "ex1",
        lost("0.0.0.0:444"),
        "IIS' back end (port 444) is bound to a certificate that was deleted or has no private key",
    ),
    ("certificates", "ex1", lost("[::]:443", "0.0.0.0:443"), "IIS' front end (port 443) is bound"),
    (
        "certificates",
        "ex1",
        lost("10.1.2.3:443", "mail.contoso.example:443"),
        "(10.1.2.3:443, mail.contoso.example:443)",
    ),
    ("auth_certificate", "", authentication(-168), "authentication expired 7.0 days ago"),
    ("auth_certificate", "", authentication(5), "expires in 5.0 hours"),
    ("auth_certificate", "", authentication(None), f"{AUTH}, is on none of the servers"),
    ("auth_certificate", "", authentication(None, ""), "no certificate is set"),
    ("backup_databases", "ex1", backed_up(at(-30)), "DB1 (last full backup 30.0 hours ago)"),
    ("backup_databases", "ex1", backed_up(None), "DB1 (never)"),
    ("remote_shell", "", lambda given: given.update(organization=None, organization_error="no role"), "no role"),
    (
        "remote_shell",
        "",
        lambda given: given["organization"].update(lacking=["Set-MailboxServer"]),
        "lacks permission for Set-M",
    ),
    ("supported", "ex1", old_and_named, "CU13 no longer gets security updates"),
    ("version_path", "ex1", leaves(product="2019", build="15.2.1544.4", cumulative_update="CU14"), "has CU14"),
    ("version_path", "ex1", leaves(build="15.2.2562.57"), "which is newer than exchangese-rtm-kb5128895"),
]


@pytest.mark.parametrize(
    ("gate", "host", "change", "words"), MISTAKES, ids=[f"{m[0]}-{i}" for i, m in enumerate(MISTAKES)]
)
def test_each_problem_fails_only_its_own_check(gate: str, host: str, change: Change, words: str) -> None:
    given = estate()
    assert failing(judged(given, STATEMENTS)) == set()
    change(given)
    # This test is about the server, so the release notes are signed for all updates.
    result = judged(given, [{**SIGNED, "gate": "release_notes"}, STATEMENTS[1]])
    assert failing(result) == {(gate, host)}
    found = row(result, gate, host)
    assert words in found["observed"]
    assert found["remedy"]
    assert found["why"]


WARNINGS: list[tuple[str, Change, str, str]] = [
    ("certificates", ends(240), "warning", "expires in 10.0 days"),
    ("certificates", certified(5), "warning", "CN=other expires in 5.0 hours, and it is unknown what uses it"),
    ("certificates", certified(-9000), "passed", "valid for the next 30 days"),
    ("certificates", renewed, "passed", "valid for the next 30 days"),
    ("certificates", without_web_management, "warning", "its certificate is missing"),
    ("certificates", lambda given: server(given).update(unread_certificates=2), "warning", "2 of its certificates"),
    ("certificates", lambda given: server(given).update(certificates=None), "warning", "could not be read"),
    ("in_service", asked("Functional"), "information", "a failed Setup left ServerWideOffline"),
    ("in_service", asked("HealthAPI"), "warning", "ServerWideOffline by HealthAPI"),
    ("services_enabled", leaves(left_disabled={"pla": "manual"}), "warning", "cannot write its performance logs"),
    ("services_enabled", stopped("MSExchangeServiceHost"), "warning", "but not running: MSExchangeServiceHost"),
    ("services_enabled", stopped("MSExchangeEdgeSync", start_type="disabled"), "passed", "no update has left"),
]


@pytest.mark.parametrize(("gate", "change", "result", "words"), WARNINGS)
def test_findings_that_fail_no_check_are_reported(gate: str, change: Change, result: str, words: str) -> None:
    given = estate()
    change(given)
    judgement = judged(given, STATEMENTS)
    found = row(judgement, gate, "ex1")
    assert judgement["verdict"] == "passed"
    assert found["result"] == result
    assert words in found["observed"]


def test_a_deleted_certificate_is_reported_if_it_broke_the_remote_shell() -> None:
    given = estate()
    lost("0.0.0.0:444")(given)
    given.update(organization=None, organization_error="HTTP status 500")
    found = row(judged(given, STATEMENTS), "certificates", "ex1")
    assert found["result"] == "failed"
    assert "Exchange Back End" in found["remedy"]


def test_a_server_of_the_edge_tells_its_certificates_itself() -> None:
    given = estate()
    certificate = {**server(given)["certificates"][0], "services": []}
    given["hosts"]["ex1"]["exchange"]["role"] = "edge"
    unknown = row(judged(given, STATEMENTS), "certificates", "ex1")
    assert unknown["result"] == "warning"
    assert "on ex1, in its own Exchange" in unknown["remedy"]
    found = {}
    for ends in (2000, 240):
        store = {"certificates": [{**certificate, "ends": at(ends)}], "unread_certificates": 0}
        # On an Edge server IIS is not used by Exchange.
        given["hosts"]["ex1"]["facts"] |= {"store": store, "lost_web_certificates": ["0.0.0.0:443"]}
        found[ends] = row(judged(given, STATEMENTS), "certificates", "ex1")["result"]
    assert found == {2000: "passed", 240: "warning"}


@pytest.mark.parametrize(("setup", "is_offered"), [("ended", True), ("running", False), ("broken_off", False)])
def test_the_override_for_an_offline_edge_server_is_offered_only_after_setup(setup: str, is_offered: bool) -> None:
    given = estate()
    given["hosts"]["ex1"]["exchange"] |= {"role": "edge", "unfinished_setup": ""}
    given["hosts"]["ex1"] |= {
        "component_requests": {"ServerWideOffline": {"Functional": "Inactive"}},
        "offline_by_setup": {"name": "EX1", "is_edge": True, "setup": setup},
    }
    found = row(judged(given, STATEMENTS), "in_service", "ex1")
    assert found["result"] == "failed"
    assert ("override the check in_service" in found["remedy"]) == is_offered


def test_an_open_console_disturbs_older_versions_alone() -> None:
    found = {}
    for generation, (given, host) in {"today": (estate(), "ex1"), "2003": (of_2003(), "mbx1")}.items():
        given["hosts"][host]["facts"]["processes"] += ["mmc.exe"]
        found[generation] = row(judged(given), "interfering_services", host)["result"]
    assert found == {"today": "passed", "2003": "failed"}


@pytest.mark.parametrize(
    ("images", "result", "words"),
    [
        (["setup.exe"], "warning", "browser updaters use the same name"),
        (["TiWorker.exe", "TrustedInstaller.exe"], "passed", "no other setup"),
        (["setup.exe", "ExSetup.exe"], "failed", "ExSetup.exe is running"),
        (["msiexec.exe"], "passed", "no other setup"),
    ],
)
def test_running_installers_are_detected(images: list[str], result: str, words: str) -> None:
    given = estate()
    given["hosts"]["ex1"]["facts"]["processes"] += images
    found = row(judged(given), "setup_running", "ex1")
    assert found["result"] == result, found
    assert words in found["observed"], found


@pytest.mark.parametrize(("database", "result"), [(False, "warning"), (True, "failed")])
def test_an_idle_windows_server_backup_refuses_no_server(*, database: bool, result: str) -> None:
    given = estate()
    given["hosts"]["ex1"]["facts"]["processes"] += ["wbengine.exe"]
    given["organization"]["databases"]["DB1"]["backup_running"] = database
    assert row(judged(given, STATEMENTS), "backup_running", "ex1")["result"] == result


def test_maintenance_that_an_earlier_run_has_begun_is_gone_on_with() -> None:
    given = estate()
    asked("Maintenance")(given)
    given["hosts"]["ex1"]["maintenance"] = {"offline": True}
    found = row(judged(given, STATEMENTS), "in_service", "ex1")
    assert found["result"] == "information"
    assert "an earlier run" in found["observed"]


def test_messages_for_current_exchange_name_no_legacy_programs() -> None:
    result = judged(estate(), [])
    text = " ".join(f"{each['observed']} {each['remedy']}" for each in result["gates"] if each["host"] == "ex1")
    assert "wbadmin" in text
    assert not [word for word in ("ntbackup", "Xcopy", "service pack", "Exchange Full Administrator") if word in text]


@pytest.mark.parametrize(
    ("gate", "host", "change"),
    [
        ("certificates", "ex1", ends(-72)),
        ("auth_certificate", "", authentication(-168)),
        ("auth_certificate", "", authentication(None)),
    ],
)
def test_a_bad_certificate_blocks_only_updates_of_exchange(gate: str, host: str, change: Change) -> None:
    given = estate()
    change(given)
    given["hosts"]["ex1"]["update_tasks"] = {"windows-updates": {"needed": True}}
    windows = [{**KNOWN["windows-updates"], "id": "windows-updates"}]
    for updates, result in ((windows, "warning"), (given["updates"], "failed"), (given["updates"] + windows, "failed")):
        assert row(judged({**given, "updates": updates}, STATEMENTS), gate, host)["result"] == result


def test_what_expires_is_judged_for_the_maintenance_window() -> None:
    def results(ahead: float) -> list[str]:
        result = judged(
            {**given, "hours_until_window": ahead}, [{**each, "stored": "the inventory"} for each in STATEMENTS]
        )
        gates = {"certificates": "ex1", "auth_certificate": "", "backup_system_state": "ex1", "release_notes": ""}
        return [row(result, *each)["result"] for each in gates.items()]

    given = estate()
    ends(60)(given)
    authentication(60)(given)
    assert results(0) == results(10) == ["warning", "warning", "passed", "passed"]
    assert results(82) == ["failed", "failed", "warning", "passed"]


def test_a_quiet_month_names_no_release_notes_of_other_products() -> None:
    given = estate()
    leaves(build=KNOWN[OCTOBER[0]]["result"]["build"])(given)
    remedy = row(judged(given, []), "release_notes")["remedy"]
    assert "5128895" in remedy
    assert "5128896" not in remedy
