# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stores and virtual servers up to Exchange 2003 that lose their mail outside of their own update."""

from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.faults.administrator import kill, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import STORE, Stage, last_lines

SINGLE = Topology("2003", "single")
CLUSTER = Topology("2003", "cluster")
CONTINUE = {"mailops_exchange_databases_failure": "continue"}
UPDATES = ["exchange2003-sp2", "exchange2003-kb912442"]


def during_setup(stage: Stage, number: int, act: Callable[[], object]) -> None:
    stage.on("installer_started", lambda _: len(stage.installations) == number and stage.world.clock.after(20, act))


def fail_store(stage: Stage, name: str = "ex1") -> None:
    host = stage.hosts[name]
    stage.fault(host, "mount Mailbox Store")
    with stage.world.clock.lock:
        stage.world.stores.mount(host, (stage.group if host.clustered else host).databases[0])


def take_offline(stage: Stage, service: str = STORE) -> None:
    with stage.world.clock.lock:
        stage.group.cluster.offline_resource(next(it.name for it in stage.group.resources if it.service == service))


def build_two_clusters(stage: Stage) -> None:
    other = {"virtual_servers": {"EVS2": {"owner": "ex3", "preferred_owners": ["ex3"]}}}
    nodes = {"ex3": {"cluster": "other"}, "ex4": {"cluster": "other"}}
    stage.build(names=("ex1", "ex2", *nodes), clusters={"other": other}, hosts=nodes)


def assert_failure_lasts_until_repair(stage: Stage, name: str) -> None:
    for playbook in ("apply", "verify", "apply"):
        run = stage.run(playbook)
        assert run.record["problems"]
        assert list(run.record["no_mail"]) == [name]

    accepted = stage.run(extra=CONTINUE)
    assert accepted.outcome == "done"
    assert list(accepted.record["no_mail"]) == [name]

    if stage.topology.is_cluster:
        with stage.world.clock.lock:
            stage.group.cluster.online_group("EVS1")
        wait(stage.lab, 600)
    stage.repair()
    repaired = stage.run()
    assert repaired.outcome == "done"
    assert repaired.record["no_mail"] == {}


@pytest.mark.parametrize("version", ["2000", "2003"])
def test_a_store_that_fails_after_its_update_fails_the_run(tmp_path: Path, version: str) -> None:
    with Stage(Topology(version, "single"), tmp_path) as stage:
        stage.build()
        during_setup(stage, 2, lambda: fail_store(stage))
        assert_failure_lasts_until_repair(stage, "ex1")


@pytest.mark.parametrize("version", ["5.5", "2000", "2003"])
def test_a_finished_cluster_that_loses_its_mail_fails_the_run(tmp_path: Path, version: str) -> None:
    with Stage(Topology(version, "cluster"), tmp_path) as stage:
        build_two_clusters(stage)
        during_setup(stage, 4, lambda: take_offline(stage))
        assert_failure_lasts_until_repair(stage, "mail/EVS1")


def test_a_failover_test_does_not_hide_an_offline_store(tmp_path: Path) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build(imitated=False)
        during_setup(stage, 2, lambda: take_offline(stage))
        run = stage.run()
        assert run.status == 2
        assert list(run.record["no_mail"]) == ["mail/EVS1"]
        assert run.record["server_states"]["ex1"] == "stopped", "no rerun brings it online"


@pytest.mark.parametrize("update", UPDATES)
@pytest.mark.parametrize(("fails_after_pilot", "outcome"), [(True, "stopped"), (False, "done")])
def test_the_store_of_a_pilot_counts_since_its_update(
    tmp_path: Path, update: str, fails_after_pilot: bool, outcome: str
) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build({"service_pack": 1 + UPDATES.index(update)}, update=update)
        if not fails_after_pilot:
            fail_store(stage)
        assert stage.run(limit=["ex1"]).outcome == "done"
        fail_store(stage)
        run = stage.run()
        assert run.outcome == outcome
        assert bool(run.record["no_mail"]) is fails_after_pilot
        assert "Mailbox Store (EX1)" in last_lines(run)


def test_a_cluster_that_an_earlier_run_has_finished_is_checked(tmp_path: Path) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        build_two_clusters(stage)
        assert stage.run(limit=["ex1", "ex2"]).outcome == "done"
        during_setup(stage, 4, lambda: take_offline(stage))
        run = stage.run()
        assert run.outcome == "stopped"
        assert list(run.record["no_mail"]) == ["mail/EVS1"]


@pytest.mark.explore(release=["5.5-False", "2003-True"])
@pytest.mark.parametrize(("version", "has_failed"), [("5.5", False), ("2000", False), ("2003", False), ("2003", True)])
def test_a_store_under_repair_holds_the_next_cluster_until_the_site_accepts_it(
    tmp_path: Path, version: str, has_failed: bool
) -> None:
    with Stage(Topology(version, "cluster"), tmp_path) as stage:
        build_two_clusters(stage)
        assert stage.run(limit=["ex1", "ex2"]).outcome == "done"
        if has_failed:
            fail_store(stage)
        take_offline(stage)
        wait(stage.lab, 180)
        held = stage.run()
        assert sorted(stage.installations) == ["ex1", "ex2"]
        assert "mailops_exchange_databases_failure: continue" in last_lines(held)

        run = stage.run(extra=CONTINUE)
        assert run.outcome == "done"
        assert "NO MAIL: mail/EVS1" in last_lines(run)


