# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Setup of a cumulative update can fail at each of its stages, and the next run completes it.

This is tested on a single server, and on a member of an availability group, whose Cluster service setup disables as
well.
"""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

OLD = "15.2.1544.25"
NEW = "15.2.1748.10"
#: Stage at which setup fails -> the server's build afterwards, and whether it serves until the next run.
STAGES = {
    "prerequisites": (OLD, True),
    "services": (OLD, True),
    "languages": (OLD, False),
    "files": (OLD, False),
    "tools": (NEW, False),
    "transport": (NEW, False),
    "client_access": (NEW, False),
    "mailbox": (NEW, False),
    "front_end": (NEW, False),
    "restoring": (NEW, True),
}
CASES = [
    pytest.param(place == "member", do, stage, id=f"{place}-{do}-{stage}")
    for place in ("standalone", "member")
    for do in ("exit", "crash")
    for stage in STAGES
    # Setup has changed nothing at that stage, so the crash is like any other.
    if (do, stage) != ("crash", "prerequisites")
]


def estate(*others: str) -> dict[str, Any]:
    """Return an estate in which ex1 lacks the update, and other members of its group have it."""
    hosts: dict[str, Any] = {name: {"product": "2019", "build": NEW} for name in others}
    hosts["ex1"] = {"product": "2019", "build": OLD, "setup": {"minutes": 60}}
    found: dict[str, Any] = {"speed": 0, "update": "exchange2019-cu15", "hosts": hosts}
    found["directory"] = {"prepared_for": "exchange2019-cu15"}
    if others:
        copies = ["ex1", *others]
        databases = {"DB01": {"copies": copies}, "DB02": {"copies": copies[::-1]}}
        found["dags"] = {"DAG1": {"members": copies, "databases": databases}}
    return complete(found)


def violations(lab: Bench) -> list[str]:
    """Return the violations so far."""
    return [each["what"] for each in lab.world.referee.report()["violations"]]


def asked_of_it(lab: Bench) -> dict[str, Any]:
    """Return the components of ex1 that are not active, with their requesters."""
    components: dict[str, Any] = lab.world.referee.report()["final"]["ex1"]["components"]
    return components


@pytest.mark.explore(release=["standalone-crash-restoring", "member-exit-transport"])
@pytest.mark.parametrize(("member", "do", "stage"), CASES)
def test_the_next_run_completes_it(tmp_path: Path, member: bool, do: str, stage: str) -> None:
    build, serves = STAGES[stage]
    others = ["ex2"] if member else []
    with bench(estate(*others), tmp_path, faults=[{"host": "ex1", "on": "install", "do": do, "at": stage}]) as lab:
        failed, ex1 = lab.run(), lab.world.hosts["ex1"]
        assert failed.outcome == "stopped"
        assert ex1.exchange_build == build
        (problem,) = failed.record["problems"]
        if do == "crash":
            assert "interrupted" in problem["what"]
        elif stage == "prerequisites":
            assert "Setup has changed nothing" in problem["remedy"]
        elif stage == "restoring":
            assert "no run repeats it" in problem["remedy"]
        else:
            assert "resumes where it failed" in problem["remedy"]

        assert (violations(lab), asked_of_it(lab) == {}) == ([], serves)
        if member:
            assert ex1.service_running("ClusSvc") == serves
        done = lab.run()
        assert done.outcome == "done", done.record["problems"]
        assert ex1.exchange_build == NEW
        assert violations(lab) == []


def test_another_installation_in_the_midst_is_waited_for(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with bench(estate("ex2"), tmp_path, faults=[{"host": "ex1", "on": "install", "do": "exit", "code": 1618}]) as lab:
        done, ex1 = lab.run(), lab.world.hosts["ex1"]
        assert done.outcome == "done", done.record["problems"]
        assert ex1.exchange_build == NEW
        assert violations(lab) == []
        assert "another installation is running; Exchange 2019 CU15 will be retried" in capsys.readouterr().out


def test_a_server_whose_setup_has_completed_must_be_returned_to_service(tmp_path: Path) -> None:
    """The lab's check waits for the end of setup, but not longer."""
    with bench(estate("ex2"), tmp_path, faults=[{"host": "ex1", "on": "install", "do": "exit", "at": "files"}]) as lab:
        assert lab.run().outcome == "stopped"
        assert violations(lab) == []
        lab.world.hosts["ex1"].exchange_upgrade = ""
        found = violations(lab)
        components = ("HubTransport is Draining for Maintenance", "HighAvailability is Inactive for Maintenance")
        for left in (*components, "its activation is blocked"):
            assert f"{left}, which was not the case before" in found


def test_a_run_that_is_killed_in_the_midst(tmp_path: Path) -> None:
    """Setup continues, with Cluster service and WMI disabled, and the next run waits for its end."""
    with bench(estate("ex2"), tmp_path) as lab:

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if kind == "exchange_setup" and facts["offline"] and lab.world.kill_controller:
                lab.world.kill_controller(facts["host"])
                lab.world.observers.remove(watch)

        lab.world.observers.append(watch)
        assert lab.run().killed
        assert not lab.world.hosts["ex1"].service_running("ClusSvc")
        done = lab.run()
        assert done.outcome == "done", done.record["problems"]
        assert lab.world.hosts["ex1"].exchange_build == NEW
        assert lab.world.referee.report()["violations"] == []


def test_an_upgrade_that_no_run_has_begun_is_for_a_person(tmp_path: Path) -> None:
    """There is no record of the server's earlier state, and Exchange cannot be queried while it is down."""
    with bench(estate(), tmp_path) as lab:
        ex1 = lab.world.hosts["ex1"]
        ex1.exchange_upgrade = "BuildToBuildUpgrade"
        for name, service in ex1.services.items():
            if name.startswith("MSExchange") or name == "W3SVC":
                service.start_type = "disabled"
                if ex1.service_running(name):
                    ex1.stop_service(name, dependents=True)
        lab.settle()
        refused = lab.run()
        told = str(refused.record["problems"])
        assert refused.outcome == "refused", told
        assert "Run the same Setup.exe with /Mode:Upgrade" in told, told
        assert not any(call["changes"] for call in refused.calls)


def test_an_installation_that_broke_off_is_for_a_person(tmp_path: Path) -> None:
    """Only the graphical setup can complete an installation, so the run changes nothing and reports that."""
    with bench(estate("ex2"), tmp_path) as lab:
        lab.world.hosts["ex1"].exchange_upgrade = "Install"
        refused = lab.run()
        (problem,) = refused.record["problems"]
        assert refused.outcome == "refused"
        assert "Setup wizard" in problem["what"]
        assert "Run Setup.exe from the same installation media manually on the server" in problem["remedy"]
        assert not any(call["changes"] for call in refused.calls)
