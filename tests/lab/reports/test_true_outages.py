# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a run with a fault agrees with what users had. ``bench`` also compares each length with the witness."""

from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import STORE, Stage, last_lines

SINGLE = Topology("2003", "single")
CLUSTER = Topology("2003", "cluster")
EVS = "mail/EVS1"


def during_second_installation(stage: Stage, do: Callable[[], object]) -> None:
    stage.on("installer_started", lambda host: len(stage.installations) == 2 and stage.world.clock.after(10, do))


@pytest.mark.explore(release=["2003-single", "2003-cluster"])
@pytest.mark.parametrize("topology", [SINGLE, CLUSTER, Topology("2000", "single")], ids=str)
def test_a_store_that_does_not_mount_is_one_outage_over_all_runs(tmp_path: Path, topology: Topology) -> None:
    kind, name, host = ("virtual_servers", EVS, "ex2") if topology.is_cluster else ("servers", "ex1", "ex1")
    with Stage(topology, tmp_path) as stage:
        stage.build()
        stage.fault(stage.hosts[host], "mount Mailbox Store")
        (outage,) = stage.run().record[kind][name]["outages"]
        assert outage["to"] is None

        wait(stage.lab, 3600)
        refused = stage.run().record
        assert refused[kind][name]["outages"] == [outage]
        assert "not_known" not in refused[kind][name]

        stage.repair()
        finished = stage.run()
        assert finished.outcome == "done"
        assert finished.record[kind][name]["outages"][0]["to"] == refused["ended"]
        assert "at least 1 h" in last_lines(finished)


@pytest.mark.explore(release=["se"])
@pytest.mark.parametrize("version", ["5.5", "2000", "2003", "se"])
def test_a_server_that_loses_its_store_after_its_update_has_two_outages(tmp_path: Path, version: str) -> None:
    with Stage(Topology(version, "single"), tmp_path) as stage:
        stage.build()
        during_second_installation(stage, lambda: stage.break_service(stage.hosts["ex1"], STORE))
        record = stage.run().record
    assert [bool(outage["to"]) for outage in record["servers"]["ex1"]["outages"]] == [True, False]
    assert record["servers"]["ex1"]["not_known"]
    assert record["closing"]["servers"]["ex1"]["in_service"] is False


@pytest.mark.explore(release=["2003"])
@pytest.mark.parametrize("version", ["2000", "2003"])
def test_a_failure_that_the_failover_test_heals_leaves_a_caveat_and_a_task(tmp_path: Path, version: str) -> None:
    with Stage(Topology(version, "cluster"), tmp_path) as stage:
        stage.build()
        during_second_installation(stage, lambda: stage.break_service(stage.hosts["ex2"], STORE))
        run = stage.run()
    assert run.outcome == "done"
    assert run.record["virtual_servers"][EVS]["not_known"]
    assert sum("found without mail" in task for task in run.record["due"]) == 1


def test_a_store_that_a_move_mounts_again_leaves_a_task(tmp_path: Path) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build()
        store = stage.group.databases[0]
        stage.fault(stage.hosts["ex1"], "mount Mailbox Store", times=1)
        with stage.world.clock.lock:
            stage.world.stores.mount(stage.hosts["ex1"], store)
        run = stage.run()
    assert run.outcome == "done"
    assert sum(f"{store.name} was not mounted" in task for task in run.record["due"]) == 1


def test_the_move_of_a_rescue_raises_no_doubt(tmp_path: Path) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build()
        stage.world.faults.load([{"cluster": "mail", "on": "upgrade EVS1", "do": "error"}])
        assert stage.run().outcome == "stopped"
        rerun = stage.run()
    assert rerun.outcome == "done"
    assert len(rerun.record["virtual_servers"][EVS]["outages"]) == 3
    page = render(rerun.record)
    assert "downtime unknown" not in page
    assert '<td>virtual server</td><td data-head="Before">Service Pack 1' in page
    assert "..</li>" not in page


def test_a_rerun_that_gets_no_plan_keeps_the_change(tmp_path: Path) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build(imitated=False)
        stage.world.faults.load([{"cluster": "mail", "on": "online EVS1", "do": "fail", "times": 99}])
        first = stage.run().record
        refused = stage.run().record
    assert refused["digest"] is None
    assert refused["title"] == first["title"]
    assert refused["hosts"]["ex2"]["before"] == first["hosts"]["ex2"]["before"]
    assert refused["virtual_servers"][EVS]["outages"] == first["virtual_servers"][EVS]["outages"]
    assert any("full backup due" in task for task in refused["due"])


def test_a_rerun_that_cannot_reach_a_server_keeps_the_change(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build(names=("ex1",))
        stage.fault(stage.hosts["ex1"], "mount Mailbox Store")
        first = stage.run().record
        stage.hosts["ex1"].crash(comes_back=False)
        refused = stage.run().record
    assert refused["title"] == first["title"]
    assert refused["servers"] == first["servers"]


def test_mail_is_not_called_available_while_the_test_message_is_stuck(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build(names=("ex1",), mail_test="mailtest@contoso.example")
        stage.on("installer_started", lambda host: stage.fault(host, "mail", "stay"))
        run = stage.run()
    assert run.record["mail"]["ex1"]["result"] == "stuck"
    assert "Mail is available" not in last_lines(run)


def test_the_bench_fails_for_an_unseen_outage_until_the_test_names_it(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build()
        services = stage.hosts["ex2"].service_manager
        after(stage.lab, "installer_started", 1, lambda: services.set_at_once(STORE, "stopped", "boot"))
        after(stage.lab, "installer_started", 91, lambda: services.set_at_once(STORE, "running", "boot"))
        assert stage.run().outcome == "done"
        with pytest.raises(AssertionError, match="ex2: its outages lack 90 s"):
            stage.lab.ask_witness()
        stage.lab.may_miss("ex2", because="its store stops and starts between two readings")


def test_a_pool_whose_other_member_is_declared_dead_gets_a_caveat(tmp_path: Path) -> None:
    with calm_bench(tmp_path, ESTATES["2000 front ends"], extra=QUICK) as lab:
        with lab.world.clock.lock:
            lab.world.hosts["fe2"].service_manager.set_at_once("W3SVC", "stopped", "boot")
        run = lab.run(limit=["fe1", "fe2"], extra={"mailops_exchange_dead_members": ["fe2"]})
    assert "a member may not have served" in run.record["sets"]["web"]["not_known"]
