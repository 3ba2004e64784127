# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Outages of load-balanced sets and single servers: as planned, during the run, and afterwards."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.recording.running_tasks import RunningTasks
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.upcoming_steps import (
    describe_next_steps,
    plan_parts,
    step_announcement,
    steps_by_time,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.run_state import HostState
from ansible_collections.mailops.exchange.tests.unit.dag.groups import plain
from ansible_collections.mailops.exchange.tests.unit.reports.records import (
    BEGIN,
    at,
    ended,
    result_of,
    rolled,
    with_set,
)
from ansible_collections.mailops.exchange.tests.unit.rolling.complete import make_plan
from ansible_collections.mailops.exchange.tests.unit.rolling.support import SP2, SP3_2000, World, two_nodes
from ansible_collections.mailops.exchange.tests.unit.rolling.world_dags import DagWorld


def taken(record: Record, word: str, host: str) -> dict[str, Any]:
    return next(step for step in record.to_dict()["steps"] if (step["step"], step["host"]) == (word, host))


def test_a_pool_is_down_from_the_last_member_leaving_to_the_first_joining() -> None:
    world = with_set(two_nodes(), "in", "in")
    world.server("mbx1")
    plan = make_plan(world.estate(), [SP2], {})
    schedule = make_schedule(plan, {})
    (gap,) = schedule["sets"]["web"]
    joins = [schedule["steps"][step["index"]]["from"] for step in plan["steps"] if step["step"] == "join_rotation"]
    checked = [schedule["steps"][step["index"]]["to"] for step in plan["steps"] if step["step"] == "verify_host"][:2]
    assert min(joins) >= max(checked), "the members join together, when all are updated"
    assert gap["to"] - gap["from"] > 20 * 60
    assert "web (web1, web2), for" in runbook(plan, schedule)
    made = render_plan_files(plan, schedule, [])
    assert all("no Outlook Web Access and no mobile access" in made[name] for name in ("plan.md", "plan.html"))
    assert "web (web1, web2) was unavailable" in made["plan.html"], "the picture has it"
    record = rolled(world, steps=0)
    for step, time in zip(plan["steps"], schedule["steps"], strict=True):
        times = {"started": at(time["from"] / 60), "ended": at(time["to"] / 60)}
        record.step_done(step["host"], result_of(step, 0, **times), BEGIN)
    found = ended(record)
    left = max(taken(record, "leave_rotation", name)["ended"] for name in ("web1", "web2"))
    joined = min(taken(record, "join_rotation", name)["ended"] for name in ("web1", "web2"))
    assert found["sets"] == {"web": {"hosts": ["web1", "web2"], "outages": [{"from": left, "to": joined}]}}
    assert list(found["servers"]) == ["mbx1"]
    assert "web (web1, web2)" in render(found)
    assert any("Load-balanced pool web: no member in service for" in line for line in summary(found, "x"))


def test_the_outage_of_a_pool_ends_when_a_rescue_returns_a_member() -> None:
    record = rolled(with_set(World(), "in"), steps=0)
    leave = next(step for step in record.plan["steps"] if step["step"] == "leave_rotation")
    record.step_done("web1", result_of(leave, 1), BEGIN)
    assert "NO MEMBER IN SERVICE" in "".join(summary(record.to_dict(), "x"))
    rescue = {"step": "join_rotation", "host": "web1", "object": "web", "phase": "put_back"}
    record.step_done("web1", {"step": rescue, "changed": True, "started": at(9), "ended": at(10)}, BEGIN)
    made = record.to_dict()
    assert made["sets"]["web"]["outages"] == [{"from": at(1.5), "to": at(10)}]
    assert made["closing"]["servers"]["web1"]["in_service"]


def test_a_set_serves_while_one_of_its_members_does() -> None:
    """Members with Exchange 2000 are updated one at a time. An updated member outside of the run serves users, too."""
    one_by_one = make_plan(with_set(World("2000"), "in", "in").estate(), [SP3_2000], {})
    assert make_schedule(one_by_one, {})["sets"] == {"web": []}
    assert "always available" in render_plan_files(one_by_one, make_schedule(one_by_one, {}), [])["plan.md"]
    estate = with_set(two_nodes(), "in").estate()
    updated = {"computer_name": "WEB9", "service_pack": 2, "build": 7638}
    elsewhere = {**estate["hosts"]["web1"]["exchange"], **updated}
    estate["inventory"] = {"web9": {"front_end": True, "limited_out": True, "set": "web", "exchange": elsewhere}}
    plan = make_plan(estate, [SP2], {})
    assert plan["load_balanced"] == {"web": ["web1", "web9"]}
    assert make_schedule(plan, {})["sets"] == {"web": []}


def test_a_member_that_was_out_before_has_been_out_since_the_begin() -> None:
    world = with_set(two_nodes(), "out")
    assert rolled(world, steps=0).to_dict()["sets"]["web"]["outages"] == [{"from": BEGIN, "to": None}]
    assert rolled(world, steps=0, check_mode=True).to_dict()["sets"]["web"]["outages"] == []
    assert ended(rolled(world))["sets"]["web"]["outages"][0]["to"] is not None


@pytest.mark.parametrize("done", [False, True])
def test_a_single_server_is_away_until_it_is_seen_to_serve(done: bool) -> None:
    world = World()
    world.server("mbx1")
    record = rolled(world, steps=0)
    for step in record.plan["steps"]:
        if step["step"] == "verify_host":
            record.step_done("mbx1", result_of(step, 30), BEGIN, status="ok" if done else "failed")
        elif not step.get("unpredictable"):
            record.step_done("mbx1", result_of(step, step["index"]), BEGIN)
    install = taken(record, "install_update", "mbx1")
    until = at(30.5) if done else None
    assert record.to_dict()["servers"] == {"mbx1": {"outages": [{"from": install["started"], "to": until}]}}
    assert ("not confirmed back in service" in render(record.to_dict())) is not done


def test_an_outage_lasts_while_the_server_is_seen_to_lack_what_it_needs() -> None:
    """A server is put back after a failure, though a service of Exchange still does not start."""
    world = World()
    world.server("mbx1")
    record = rolled(world)
    assert ended(record)["servers"]["mbx1"]["outages"][0]["to"]
    status = {"exchange": "stopped", "stopped": [], "rotation": None, "cluster": None, "problem": ""}
    record.status_read("mbx1", status, at(90))
    assert record.to_dict()["servers"]["mbx1"]["outages"][0]["to"] is None


def test_another_plan_in_the_same_run_keeps_what_was_seen() -> None:
    world = with_set(World(), "in", "in")
    record = rolled(world)
    before = record.to_dict()["sets"]
    for step in record.plan["steps"]:
        world.do(dict(step))
    record.plan_made(make_plan(world.estate(), [SP2], {}))
    assert record.to_dict()["sets"] == before


@pytest.mark.parametrize(
    ("state", "window_has_ended", "is_announced"),
    [
        (HostState("planned"), False, True),
        (HostState("planned"), True, False),
        (HostState("planned", in_progress=True), True, True),
        (HostState("postponed", in_progress=True), True, False),
        (HostState("skipped"), False, False),
    ],
    ids=["due", "too_late", "interrupted", "postponed", "skipped"],
)
def test_only_a_wave_that_starts_is_announced(state, window_has_ended, is_announced):
    plan = make_plan(two_nodes().estate(), [SP2], {})
    schedule = make_schedule(plan, {})
    first_wave = plan_parts(plan, schedule)[1]
    left_out = plan["waves"][1] if state.is_left_out(window_has_ended=window_has_ended) else []
    assert bool(describe_next_steps(plan, schedule, first_wave.steps, BEGIN, left_out)) == is_announced


def test_the_next_outage_is_announced_when_it_begins() -> None:
    world = with_set(two_nodes(), "in", "in")
    plan = make_plan(world.estate(), [SP2], {})
    schedule = make_schedule(plan, {})
    done: set[int] = set()
    told = []
    for part in plan_parts(plan, schedule):
        told.append("\n".join(describe_next_steps(plan, schedule, done, BEGIN)))
        done |= set(part.steps[:1])
    assert [text.partition("  ")[2].partition(":")[0].partition(",")[0] for text in told] == [
        "Preparation",
        "Wave 1 of 3",
        "Wave 2 of 3",
        "Wave 3 of 3",
        "The cluster mail is updated",
    ]
    assert "Next outage, at about" in told[0] and "web (web1, web2)" in told[0]
    assert "User impact" in told[1]
    assert "failover test of its virtual servers" in told[-1] and "(failover test, failback)" in told[-1]
    last = len(plan["steps"])
    assert f"to {last} of {last}, until about" in told[-1]
    assert describe_next_steps(plan, schedule, done, BEGIN) == []


def test_a_step_has_its_time_its_server_and_its_number() -> None:
    world = DagWorld()
    world.dag("DAG1", plain(3, {"DB01": "12", "DB02": "21"}))
    plan = world.plan()
    schedule, steps = make_schedule(plan, {}), plan["steps"]
    lines = steps_by_time(plan, schedule)
    places = [int(line.split()[2].partition("/")[0]) - 1 for line in lines]
    assert set(places) == set(range(len(steps)))
    times = [schedule["steps"][place]["from"] for place in places]
    assert times == sorted(times)
    for place, line in zip(places, lines, strict=True):
        assert line.split()[1:3] == [steps[place]["host"], f"{place + 1}/{len(steps)}"]
        assert steps[place]["words"] in line
    step = {"host": "ex1", "index": 2, "of": 10, "step": "restart_host", "words": "Restart ex1"}
    assert step_announcement(step, "22:48", ["mailbox1"]) == "22:48 ex1       3/10 Restart ex1"
    assert step_announcement(step, "") == "ex1  3/10 Restart ex1"
    assert step_announcement({"host": "ex1", "step": "restart_host"}, "22:48") == ""


def before_the_pool_drains() -> Record:
    record = rolled(with_set(World(), "in", "in"), steps=0)
    for step in record.plan["steps"]:
        if step["phase"] == "prepare":
            record.step_done(step["host"], result_of(step, 0), BEGIN)
    return record


@pytest.mark.parametrize(
    "task",
    [
        SimpleNamespace(action="mailops.exchange.nlb_node", args={"state": "out"}),
        SimpleNamespace(action="ansible.builtin.uri", get_vars=lambda: {"load_balancing_hook": "leave"}),
    ],
    ids=["nlb", "custom_tasks"],
)
def test_a_pool_is_out_if_the_run_ends_while_all_members_drain(task: Any) -> None:
    record = before_the_pool_drains()
    running = RunningTasks()
    running.started("web1", task, at(1))
    running.started("web2", task, at(2))
    running.cut_off(record)
    assert record.to_dict()["sets"]["web"]["outages"] == [{"from": at(2), "to": None}]
    assert record.to_dict()["out_of_service"] == {"web1": at(1), "web2": at(2)}


def test_a_member_that_is_back_in_its_pool_does_not_drain() -> None:
    record = rolled(with_set(World(), "in"))
    record.cut_off_while_draining("web1", at(1))
    assert record.to_dict()["out_of_service"] == {}


def test_a_failed_drain_is_an_outage() -> None:
    record = before_the_pool_drains()
    for step in record.plan["steps"]:
        if step["step"] == "leave_rotation":
            record.step_done(step["host"], result_of(step, 1), BEGIN, status="failed")
    assert ended(record)["sets"]["web"]["outages"] == [{"from": at(1), "to": None}]


def test_after_a_kill_the_downtime_is_unknown_unless_packages_were_still_copied() -> None:
    assert before_the_pool_drains().to_dict()["sets"]["web"]["not_known"]
    assert "not_known" not in rolled(with_set(World(), "in", "in"), steps=0).to_dict()["sets"]["web"]
