# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a run was killed, the next one completes some servers first, leaves others alone, and reports why."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

UPDATE = "exchange-2026-10-su"
UPDATED = "15.2.1748.55"
TWO = {"update": UPDATE, "speed": 0, "hosts": {"s1": {"product": "2019"}, "s2": {"product": "2019"}}}


@contextmanager
def killed_while_installing(
    estate: dict[str, Any], folder: Path, host: str, limit: list[str] | None = None
) -> Iterator[Bench]:
    """Yield a lab on which a run was killed two minutes after the start of the installer on ``host``."""
    with killed_after("installer_started", 120, estate, folder, host=host, limit=limit) as lab:
        yield lab


@contextmanager
def killed_after(
    event: str,
    seconds: float,
    estate: dict[str, Any],
    folder: Path,
    *,
    host: str = "",
    limit: list[str] | None = None,
    settings: dict[str, Any] | None = None,
    side_by_side: bool = False,
) -> Iterator[Bench]:
    """Yield a lab on which a run was killed some seconds after an event, which may have to concern ``host``.

    The folder has the plan of this run.
    """
    with bench(complete(estate), folder, extra=settings, side_by_side=side_by_side) as lab:

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if kind == event and (not host or facts["host"].name == host) and lab.world.kill_controller:
                lab.world.clock.after(seconds, lambda: lab.world.kill_controller and lab.world.kill_controller("run"))

        lab.world.observers.append(watch)
        run = lab.run(limit=limit)
        assert run.killed
        (folder / "plan.json").write_text(json.dumps(run.plan))
        lab.world.observers.remove(watch)
        yield lab


def builds(lab: Bench) -> dict[str, str]:
    return {name: host.exchange_build for name, host in lab.world.hosts.items()}


@pytest.mark.explore(release=["verify-mailbox-refused", "plan-edge-planned"])
@pytest.mark.parametrize(
    ("playbook", "role", "outcome"),
    [("verify", "mailbox", "refused"), ("plan", "edge", "planned"), ("apply", "mailbox", "planned")],
)
def test_a_read_only_run_does_not_wait_for_an_installer(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], playbook: str, role: str, outcome: str
) -> None:
    estate = {**TWO, "hosts": {"s1": {"product": "2019", "role": role}, "s2": {"product": "2019"}}}
    with killed_while_installing(estate, tmp_path, "s1") as lab:
        began = lab.world.clock.now()
        run = lab.run(playbook, check=playbook == "apply")
        assert lab.world.clock.now() - began < 300
        assert run.outcome == outcome
        assert [entry["call"] for entry in run.calls if entry["changes"]] == []
        assert list(run.record["out_of_service"]) == ["s1"]
        words = " ".join(capsys.readouterr().out.split())
        update = "Security update of October 2026 for Exchange 2019 CU15"
        assert f"s1: the installer for {update}, started by an earlier run, is running" in words


@pytest.mark.explore(release=["backup_databases-closed0"])
@pytest.mark.parametrize(
    ("gate", "closed"),
    [
        ("backup_databases", {"mailops_exchange_backup_age": 1}),
        ("disk_space", {"mailops_exchange_disk_space": 99999999}),
        ("release_notes", {"mailops_exchange_statements": []}),
    ],
)
def test_a_failed_check_of_another_server_keeps_no_server_out_of_service(
    tmp_path: Path, gate: str, closed: dict[str, Any]
) -> None:
    with killed_while_installing(TWO, tmp_path, "s1") as lab:
        run = lab.run(extra=closed)
        assert builds(lab) == {"s1": UPDATED, "s2": "15.2.1748.10"}
        assert lab.world.referee.report()["violations"] == []
        assert run.outcome == "stopped"
        assert run.record["out_of_service"] == {}
        (problem,) = run.record["problems"]
        assert problem["host"] == "s2"
        assert "these preflight checks: " in problem["what"]
        assert gate in problem["what"]
        # The package for the other server is not copied either.
        assert {step["host"] for step in run.record["steps"]} == {"s1"}


def test_the_servers_that_are_out_of_service_come_first(tmp_path: Path) -> None:
    """The killed run was at work in two sites. What was approved for it is approved for the rest, too."""
    hosts = {name: {"product": "2019", "site": name} for name in ("s1", "s2", "s3")}
    estate = {**TWO, "hosts": hosts, "operator": {"sites_at_once": "most"}}
    with killed_after("installer_started", 120, estate, tmp_path, host="s3", side_by_side=True) as lab:
        approved = json.loads((tmp_path / "plan.json").read_text())
        assert approved["waves"] == [["s1", "s3"], ["s2"]]
        run = lab.run(extra={"approved_plan": approved["digest"]})
        assert run.outcome == "done"
        assert run.plan["begun"] == ["s1", "s3"]
        assert run.plan["waves"] == approved["waves"]
        assert lab.world.referee.report()["violations"] == []


