# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rerun at a terminal returns what is out of service, and asks before it takes anything else out."""

from copy import deepcopy

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import Cause
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, interrupt, is_out, report
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, server
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.person import person_at_terminal

ASK = {"mailops_exchange_ask": "always"}
INSTALLER_FAILS = {"host": "ex2", "on": "install", "do": "exit", "code": 1603}
OLD = {"hotfixes": ["KB831464"]}
FRONT_END = {**OLD, "role": "front_end", "load_balanced": "web"}
POOL_AND_BACK_ENDS = {"hosts": {"fe1": FRONT_END, "fe2": FRONT_END, "mbx1": OLD, "mbx2": OLD}}
CLUSTER_AND_SERVER = {
    "hosts": {"a1": {**OLD, "cluster": "alpha"}, "a2": {**OLD, "cluster": "alpha"}, "mbx1": OLD},
    "clusters": {"alpha": {"virtual_servers": {"EVS-A": {"owner": "a1"}}}},
    "settings": {"mailops_exchange_canary": False},
}


@pytest.fixture
def operator(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with person_at_terminal() as person:
        yield person


def site(folder, estate, *faults):
    return bench(complete({**deepcopy(estate), "speed": 0, "weather": "calm"}), folder, faults=list(faults))


def hosts_with(step, run):
    return sorted({taken["host"] for taken in run.record["steps"] if taken["step"] == step})


def assert_nothing_is_left(lab):
    """Let the referee judge the final state, too."""
    assert not lab.world.referee.report()["violations"]


@pytest.mark.ci
def test_after_a_failure_that_has_left_all_in_service_no_changes_nothing(tmp_path, operator):
    with site(tmp_path, PAIR, INSTALLER_FAILS) as lab:
        assert lab.run().outcome == "stopped"
        rerun = lab.run(extra=ASK)
    assert len(operator.questions) == 1
    assert rerun.outcome == "refused"
    assert not [call for call in rerun.calls if call["changes"]]


@pytest.mark.parametrize("has_installed", [False, True], ids=["before_the_installer", "after_it"])
def test_a_dag_member_returns_before_the_question_and_no_ends_the_run_in_order(tmp_path, operator, has_installed):
    with site(tmp_path, PAIR) as lab:
        if has_installed:
            interrupt(lab)
        else:
            assert lab.run(between=lambda kill: is_out(lab) and kill()).killed
        assert is_out(lab)
        was_out = []
        rerun = lab.run(extra=ASK, between=lambda _kill: operator.questions and was_out.append(is_out(lab)))
        assert was_out
        assert not any(was_out)
        assert not hosts_with("begin_maintenance", rerun)
        assert rerun.situation.cause is Cause.DECLINED
        assert 'The answer was not "yes", and the update is not complete' in report(rerun)
        assert_nothing_is_left(lab)
        assert not lab.run("doctor").record["other_runs"]

        operator.answer = "yes\n"
        assert lab.run(extra=ASK).outcome == "done"
    assert len(operator.questions) == 2


@pytest.mark.parametrize("faults", [[], [INSTALLER_FAILS]], ids=["installed", "failed_unseen"])
def test_yes_after_the_return_of_a_dag_member_finishes_the_dag(tmp_path, operator, faults):
    operator.answer = "yes\n"
    with site(tmp_path, PAIR, *faults) as lab:
        interrupt(lab)
        assert lab.run(extra=ASK).outcome == "done"
        assert_nothing_is_left(lab)
    (question,) = operator.questions
    assert ("has failed to install this on ex2" in question) is bool(faults)


@pytest.mark.parametrize(("answer", "updated", "outcome"), [("no", [], "stopped"), ("yes", ["mbx1", "mbx2"], "done")])
def test_a_pool_is_finished_before_the_question_for_its_back_ends(tmp_path, operator, answer, updated, outcome):
    operator.answer = f"{answer}\n"
    with site(tmp_path, {**POOL_AND_BACK_ENDS, "settings": {"mailops_exchange_canary": False}}) as lab:
        interrupt(lab)
        rerun = lab.run(extra=ASK)
        assert_nothing_is_left(lab)
    (question,) = operator.questions
    assert "Servers: mbx1, mbx2" in question
    assert hosts_with("join_rotation", rerun) == ["fe1", "fe2"]
    assert [host for host in hosts_with("install_update", rerun) if host.startswith("mbx")] == updated
    assert rerun.outcome == outcome


def test_a_cluster_is_finished_in_waves_of_its_own_with_its_failback(tmp_path, operator):
    with site(tmp_path, CLUSTER_AND_SERVER) as lab:
        after(lab, "installer_started", 30)
        assert lab.run(limit=["a1", "a2"]).killed
        assert lab.run(check=True).plan["waves"] == [["a2"], ["mbx1"], ["a1"]]
        rerun = lab.run(extra=ASK)
        assert lab.world.clusters["alpha"].groups["EVS-A"].owner == "A1"
        assert_nothing_is_left(lab)
    assert rerun.plan["waves"] == [["a2"], ["a1"], ["mbx1"]]
    assert "Servers: mbx1" in operator.questions[0]
    assert "mbx1" not in hosts_with("install_update", rerun)


def test_a_returned_server_that_is_unhealthy_keeps_the_next_one_from_its_update(tmp_path, operator):
    operator.answer = "yes\n"
    fault = {"host": "ex2", "on": "start MSExchangeMailboxReplication", "do": "fail", "times": 100}
    with site(tmp_path, PAIR, fault) as lab:
        interrupt(lab)
        rerun = lab.run(extra=ASK)
    assert rerun.status
    assert "MSExchangeMailboxReplication" in report(rerun)
    assert "ex1" not in hosts_with("begin_maintenance", rerun)


def test_a_member_that_cannot_deliver_gets_no_newer_update_without_yes(tmp_path, operator):
    older, newer = "exchange-2026-10-su", "exchangese-rtm-2026-12-su"
    estate = {
        "update": [older, newer],
        "hosts": {name: {"product": "se", "setup": {"minutes": 1}} for name in ("ex1", "ex2")},
        "dags": {
            "DAG1": {"members": ["ex1", "ex2"], "witness": "fs1", "databases": {"DB": {"copies": ["ex1", "ex2"]}}}
        },
    }
    fault = {"host": "ex2", "on": "mail", "do": "undelivered", "after": "install", "times": 1000}
    with site(tmp_path, estate, fault) as lab:
        assert lab.run(extra={"mailops_exchange_update": older}).outcome == "stopped"
        assert server(lab, "ex2").move_now
        rerun = lab.run(extra={**ASK, "mailops_exchange_update": newer})
        assert server(lab, "ex2").move_now
    assert len(operator.questions) == 1
    assert not hosts_with("install_update", rerun)


def test_a_cluster_that_is_in_service_gets_no_failover_without_yes(tmp_path, operator):
    with site(tmp_path, CLUSTER_AND_SERVER) as lab:
        cluster = lab.world.clusters["alpha"]
        installed = []
        lab.world.observers.append(lambda kind, _facts: kind == "installer_ended" and installed.append(kind))

        def kill_when_both_nodes_are_back(kill):
            if len(installed) == 2 and all(node.state == "up" for node in cluster.nodes.values()):
                kill()

        assert lab.run(limit=["a1", "a2"], between=kill_when_both_nodes_are_back).killed
        rerun = lab.run(limit=["a1", "a2"], extra=ASK)
        assert len(operator.questions) == 1
        assert not hosts_with("move_group", rerun)
        assert cluster.groups["EVS-A"].owner == "A2"

        operator.answer = "yes\n"
        assert lab.run(limit=["a1", "a2"], extra=ASK).outcome == "done"
        assert cluster.groups["EVS-A"].owner == "A1"
