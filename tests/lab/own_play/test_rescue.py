# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role of a topology fails like any other, after it has ended the run."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    FAILED,
    bench_with_short_setups,
    installations,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import left_behind, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import hooks, printed
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import (
    BATCHES,
    CLUSTER,
    DAG,
    FAILS,
    POOL,
    TWO_DAGS,
    assert_updated,
    playbook,
    problems,
    say,
    setup_fails,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge, write

FAILS_AGAIN = {"ansible.builtin.fail": {"msg": "The update has failed."}}


def guarded(folder: Path, role: str, *rescue: Any, section: str = "tasks", **keywords: Any) -> Path:
    """Return a playbook with the role in a block. Without ``rescue``, the block only has ``always``."""
    included = {"ansible.builtin.include_role": {"name": f"mailops.exchange.{role}"}}
    block = {"block": [say("mute"), included], "rescue": list(rescue), "always": [say("unmute")]}
    sections = {"roles": [], "pre_tasks": [], "post_tasks": [say("post")], section: [block]}
    return playbook(folder, role, **sections, **keywords)


def assert_ended_once(lab: Bench, run: Ended, failed: str) -> None:
    lab.settle()
    assert run.status == FAILED, problems(run)
    assert run.outcome == "stopped", problems(run)
    assert printed(run) == ["always"], problems(run)
    assert "1603" in problems(run)
    assert "lost contact" not in str(run.record)
    assert {problem["host"] for problem in run.record["problems"]} == set(failed.split()), run.record["problems"]
    assert [file for file in left_behind(lab) if file.endswith("run.json")] == []
    assert lab.world.referee.report()["violations"] == []


@pytest.mark.explore(release=["the rescue fails", "the rescue succeeds", "no rescue", "strategy free"])
@pytest.mark.parametrize(
    ("rescue", "keywords", "done"),
    [
        pytest.param([say("page"), FAILS_AGAIN], {}, "mute page unmute", id="the rescue fails"),
        pytest.param([say("page")], {}, "mute page unmute post", id="the rescue succeeds"),
        pytest.param([], {}, "mute unmute", id="no rescue"),
        pytest.param([say("page")], {"section": "post_tasks"}, "mute page unmute", id="in post_tasks"),
        pytest.param([say("page")], {"section": "pre_tasks"}, "mute page unmute post", id="in pre_tasks"),
        pytest.param([say("page")], {"strategy": "free"}, "mute page unmute post", id="strategy free"),
        pytest.param([], {"force_handlers": True}, "mute unmute", id="force_handlers"),
    ],
)
def test_rescue_and_always_run_and_no_further_batch_begins(
    tmp_path: Path, rescue: list[Any], keywords: dict[str, Any], done: str
) -> None:
    with bench_with_short_setups(tmp_path, DAG, setup_fails("m2")) as lab:
        run = lab.run(guarded(tmp_path, "exchange_dag", *rescue, **keywords), extra=hooks(tmp_path, "always"))
        assert printed(run, "did") == [f"{word} m2" for word in done.split()]
        assert run.said.index("m2: ended always") < run.said.index("m2: did unmute m2")
        assert_ended_once(lab, run, "m2")
        assert unavailable(lab) == []
        assert run.record["out_of_service"] == {}


def test_a_rerun_finishes_a_cluster_whose_second_node_has_failed(tmp_path: Path) -> None:
    own = guarded(tmp_path, "exchange2003_cluster", say("page"))
    with bench_with_short_setups(tmp_path, CLUSTER, setup_fails("n1")) as lab:
        run = lab.run(own, extra=hooks(tmp_path, "always"))
        assert printed(run, "did")[3:] == ["mute n1", "page n1", "unmute n1", "post n1"]
        assert_ended_once(lab, run, "n1")
        assert_updated(lab, lab.run(own), CLUSTER)


def test_a_pool_stops_the_run_before_the_cluster(tmp_path: Path) -> None:
    own = guarded(tmp_path, "exchange2003_frontend", say("page"), serial=BATCHES)
    extra = hooks(tmp_path, "always")
    with bench_with_short_setups(tmp_path, merge(CLUSTER, POOL), setup_fails("fe2")) as lab:
        run = lab.run(own, extra=extra)
        expected = ["mute fe1", "mute fe2", "page fe2", "unmute fe1", "unmute fe2", "post fe1", "post fe2"]
        assert printed(run, "did") == expected
        assert_ended_once(lab, run, "fe2")


def test_an_unchanged_pool_returns_to_service_and_fails_the_role(tmp_path: Path) -> None:
    own = guarded(tmp_path, "exchange2003_frontend", say("page"), serial=BATCHES)
    with bench_with_short_setups(tmp_path, POOL, setup_fails("fe1"), setup_fails("fe2")) as lab:
        run = lab.run(own)
        assert run.status == FAILED
        assert printed(run, "did")[2:4] == ["page fe1", "page fe2"]
        assert all(member.in_rotation for member in lab.world.balancing.sets["web"].members)


@pytest.mark.explore(release=["m2"])
@pytest.mark.parametrize("failing", ["m2", "m2 s2"])
def test_with_strategy_free_no_server_of_the_batch_is_cut_off(tmp_path: Path, failing: str) -> None:
    own = guarded(tmp_path, "exchange_dag", say("page"), serial=2, strategy="free")
    with bench_with_short_setups(tmp_path, TWO_DAGS, *map(setup_fails, failing.split()), side_by_side=True) as lab:
        run = lab.run(own, extra=hooks(tmp_path, "always"))
        assert set(printed(run, "did")) == {
            *(f"{word} {host}" for word in ("mute", "unmute", "post") for host in ("m2", "s2")),
            *(f"page {host}" for host in failing.split()),
        }
        assert_ended_once(lab, run, failing)
        assert unavailable(lab) == []
        assert installations(lab).keys() - {"m2", "s2"} == set()


@pytest.mark.parametrize("keywords", [{}, {"ignore_errors": True, "force_handlers": True}], ids=["plain", "lenient"])
def test_no_later_play_begins_on_a_server_that_is_not_updated(tmp_path: Path, keywords: dict[str, Any]) -> None:
    start, play, finish = yaml.safe_load(
        guarded(tmp_path, "exchange2003_frontend", say("page"), **keywords).read_text()
    )
    front_ends = {**play, "hosts": "exchange_servers_to_update:&fe*", "serial": 2}
    nodes = {**play, "hosts": "exchange_servers_to_update:&n*"}
    extra = hooks(tmp_path, "always")
    with bench_with_short_setups(tmp_path, merge(CLUSTER, POOL), setup_fails("fe2")) as lab:
        run = lab.run(write(tmp_path, "two.yml", [start, front_ends, nodes, finish]), extra=extra)
        assert printed(run, "did")[2:] == ["page fe2", "unmute fe1", "unmute fe2", "post fe1", "post fe2"]
        assert_ended_once(lab, run, "fe2")


def test_the_run_names_a_rescued_task_that_has_kept_a_server_from_the_role(tmp_path: Path) -> None:
    plays = yaml.safe_load(guarded(tmp_path, "exchange_dag", say("page")).read_text())
    plays[1]["tasks"][0]["block"][0] = {"name": "Mute the alerts", **FAILS, "no_log": True}
    with bench_with_short_setups(tmp_path, DAG) as lab:
        run = lab.run(write(tmp_path, "own.yml", plays), extra={"failing_on": "m2"})
        assert run.status == FAILED
        assert unavailable(lab) == []
        assert "m2 is not updated: the task 'Mute the alerts' has failed" in problems(run)
        assert "Not now" not in str(run.record)
