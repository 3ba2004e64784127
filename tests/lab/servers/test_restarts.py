# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server is restarted only if a successful installation requires it, and not again if the installer has done so."""

from collections.abc import Callable
from datetime import datetime, timedelta
from itertools import count
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import playbook as own_playbook
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import last_lines

HOTFIX = "exchange2003-kb912442"
WEB = {"role": "front_end", "load_balanced": "web", "setup": {"exit_code": 1641}}


def estate(update: Any, **hosts: Any) -> dict[str, Any]:
    """Return an estate with these hosts."""
    return complete({"update": update, "speed": 0, "hosts": hosts})


def restarts(run: Ended) -> list[bool]:
    """Return for each restart in the plan whether the run has made it."""
    return [step["changed"] for step in run.record["steps"] if step["step"] == "restart_host"]


def violations(lab: Bench) -> list[dict[str, Any]]:
    lab.settle()
    return list(lab.world.referee.report()["violations"])


@pytest.mark.parametrize(("update", "pack"), [("exchange2003-sp2", 1), (HOTFIX, 2)])
def test_what_failed_asks_for_no_restart(tmp_path: Path, update: str, pack: int) -> None:
    """The installer requests a restart, but could not replace a file. So it is run again before any restart."""
    host = {"service_pack": pack, "setup": {"exit_code": 3010}}
    faults = [{"host": "mbx1", "on": "install", "do": "file_in_use", "file": "store.exe", "times": 1}]
    with bench(estate(update, mbx1=host), tmp_path, faults=faults) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert restarts(run) == []
        again = lab.run()
        assert again.outcome == "done", again.record["problems"]
        assert restarts(again) == [True], again.record["problems"]
        assert violations(lab) == []


def test_an_installer_that_restarts_the_host_itself(tmp_path: Path) -> None:
    """This happens between two updates of a set, and on a cluster node, which is down after the installation."""
    with bench(estate(["exchange2003-sp2", HOTFIX], fe1=WEB, fe2=WEB), tmp_path / "set") as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert restarts(run) == [False] * 4, run.record["problems"]
        assert violations(lab) == []
    node = {"cluster": "mail", "setup": {"exit_code": 1641}}
    written = {"update": "exchange2003-sp2", "speed": 0, "hosts": {"n1": node, "n2": node}}
    clusters = {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}}
    with bench(complete({**written, "clusters": clusters}), tmp_path / "cluster") as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert restarts(run) == [False] * 2, run.record["problems"]
        assert violations(lab) == []


def test_a_run_that_goes_on_waits_for_the_host_that_it_was_restarting(tmp_path: Path) -> None:
    """The first run is killed at the restart and started again at once, while the host is down."""
    host = {"mbx1": {"setup": {"exit_code": 3010}}}
    with bench(estate("exchange2003-sp2", **host), tmp_path / "whole") as lab:
        calls = lab.run().calls
        restart = next(number for number, call in enumerate(calls, 1) if call["call"].startswith("shutdown"))
    fault = {"controller": "run", "on": f"call {restart}", "do": "kill"}
    with bench(estate("exchange2003-sp2", **host), tmp_path / "cut", faults=[fault]) as lab:
        assert lab.run().killed
        with lab.world.clock.lock:
            lab.world.clock.sleep(30)
        assert not lab.world.hosts["mbx1"].up
        again = lab.run()
        assert again.outcome == "done", again.record["problems"]
        assert violations(lab) == []


@pytest.mark.explore(release=["mailbox", "2003"])
@pytest.mark.parametrize(
    ("update", "host", "others"),
    [
        ("exchange-2026-10-su", {"product": "se"}, []),
        ("exchange-2026-10-su", {"product": "2019", "role": "edge"}, []),
        ("exchange2003-sp2", {"setup": {"exit_code": 3010}}, []),
        # Windows restarts a second time by itself.
        ("exchange-2026-10-su", {"product": "se"}, [{"do": "again", "minutes": 3}]),
    ],
    ids=["mailbox", "edge", "2003", "again"],
)
def test_a_server_serves_again_though_its_restart_takes_long(
    tmp_path: Path, update: str, host: dict[str, Any], others: list[dict[str, Any]]
) -> None:
    rows = [{"do": "late", "minutes": 40, "times": 1 + len(others)}, *others]
    faults = [{"host": "ex1", "on": "restart", **row} for row in rows]
    with bench(estate(update, ex1=host), tmp_path, faults=faults) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert violations(lab) == []
        assert not any(fault.left for fault in lab.world.faults.faults)


