# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Outages of load-balanced sets and single servers: as planned, during the run, and afterwards."""

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.recording.running_tasks import RunningTasks
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.manual_tasks import (
    describe_later_step_in_outage,
)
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
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.recorded_steps import took_effect_at
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import turn_steps
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.run_state import HostState
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, SP3_2000, World, two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import (
    BEGIN,
    EPOCH,
    at,
    ended,
    result_of,
    rolled,
    with_set,
)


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
    assert gap["from"] == schedule["waves"][0]["from"], "a draining pool takes no new clients"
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
    left = max(taken(record, "leave_rotation", name)["started"] for name in ("web1", "web2"))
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
    assert made["sets"]["web"]["outages"] == [{"from": at(1), "to": at(10)}]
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
    assert "Next outage, at about" in told[0]
    assert "web (web1, web2)" in told[0]
    assert "User impact" in told[1]
    assert "failover test of its virtual servers" in told[-1]
    assert "(failover test, failback)" in told[-1]

    last = len(plan["steps"])
    assert f"to {last} of {last}, until about" in told[-1]
    assert describe_next_steps(plan, schedule, done, BEGIN) == []


def headings(batches: list[list[str]], left_out: tuple[str, ...] = ()) -> list[str]:
    """Return what is announced before each batch of a user's play. The first wave has mbx1 and n2."""
    world = two_nodes()
    world.server("mbx1")
    plan = make_plan(world.estate(), [SP2], {"canary": False})
    assert [sorted(wave) for wave in plan["waves"]] == [["mbx1", "n2"], ["n1"]]
    schedule = make_schedule(plan, {})
    done = set(plan_parts(plan, schedule)[0].steps)
    texts = []
    for batch in batches:
        texts.append("\n".join(describe_next_steps(plan, schedule, done, BEGIN, left_out, batch=batch)))
        done |= {step["index"] for host in batch if host not in left_out for step in turn_steps(plan["turns"][host])}
    return texts


def test_a_batch_of_one_server_is_announced_with_its_own_outage() -> None:
    before, mbx1, between, n2, n1, end = headings([[], ["mbx1"], [], ["n2"], ["n1"], []])
    assert before == between == ""
    assert "Wave 1 of 2: mbx1." in mbx1
    assert "mbx1, for" in mbx1
    assert "EVS1" not in mbx1
    assert "Wave 1 of 2: n2." in n2
    assert "mail/EVS1, for" in n2
    assert "mbx1" not in n2
    assert "whole run ends" not in mbx1 + n2
    assert "Wave 2 of 2: n1." in n1
    assert "failover test" in end


def test_a_batch_of_a_whole_wave_is_announced_as_in_apply() -> None:
    (text,) = headings([["mbx1", "n2"]])
    assert all(words in text for words in ("mbx1, for", "mail/EVS1, for", "whole run ends"))


def test_a_skipped_server_holds_back_no_heading() -> None:
    mbx1, n2, n1, end = headings([["mbx1"], ["n2"], ["n1"], []], left_out=("mbx1",))
    assert mbx1 == ""
    assert "Wave 1 of 2: n2." in n2
    assert "Wave 2 of 2: n1." in n1
    assert "failover test" in end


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


def test_the_outage_of_a_pool_begins_with_the_custom_tasks_that_drain_it() -> None:
    record = before_the_pool_drains()
    record.custom_drain_begun("web1", at(1))
    record.custom_drain_begun("web2", at(2))
    for step in record.plan["steps"]:
        if step["step"] == "leave_rotation":
            record.step_done(step["host"], result_of(step, 9), BEGIN)
    assert ended(record)["sets"]["web"]["outages"] == [{"from": at(2), "to": None}]


def test_a_failed_drain_is_an_outage() -> None:
    record = before_the_pool_drains()
    for step in record.plan["steps"]:
        if step["step"] == "leave_rotation":
            record.step_done(step["host"], result_of(step, 1), BEGIN, status="failed")
    assert ended(record)["sets"]["web"]["outages"] == [{"from": at(1), "to": None}]