@pytest.mark.explore(release=["2003"])
@pytest.mark.parametrize("version", ["5.5", "2000", "2003"])
def test_a_rerun_after_a_kill_fails_while_a_finished_cluster_has_no_mail(tmp_path: Path, version: str) -> None:
    with Stage(Topology(version, "cluster"), tmp_path) as stage:
        build_two_clusters(stage)
        during_setup(stage, 4, lambda: kill(stage.lab))
        assert stage.run().killed
        take_offline(stage)
        wait(stage.lab, 180)
        run = stage.run()
        assert "mail" not in run.plan["finish"]
        assert run.outcome == "stopped"
        assert list(run.record["no_mail"]) == ["mail/EVS1"]


def test_a_server_that_the_change_has_not_updated_fails_nothing(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build(hosts={"ex1": {"service_pack": 2}})
        during_setup(stage, 1, lambda: fail_store(stage))
        assert stage.run().outcome == "done"


def test_a_store_that_mounts_while_the_check_waits_gets_a_follow_up_task(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build()
        world = stage.world
        host = stage.hosts["ex1"]
        failed_at: list[float] = []

        def mount_later(_host: object) -> None:
            # The lab's clock would jump to a timer.
            if failed_at and world.clock.time > failed_at[0] + 900:
                failed_at.clear()
                world.faults.faults.clear()
                world.stores.mount(host, host.databases[0])

        during_setup(stage, 2, lambda: fail_store(stage))
        during_setup(stage, 2, lambda: failed_at.append(world.clock.time))
        stage.on("call", mount_later)
        run = stage.run()
        assert run.outcome == "done"
        assert run.record["no_mail"] == {}
        assert any("Mailbox Store (EX1)" in task for task in run.record["due"])


def test_a_dismount_gets_a_follow_up_task(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build()
        host = stage.hosts["ex1"]
        during_setup(stage, 2, lambda: stage.world.stores.dismount(host, host.databases[0]))
        run = stage.run()
        assert run.outcome == "done"
        assert any("Mailbox Store (EX1)" in task for task in run.record["due"])


def test_a_store_that_a_move_has_healed_fails_nothing_although_one_log_lacks_that(tmp_path: Path) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build()
        stage.group.cluster.copies_events = False
        stage.lab.may_miss("mail/EVS1", because="the failure begins and ends between two readings of that log")
        during_setup(stage, 2, lambda: fail_store(stage, "ex2"))
        run = stage.run()
        assert run.outcome == "done"
        assert run.record["no_mail"] == {}


@pytest.mark.explore(release=["2003-cluster"])
@pytest.mark.parametrize("topology", [SINGLE, CLUSTER], ids=str)
def test_a_restart_after_each_update_fails_no_last_check(tmp_path: Path, topology: Topology) -> None:
    hook = tmp_path / "restart.yml"
    hook.write_text("- mailops.exchange.host_restart: {reason: our habit, required: true}")
    with Stage(topology, tmp_path) as stage:
        stage.build()
        stage.lab.may_break(8, because="the hook restarts a server that needs no restart")
        extra = {"mailops_exchange_hooks": {"after_turn": str(hook)}}
        run = stage.run(extra=extra)
        restarts = list(run.record["restarted"])
        if topology is CLUSTER:
            # The restart of the only updated node strands the virtual server. The run brings it back, and stops.
            assert run.outcome == "stopped"
            assert run.record["no_mail"] == {}
            run = stage.run(extra=extra)
            restarts += run.record["restarted"]
        assert {restart["host"] for restart in restarts} == {"ex1", "ex2"}
        assert run.outcome == "done"
        assert run.record["no_mail"] == {}


def test_a_loss_outside_the_limit_fails_nothing(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build()
        assert stage.run(limit=["ex1"]).outcome == "done"
        stage.lab.may_miss("ex1", because="the limit excludes it")
        fail_store(stage)
        assert stage.run(limit=["ex2"]).outcome == "done"


def test_an_offline_backup_from_after_run_on_fails_nothing(tmp_path: Path) -> None:
    hook = tmp_path / "backup.yml"
    hook.write_text("""- ansible.builtin.raw: cluster res "Exchange Information Store (EVS1)" /offline /wait""")
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build(imitated=False)
        stage.lab.may_miss("mail/EVS1", because="the hook after_run follows the last check")
        assert stage.run(extra={"mailops_exchange_hooks": {"after_run": str(hook)}}).status == 0
        assert stage.unserved() == ["EVS1"]
        assert stage.run("verify").status == 0
        assert stage.run(check=True).status == 0


BY_HAND = {"service_pack": 2}


@pytest.mark.parametrize("is_lost", [True, False], ids=["lost", "healthy"])
@pytest.mark.parametrize("updated", [("ex1", "ex2"), ("ex2",)], ids=["both nodes", "its own node"])
def test_a_virtual_server_is_checked_on_a_node_that_was_updated_by_hand(
    tmp_path: Path, updated: tuple[str, ...], is_lost: bool
) -> None:
    with Stage(Topology("2003", "cluster"), tmp_path) as stage:
        clusters = {"mail": {"virtual_servers": {"EVS1": {"service_pack": 1, "preferred_owners": ["ex2"]}}}}
        hosts = {**dict.fromkeys(updated, BY_HAND), "ex3": {"cluster": None}}
        stage.build(names=("ex1", "ex2", "ex3"), hosts=hosts, clusters=clusters)

        def lose_store() -> None:
            with stage.world.clock.lock:
                store = next(each.name for each in stage.group.resources if each.service == "MSExchangeIS")
                stage.group.cluster.offline_resource(store)

        if is_lost:
            last = "ex3" if "ex1" in updated else "ex1"
            stage.on("installer_started", lambda it: it.name == last and stage.world.clock.after(20, lose_store))
        run = stage.run()
        assert (run.outcome, stage.unserved()) == (("stopped", ["EVS1"]) if is_lost else ("done", []))