def test_a_restart_without_an_update_may_take_long(tmp_path: Path) -> None:
    written = estate("exchange-2026-10-su", ex1={"product": "se"}, ex2={"product": "se"})
    with bench(written, tmp_path, faults=[{"host": "ex1", "on": "restart", "do": "late", "minutes": 50}]) as lab:
        lab.may_break(8, because="the administrator asks for a restart without an update")
        run = lab.run("maintenance", limit=["ex1"])
        assert run.outcome == "done", run.record["problems"]
        assert [each["rule"] for each in violations(lab)] == [8]


@pytest.mark.explore(release=["1-2", "2.3-1", "3-1"])
@pytest.mark.parametrize(("minutes", "times"), [(1, 2), (2.3, 1), (3, 1)])
def test_windows_that_restarts_once_more_by_itself_is_waited_for(tmp_path: Path, minutes: int, times: int) -> None:
    """During the return to service, the mail test, or the clean-up. Manually started services are started again."""
    agent = {"SNMP": {"state": "running", "start_type": "manual"}}
    written = estate("exchange-2026-10-su", ex1={"product": "se", "services": agent})
    faults = [{"host": "ex1", "on": "restart", "do": "again", "minutes": minutes, "times": times}]
    stopped = {"mailops_exchange_interfering_services": ["SNMP"], "mailops_exchange_verify_package": "size"}
    with bench(written, tmp_path, faults=faults, extra=stopped) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert restarts(run) == [True], run.record["problems"]
        assert violations(lab) == []
        assert [fault.struck for fault in lab.world.faults.faults] == [times]
        assert lab.world.hosts["ex1"].service_running("SNMP")


def test_a_database_that_a_restart_during_the_mail_test_has_dismounted_holds_the_next_server(
    tmp_path: Path, capsys
) -> None:
    hosts = {"ex1": {"product": "se"}, "ex2": {"product": "se"}}
    databases = {"DB01": {"host": "ex1"}, "DB02": {"host": "ex1"}}
    written = complete({"update": "exchange-2026-10-su", "speed": 0, "hosts": hosts, "databases": databases})
    faults = [{"host": "ex1", "on": "restart", "do": "again", "minutes": 2.3}]
    with bench(written, tmp_path, faults=faults, extra={"mailops_exchange_verify_package": "size"}) as lab:
        break_at_second_shutdown(lab, "mount DB02")
        first = lab.run()
        assert "DB02" in str(first.record["problems"])
        assert "no test message was accepted" in capsys.readouterr().out, "the restart is in the mail test"
        rerun = lab.run()
        assert (first.status, rerun.status) == (2, 2)
        assert "ex2" not in installed_on(rerun)


def break_at_second_shutdown(lab: Bench, event: str) -> None:
    shutdowns = count(1)

    def add_fault(kind: str, facts: dict[str, Any]) -> None:
        if kind == "down" and facts["host"].name == "ex1" and next(shutdowns) == 2:
            lab.world.faults.load([{"host": "ex1", "on": event, "do": "fail", "times": 999}])

    lab.world.observers.append(add_fault)


@pytest.mark.parametrize(("minutes", "has_passed"), [(2.3, False), (3, True)], ids=["in the mail test", "at the end"])
def test_a_service_that_a_further_restart_has_left_stopped_fails_every_run_until_it_starts(
    tmp_path: Path, minutes: float, has_passed: bool
) -> None:
    """Once a server has passed its check, a rerun leaves a service that mail does not need to the administrator."""
    faults = [{"host": "ex1", "on": "restart", "do": "again", "minutes": minutes}]
    written = estate("exchange-2026-10-su", ex1={"product": "se"})
    with bench(written, tmp_path, faults=faults, extra={"mailops_exchange_verify_package": "size"}) as lab:
        break_at_second_shutdown(lab, "start MSExchangeRPC")
        for playbook in ("apply", "apply", "verify"):
            run = lab.run(playbook)
            assert run.status == 2
            assert "MSExchangeRPC" in str(run.record["problems"])
        lab.world.faults.faults.clear()
        if has_passed:
            assert "start the services" in lab.run().record["problems"][0]["remedy"]
            lab.world.hosts["ex1"].services["MSExchangeRPC"].state = "running"
        assert lab.run().outcome == "done"
        assert lab.world.hosts["ex1"].service_running("MSExchangeRPC")
        assert violations(lab) == []