def test_after_a_kill_the_downtime_is_unknown_unless_packages_were_still_copied() -> None:
    assert before_the_pool_drains().to_dict()["sets"]["web"]["not_known"]
    assert "not_known" not in rolled(with_set(World(), "in", "in"), steps=0).to_dict()["sets"]["web"]


def until_step(world: World, name: str) -> tuple[Record, dict[str, Any]]:
    """Return a record up to the first step of that name, and the step."""
    step = next(step for step in rolled(world, steps=0).plan["steps"] if step["step"] == name)
    return rolled(world, steps=step["index"]), step


@pytest.mark.parametrize(
    ("result", "begins"),
    [({"stopped_at": EPOCH + 3600}, [at(60)]), ({"details": {"stopped_at": None}}, []), ({}, [at(5)])],
    ids=["late", "nobody", "unknown"],
)
def test_waiting_for_an_operator_is_no_downtime(result: dict[str, Any], begins: list[str]) -> None:
    world = World()
    world.server("mbx1")
    record, step = until_step(world, "install_update")
    record.step_done("mbx1", result_of(step, 5, ended=at(120), **result), BEGIN, status="failed")
    assert [outage["from"] for outage in ended(record)["servers"]["mbx1"]["outages"]] == begins


def test_waiting_outside_the_pool_is_downtime() -> None:
    record, step = until_step(with_set(World(), "in"), "install_update")
    record.step_done("web1", result_of(step, 5, stopped_at=None), BEGIN, status="failed")
    left = taken(record, "leave_rotation", "web1")["started"]
    assert ended(record)["sets"]["web"]["outages"] == [{"from": left, "to": None}]


@pytest.mark.parametrize(
    ("name", "after", "status", "interrupts"),
    [
        ("stop_exchange", {"services": {"MSExchangeIS": "running"}}, "ok", False),
        ("stop_exchange", {"services": {"MSExchangeIS": "stopped"}}, "ok", True),
        ("stop_exchange", {}, "failed", True),
        ("optimize", {"optimized": False}, "ok", False),
        ("optimize", {"optimized": False}, "failed", True),
        ("optimize", {"optimized": True}, "ok", True),
    ],
)
def test_a_step_of_exchange_55_interrupts_only_if_it_has_work(name, after, status, interrupts) -> None:
    step = {"step": name, "after": after, "status": status, "started": BEGIN}
    assert took_effect_at(step) == (BEGIN if interrupts else None)


@pytest.mark.parametrize(("state", "is_back"), [("online", True), ("pending", False)])
def test_a_store_that_starts_after_its_timeout_is_not_still_offline(state: str, is_back: bool) -> None:
    record, step = until_step(two_nodes(), "bring_online")
    record.step_done(step["host"], result_of(step, 30), BEGIN, status="failed")
    cluster = {"name": "mail", "service": "running", "virtual_servers": {"EVS1": {"owner": "N2", "state": state}}}
    record.status_read("n2", {"exchange": None, "stopped": [], "rotation": None, "cluster": cluster}, at(70))
    text = " ".join(summary(ended(record), "x"))
    assert ("Mail is available" in text) is is_back
    assert ("STILL OFFLINE" in text) is not is_back


@pytest.mark.parametrize(("failover_test", "is_named"), [("all", True), ("none", False)])
def test_check_mode_names_only_a_failover_test_that_is_planned(failover_test: str, is_named: bool) -> None:
    record = Record(BEGIN, run_id="run", check_mode=True, ansible_version="2.21")
    record.plan_made(make_plan(two_nodes().estate(), [SP2], {"failover_test": failover_test}))
    (line,) = [line for line in summary(ended(record), "x") if "would be offline" in line]
    assert ("failover test" in line) is is_named


@pytest.mark.parametrize(("method", "told_on"), [("operator", ["n2"]), ("command", [])])
def test_an_operator_has_to_stay_only_before_a_manual_step_in_an_outage(method: str, told_on: list[str]) -> None:
    world = two_nodes()
    world.server("mbx1")
    plan = make_plan(world.estate(), [SP2], {"setup_method": "operator", "upgrade_method": method})
    prompts = [step for step in plan["steps"] if step["step"] in ("install_update", "upgrade_virtual_server")]
    assert [step["host"] for step in prompts if describe_later_step_in_outage(plan, step["index"])] == told_on
