# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No server leaves service while a fault of its partners makes it the last one for a client protocol."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.estates.faulty import fail_reading, stop_service
from ansible_collections.mailops.exchange.tests.support.faults.administrator import server, type_commands, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import site, task

UPDATED = {"product": "se", "build": "15.2.2562.56"}
NO_OUTLOOK = {"components": {"MapiProxy": {"HealthAPI": "Inactive"}}}
DAG = {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex2", "ex1"]}}}}
OVERRIDE = {"mailops_exchange_overrides": [{"gate": "client_cover", "reason": "Nobody uses Outlook tonight"}]}
OUTLOOK = "Outlook (MAPI) (only on ex2)"


def pair(partner: dict[str, Any], leaving: dict[str, Any] | None = None, **more: Any) -> dict[str, Any]:
    """Return an estate in which ex1 has the update, and ex2 needs it."""
    hosts = {"ex1": {**UPDATED, **partner}, "ex2": {"product": "se", **(leaving or {})}}
    return {"update": "exchange-2026-10-su", "speed": 0, "weather": "calm", "hosts": hosts, "dags": DAG, **more}


@contextmanager
def lab_of(estate: dict[str, Any], folder: Path, *, imitated: bool = True) -> Iterator[Bench]:
    with bench(complete(estate), folder, imitated=imitated) as lab:
        yield lab


def broken_rules(lab: Bench) -> list[int]:
    return [violation["rule"] for violation in lab.world.referee.report()["violations"]]


def check_of(run: Ended) -> str:
    (row,) = (row for row in run.record["gates"] if row["id"] == "client_cover")
    return "overridden" if row["overridden"] else str(row["result"])


def assert_stays_in_service(lab: Bench, run: Ended, cause: str) -> None:
    (problem,) = run.record["problems"]
    assert "ex2 stays in service" in problem["what"], problem
    assert cause in problem["what"], problem
    assert run.outcome == "stopped"
    assert broken_rules(lab) == []
    assert run.record["clients"] == {}
    assert not [each for each in unavailable(lab) if each.startswith("ex2")]
    assert {step["phase"] for step in run.record["steps"] if step["changed"]} <= {"prepare", "finish"}


def test_the_only_server_with_outlook_stays_until_its_partner_is_repaired(tmp_path: Path) -> None:
    with lab_of(pair(NO_OUTLOOK), tmp_path, imitated=False) as lab:
        ready = lab.run("ready")
        assert "the check client_cover fails on ex2" in ready.record["readiness"]["fix"]
        run = lab.run()
        assert check_of(run) == "warning"
        assert_stays_in_service(lab, run, "Outlook (MAPI): Managed Availability has made MapiProxy inactive on ex1")
        assert "-Component MapiProxy -Requester HealthAPI -State Active" in run.record["problems"][0]["remedy"]
        repair_outlook(lab)
        again = lab.run(saved=[run.record])
        assert (again.outcome, check_of(again), again.record["clients"], broken_rules(lab)) == (
            "done",
            "passed",
            {},
            [],
        )
        assert again.record["plan"]["scope_digest"] == run.record["plan"]["scope_digest"]


def repair_outlook(lab: Bench) -> None:
    lab.world.emit("lifted_by_others", host=lab.world.hosts["ex1"], restriction="MapiProxy is Inactive for HealthAPI")
    server(lab, "ex1").ask("MapiProxy", "HealthAPI", "Active")


def when_partner_is_read(lab: Bench, number: int, do: Callable[[], object]) -> None:
    """Do something when the run has read the pages of ex1 so often: first for the plan, then before ex2 leaves."""

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind != "call" or facts["host"] != "ex1" or done:
            return
        if sum(entry["host"] == "ex1" and "/owa/" in entry["call"] for entry in lab.world.journal.entries) == number:
            done.append(True)
            do()

    done: list[bool] = []
    lab.world.observers.append(observe)


def test_cover_that_returns_within_minutes_is_waited_for(tmp_path: Path) -> None:
    with lab_of(pair(NO_OUTLOOK), tmp_path) as lab:
        when_partner_is_read(lab, 2, lambda: lab.world.clock.after(180, lambda: repair_outlook(lab)))
        run = lab.run()
        assert (run.outcome, check_of(run), run.record["clients"], broken_rules(lab)) == ("done", "warning", {}, [])


def test_a_fault_after_the_plan_counts_too(tmp_path: Path) -> None:
    with lab_of(pair({}, dags={}), tmp_path) as lab:

        def break_mail() -> None:
            server(lab, "ex1").ask("FrontendTransport", "HealthAPI", "Inactive")
            restriction = "FrontendTransport is Inactive for HealthAPI"
            lab.world.emit("set_by_others", host=lab.world.hosts["ex1"], restriction=restriction)

        when_partner_is_read(lab, 1, break_mail)
        run = lab.run()
        assert check_of(run) == "passed"
        assert_stays_in_service(lab, run, "incoming mail")


@pytest.mark.parametrize("web_failure", ["stop", "continue"])
def test_a_partner_whose_page_answers_with_an_error_is_no_cover(tmp_path: Path, web_failure: str) -> None:
    estate = pair({"protocols": {"owa": 500}}, settings={"mailops_exchange_web_failure": web_failure})
    with lab_of(estate, tmp_path) as lab:
        # An update of some months ago has broken it.
        server(lab, "ex1").web._found = "15.2.2562.17"
        run = lab.run(limit=["ex2"])
        if web_failure == "stop":
            assert_stays_in_service(lab, run, "ex1 answers /owa/healthcheck.htm with 500")
        else:
            assert run.outcome == "done"
            assert [*run.record["clients"]] == ["Outlook on the web (only on ex2)"]


def test_an_override_lets_it_leave_and_the_record_has_the_outage(tmp_path: Path) -> None:
    with lab_of(pair(NO_OUTLOOK, settings=OVERRIDE), tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done"
        assert check_of(run) == "overridden"
        assert broken_rules(lab) == []
        assert f"{OUTLOOK}, for " in run.record["plan_text"]
        assert OUTLOOK in render(run.record)
        (line,) = (line for line in summary(run.record, "") if OUTLOOK in line)
        assert "unavailable for" in line
        assert "user downtime" in line


IMAP = {"start_types": {"MSExchangeImap4": "automatic"}}
NO_IMAP = {"components": {"ImapProxy": {"HealthAPI": "Inactive"}}}
ORDINARY = {
    "the site's choice": (pair({"components": {"MapiProxy": {"Sidelined": "Inactive"}}}), [OUTLOOK]),
    "IMAP runs on one member": (pair(NO_IMAP, IMAP), ["IMAP (only on ex2)"]),
}


@pytest.mark.parametrize("name", ORDINARY)
def test_what_is_no_fault_refuses_nothing(tmp_path: Path, name: str) -> None:
    estate, outages = ORDINARY[name]
    with lab_of(estate, tmp_path) as lab:
        run = lab.run()
        assert (run.outcome, [*run.record["clients"]], broken_rules(lab)) == ("done", outages, [])


def test_in_a_playbook_of_ones_own_the_module_warns_and_the_referee_objects(tmp_path: Path) -> None:
    with site(pair(NO_OUTLOOK), tmp_path) as here:
        here.bench.may_break(21, because="the playbook ignores the warning")
        played = here.run("ex2", [task("server_maintenance", state="entered")])
        assert "ex2 is the last working server for Outlook (MAPI)" in str(played.succeeded().last["warnings"])
        assert 21 in broken_rules(here.bench)


FRONT_END = "MSExchangeFrontEndTransport"


def test_a_partner_whose_service_is_stopped_is_no_cover(tmp_path: Path) -> None:
    with lab_of(pair({}, dags={}), tmp_path, imitated=False) as lab:
        stop_service(lab, "ex1", FRONT_END)
        run = lab.run()
        # The referee would blame the run for the stopped service.
        type_commands(lab, "ex1", [f"Start-Service {FRONT_END}"])
        assert_stays_in_service(lab, run, f"incoming mail: {FRONT_END} is not running on ex1")
        assert run.record["server_states"]["ex1"] == "stopped"
        assert run.record["no_mail"] == {}


def test_a_service_that_stops_after_the_plan_counts_too(tmp_path: Path) -> None:
    with lab_of(pair({}, dags={}), tmp_path) as lab:
        when_partner_is_read(lab, 1, lambda: stop_service(lab, "ex1", FRONT_END))
        run = lab.run()
        type_commands(lab, "ex1", [f"Start-Service {FRONT_END}"])
        assert check_of(run) == "passed"
        assert run.record["no_mail"] == {}
        assert_stays_in_service(lab, run, FRONT_END)


def test_a_retired_partner_holds_nobody_back(tmp_path: Path) -> None:
    retired = {"mailops_exchange_overrides": [{"gate": "services_enabled", "hosts": ["ex1"], "reason": "It goes."}]}
    with lab_of(pair({"start_types": {"W3SVC": "manual"}}, dags={}, settings=retired), tmp_path) as lab:
        stop_service(lab, "ex1", "W3SVC")
        run = lab.run()
        assert run.outcome == "done"
        assert lab.world.referee.report()["installations"]["ex2"] == 1


@pytest.mark.parametrize("since_the_plan", ["started", "unreadable"])
def test_only_a_second_reading_of_its_services_refuses(tmp_path: Path, since_the_plan: str) -> None:
    changes = {
        "started": lambda: type_commands(lab, "ex1", [f"Start-Service {FRONT_END}"]),
        "unreadable": lambda: fail_reading(lab, "Win32_Service", ["ex1"]),
    }
    with lab_of(pair({}, dags={}), tmp_path) as lab:
        stop_service(lab, "ex1", FRONT_END)
        when_partner_is_read(lab, 1, changes[since_the_plan])
        run = lab.run()
        assert check_of(run) == "warning"
        assert lab.world.referee.report()["installations"]["ex2"] == 1


@pytest.mark.parametrize("partner", ["stopped, too", "in another site"])
def test_without_a_partner_that_accepts_it_there_is_no_mail(tmp_path: Path, partner: str) -> None:
    with lab_of(
        pair({"site": "Milan"} if partner == "in another site" else {}, dags={}), tmp_path, imitated=False
    ) as lab:
        stopped = ["ex1", "ex2"] if partner == "stopped, too" else ["ex1"]
        for host in stopped:
            stop_service(lab, host, FRONT_END)
        assert [*lab.run("verify").record["no_mail"]] == stopped


@pytest.mark.parametrize("old_server", ["declared dead", "unreadable"])
def test_a_leftover_in_the_directory_does_not_hide_a_fault(tmp_path: Path, old_server: str) -> None:
    estate = pair(NO_OUTLOOK, dags={})
    estate["hosts"]["attic"] = {"product": "2016"}
    dead = ["Attic"] if old_server == "declared dead" else []
    with lab_of(estate, tmp_path) as lab:
        if not dead:
            fail_reading(lab, "Get-ServerComponentState", ["attic"])
        run = lab.run(limit=["ex1", "ex2"], extra={"mailops_exchange_dead_members": dead})
        assert_stays_in_service(lab, run, "MapiProxy inactive on ex1")


def test_what_the_site_has_turned_off_stays_off_and_stops_nothing(tmp_path: Path) -> None:
    components = {name: {"Maintenance": "Inactive"} for name in ("RecoveryActionsEnabled", "ForwardSyncDaemon")}
    partner = {"components": components, "protocols": {"ecp": 403}}
    by_setup = {"Monitoring": {"Functional": "Inactive"}}
    leaving = {"components": components | by_setup, "start_types": {FRONT_END: "disabled"}}
    with lab_of(pair(partner, leaving), tmp_path) as lab:
        # It has always refused the control node.
        server(lab, "ex1").web._found = "15.2.2562.17"
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert check_of(run) == "passed", run.record["problems"]
        assert run.record["no_mail"] == {}, run.record["problems"]
        assert broken_rules(lab) == []
        assert [row["result"] for row in run.record["gates"] if row["id"] == "in_service"].count("warning") == 1
        assert [server(lab, "ex2").state(name) for name in ("RecoveryActionsEnabled", "Monitoring")] == [
            "Inactive",
            "Active",
        ]
        assert lab.world.hosts["ex2"].services[FRONT_END].start_type == "disabled"