@pytest.mark.parametrize(
    ("service", "is_optional", "start_type"),
    [("MSExchangeFastSearch", False, "disabled"), ("MSExchangeEdgeSync", True, "manual")],
)
def test_a_service_that_stays_stopped_holds_the_next_server_until_it_is_turned_off(
    tmp_path: Path, service: str, is_optional: bool, start_type: str
) -> None:
    faults = [{"host": "ex1", "on": "restart", "do": "again", "minutes": 2.3}]
    written = estate("exchange-2026-10-su", ex1={"product": "se"}, ex2={"product": "se"})
    with bench(written, tmp_path, faults=faults, extra={"mailops_exchange_verify_package": "size"}) as lab:
        break_at_second_shutdown(lab, f"start {service}")
        run = lab.run()
        assert (run.status, installed_on(run)) == (2, ["ex1"])
        assert (f"If you do not need {service}" in run.record["problems"][0]["remedy"]) is is_optional
        lab.world.hosts["ex1"].services[service].start_type = start_type
        rerun = lab.run()
        assert (rerun.outcome, installed_on(rerun)) == ("done", ["ex2"])


def installed_on(run: Ended) -> list[str]:
    return [step["host"] for step in run.record["steps"] if step["step"] == "install_update"]


def test_a_service_that_stops_during_the_update_of_the_next_server_is_reported_at_the_end(tmp_path: Path) -> None:
    written = estate("exchange-2026-10-su", ex1={"product": "se"}, ex2={"product": "se"})
    with bench(written, tmp_path, extra={"mailops_exchange_verify_package": "size"}) as lab:
        first = lab.world.hosts["ex1"]

        def stop_service(kind: str, facts: dict[str, Any]) -> None:
            if kind == "down" and facts["host"].name == "ex2":
                first.services["MSExchangeFastSearch"].state = "stopped"

        lab.world.observers.append(stop_service)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert installed_on(run) == ["ex1", "ex2"]
        assert not first.service_running("MSExchangeFastSearch")
        assert "the service MSExchangeFastSearch is not running" in str(run.record["due"])

        # No state file is needed for a service that every server needs.
        first.services["MSExchangeRPC"].state = "stopped"
        for run in (lab.run("verify"), lab.run()):
            assert run.status == 2
            assert "MSExchangeRPC" in str(run.record["problems"])
        first.services["MSExchangeRPC"].start_type = "manual"
        assert lab.run("verify").status == 0


def test_no_service_is_demanded_of_a_retired_server(tmp_path: Path) -> None:
    override = {"gate": "services_enabled", "hosts": ["ex1"], "reason": "It is removed in March."}
    patched = {"product": "se", "build": "15.2.2562.56"}
    written = estate("exchange-2026-10-su", ex1=patched, ex2={"product": "se"})
    settings = {"mailops_exchange_verify_package": "size", "mailops_exchange_overrides": [override]}
    with bench(written, tmp_path, extra=settings) as lab:
        services = lab.world.hosts["ex1"].services
        services["W3SVC"].state = "stopped"
        for name in filter(lambda name: name.startswith("MSExchange"), services):
            services[name].state = "stopped"
            services[name].start_type = "disabled"
        for playbook in ("apply", "verify"):
            run = lab.run(playbook)
            assert run.status == 0, run.record["problems"]