def test_a_member_that_nobody_has_touched_is_not_begun_without_a_backup(tmp_path: Path) -> None:
    one = {"product": "2019"}
    group = {"members": ["ex1", "ex2"], "databases": {"A": {"copies": ["ex1", "ex2"]}, "B": {"copies": ["ex2", "ex1"]}}}
    estate = {
        "update": UPDATE,
        "speed": 0,
        "hosts": {"ex1": one, "ex2": one},
        "dags": {"D": group},
    }
    with killed_while_installing(estate, tmp_path, "ex2") as lab:
        run = lab.run(extra={"mailops_exchange_backup_age": 1})
        assert run.outcome == "stopped"
        assert builds(lab) == {"ex1": "15.2.1748.10", "ex2": UPDATED}
        assert lab.world.referee.report()["violations"] == []
        assert run.record["out_of_service"] == {}


def test_a_failed_update_is_not_repeated_after_the_maintenance_window(tmp_path: Path) -> None:
    fault = {"host": "s1", "on": "install", "do": "exit", "code": 1603}
    estate = {**TWO, "hosts": {"s1": {"product": "2019"}}}
    with bench(complete(estate), tmp_path, faults=[fault]) as lab:
        assert lab.run().outcome == "stopped"
        run = lab.run(extra={"mailops_exchange_stop_after": "2000-01-01 00:00"})
        assert [entry["call"] for entry in run.calls if "begin_maintenance" in str(entry)] == []
        assert builds(lab) == {"s1": "15.2.1748.10"}
        assert [step for step in run.record["steps"] if step["changed"]] == []


def test_an_updated_server_without_mail_is_reported(tmp_path: Path) -> None:
    fault = {"host": "s1", "on": "start MSExchangeIS", "do": "fail", "times": 99}
    estate = {**TWO, "hosts": {"s1": {"product": "2019"}}}
    with bench(complete(estate), tmp_path, faults=[fault]) as lab:
        assert lab.run().outcome == "stopped"
        for playbook in ("plan", "verify"):
            words = " ".join(summary(lab.run(playbook).record, "record.html"))
            assert "NO MAIL: s1" in words


def test_a_server_that_fails_its_own_check_is_returned_to_service_as_it_is(tmp_path: Path) -> None:
    """The run was killed when the server was out of service, before its installer had started."""
    estate = complete({**TWO, "hosts": {"s1": {"product": "2019"}}})
    with bench(estate, tmp_path) as lab:
        calls = [entry["call"] for entry in lab.run().calls]
    offline = next(at for at, call in enumerate(calls, 1) if "ServerWideOffline" in call and "Inactive" in call)
    next_task = next(at for at, call in enumerate(calls, 1) if at > offline and "server.json" not in call)
    fault = {"controller": "run", "on": f"call {next_task}", "do": "kill"}
    with bench(estate, tmp_path / "killed", faults=[fault]) as lab:
        killed = lab.run()
        assert killed.killed
        assert list(killed.record["out_of_service"]) == ["s1"]
        run = lab.run(extra={"mailops_exchange_disk_space": 99999999})
        assert run.outcome == "stopped"
        assert builds(lab) == {"s1": "15.2.1748.10"}
        assert run.record["out_of_service"] == {}
        assert lab.world.referee.report()["violations"] == []


@pytest.mark.explore(release=["mailbox"])
@pytest.mark.parametrize("role", ["mailbox", "edge"])
def test_a_server_on_its_way_out_of_service_is_named(tmp_path: Path, role: str) -> None:
    """The server accepts no more mail, but the run was killed before it had recorded that."""
    estate = {**TWO, "hosts": {"s1": {"product": "2019", "role": role}}}
    event = "out" if role == "mailbox" else "service"
    with killed_after(event, 5, estate, tmp_path, host="s1") as lab:
        assert list(lab.run("plan").record["out_of_service"]) == ["s1"]


def test_a_virtual_server_comes_online_despite_a_failed_check(tmp_path: Path) -> None:
    """The run was killed between the move of the virtual server to the updated node and its upgrade."""
    with killed_after("owner", 5, ESTATES["2003 cluster"], tmp_path, settings=extra("2003 cluster")) as lab:
        assert lab.run("plan").record["without_mail"] == {"n2": "EVS1"}
        run = lab.run(extra={"mailops_exchange_statements": []})
        assert lab.world.clusters["mail"].groups["EVS1"].state == "online"
        assert run.outcome == "stopped"
        assert lab.world.hosts["n1"].service_pack == 1
        assert lab.world.referee.report()["violations"] == []
        assert lab.run().outcome == "done"


def test_a_load_balancer_pool_returns_to_service_despite_a_failed_check(tmp_path: Path) -> None:
    front_ends = ESTATES["2003 front ends"]
    estate = {**front_ends, "hosts": {**front_ends["hosts"], "mbx1": {}}}
    with killed_while_installing(estate, tmp_path, "fe1") as lab:
        # The installer has ended, so fe1 is updated. Both members are still out of the set.
        lab.settle()
        run = lab.run(extra={"mailops_exchange_statements": []})
        assert run.outcome == "stopped"
        assert run.record["out_of_service"] == {}
        assert {name: host.service_pack for name, host in lab.world.hosts.items()} == {"fe1": 2, "fe2": 2, "mbx1": 1}
        assert lab.world.referee.report()["violations"] == []