def crash_first_in_update_of_second(lab: Bench) -> Callable[..., None]:
    """Add an observer that lets ex1 crash when the installer starts on ex2, and return it."""

    def crash(kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_started" and facts["host"].name == "ex2":
            lab.world.hosts["ex1"].crash()

    lab.world.observers.append(crash)
    return crash


@pytest.mark.parametrize(
    ("service", "next_one_fails"),
    [("", False), ("MSExchangeRPC", False), ("", True)],
    ids=["database", "database and service", "the next one fails"],
)
def test_a_server_that_restarts_during_the_update_of_the_next_one_is_checked_again_at_the_end(
    tmp_path: Path, service: str, next_one_fails: bool
) -> None:
    hosts = {"ex1": {"product": "se"}, "ex2": {"product": "se"}}
    databases = {"DB01": {"host": "ex1"}, "DB02": {"host": "ex1"}}
    written = complete({"update": "exchange-2026-10-su", "speed": 0, "hosts": hosts, "databases": databases})
    faults = [{"host": "ex2", "on": "install", "do": "exit", "code": 1603, "times": 1}] if next_one_fails else []
    with bench(written, tmp_path, faults=faults, extra={"mailops_exchange_verify_package": "size"}) as lab:
        break_at_second_shutdown(lab, "mount DB02")
        if service:
            break_at_second_shutdown(lab, f"start {service}")
        restart_first = crash_first_in_update_of_second(lab)
        first = lab.run()
        lab.world.observers.remove(restart_first)
        lab.world.hosts["ex1"].services["MSExchangeRPC"].state = "running"
        for run in (first, lab.run()):
            assert run.status == 2
            assert "DB02" in str(run.record["problems"])

        assert "Mount-Database" in str(run.record["problems"])
        (dismounted,) = [database for database in administrator.organization(lab).databases if not database.mounted]
        dismounted.mounted = True
        assert lab.run().outcome == "done"


def test_the_rerun_of_an_own_play_stops_for_a_database_that_a_later_crash_has_dismounted(tmp_path: Path) -> None:
    hosts = {"ex1": {"product": "se"}, "ex2": {"product": "se"}}
    databases = {"DB01": {"host": "ex1"}, "DB02": {"host": "ex1"}}
    written = complete({"update": "exchange-2026-10-su", "speed": 0, "hosts": hosts, "databases": databases})
    faults = [{"host": "ex2", "on": "install", "do": "exit", "code": 1603, "times": 1}]
    with bench(written, tmp_path, faults=faults, extra={"mailops_exchange_verify_package": "size"}) as lab:
        break_at_second_shutdown(lab, "mount DB02")
        restart_first = crash_first_in_update_of_second(lab)
        play = own_playbook(tmp_path, "exchange_mailbox_server")
        assert lab.run(play).status == 2
        lab.world.observers.remove(restart_first)
        rerun = lab.run(play)
        assert rerun.outcome == "refused"
        assert "Mount-Database DB02" in last_lines(rerun)


def test_an_updated_server_that_dies_does_not_hold_back_the_news_that_the_next_one_has_failed(tmp_path: Path) -> None:
    written = estate("exchange-2026-10-su", ex1={"product": "se"}, ex2={"product": "se"})
    faults = [{"host": "ex2", "on": "install", "do": "exit", "code": 1603}]
    with bench(written, tmp_path, faults=faults, extra={"mailops_exchange_verify_package": "size"}) as lab:

        def stop_first(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_started" and facts["host"].name == "ex2":
                lab.world.faults.load([{"host": "ex1", "on": "restart", "do": "late", "minutes": 5000}])
                lab.world.hosts["ex1"].crash()

        lab.world.observers.append(stop_first)
        record = lab.run().record
    assert {problem["host"] for problem in record["problems"]} == {"ex1", "ex2"}
    # In the lab's time. The two updates take 40 minutes, and the wait for a restart would add more than an hour.
    assert datetime.fromisoformat(record["ended"]) - datetime.fromisoformat(record["started"]) < timedelta(hours=1)


SU = "exchangese-rtm-kb5128895"
WINDOWS = "windows2022-kb5066782"
SERVER = {"product": "se", "os": "server2022"}
RESTARTS = {"host": "ex1", "on": "install", "do": "exit", "code": 1641}


@pytest.mark.parametrize("lost", [True, False])
def test_the_next_update_waits_for_the_restart_by_an_exe(tmp_path: Path, lost: bool) -> None:
    host = {**SERVER, "setup": {"exit_code_lost": lost}}
    with bench(estate([SU, WINDOWS], ex1=host), tmp_path, faults=[RESTARTS]) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert restarts(run) == [True], run.record["problems"]
        assert violations(lab) == []


def test_a_rerun_accepts_an_update_whose_exe_has_restarted_windows(tmp_path: Path) -> None:
    """The first run is killed while the installer works, so no run sees its end."""
    host = {**SERVER, "setup": {"exit_code": 1641, "exit_code_lost": True}}
    with bench(estate(SU, ex1=host), tmp_path / "whole") as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert restarts(run) == [False], run.record["problems"]
        start = max(number for number, call in enumerate(run.calls, 1) if "StartByPath" in call["call"])
    fault = {"controller": "run", "on": f"call {start + 1}", "do": "kill"}
    with bench(estate(SU, ex1=host), tmp_path / "cut", faults=[fault]) as lab:
        assert lab.run().killed
        with lab.world.clock.lock:
            lab.world.clock.sleep(3600)
        again = lab.run()
        assert again.outcome == "done", again.record["problems"]
        assert restarts(again) == [], again.record["problems"]
        assert "install_update" not in [step["step"] for step in again.record["steps"]]
        assert violations(lab) == []
