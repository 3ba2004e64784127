# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases of availability groups in plan and record: their outages, and the number that is shown."""

from datetime import datetime, timedelta
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook, runbook_sections
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.timeline import draw_timeline
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld
from ansible_collections.mailops.exchange.tests.unit.reports.dag_plans import BEGIN, planned


def recorded(plan: dict[str, Any], *, fails: str = "", check_mode: bool = False) -> dict[str, Any]:
    """Return the record of a run in which every step went as planned. All moves of the database ``fails`` fail."""
    schedule = make_schedule(plan, {})
    record = Record(BEGIN.isoformat(), check_mode=check_mode)
    record.plan_made(plan)
    for step in plan["steps"]:
        times = schedule["steps"][step["index"]]
        started, ended = ((BEGIN + timedelta(seconds=times[word])).isoformat() for word in ("from", "to"))
        result = {key: step[key] for key in ("changed", "before", "after")}
        failed = "move" in step["step"] and step["object"] == fails
        record.step_done(
            step["host"],
            {**result, "step": step, "started": started, "ended": ended},
            ended,
            status="failed" if failed else "ok",
        )
    record.run_finished(ended)
    return record.to_dict()


@pytest.fixture(scope="module")
def plan() -> dict[str, Any]:
    return planned({"DB01": "12", "DB02": "12", "DB03": "23", "Archive": "3"})


def seconds(outages: list[dict[str, Any]]) -> list[float]:
    return [
        (datetime.fromisoformat(each["to"]) - datetime.fromisoformat(each["from"])).total_seconds() for each in outages
    ]


def test_a_database_is_away_while_it_moves(plan: dict[str, Any]) -> None:
    found = recorded(plan)["databases"]
    assert {name: (each["moves"], seconds(each["outages"])) for name, each in found.items() if "DB" in name} == {
        f"DAG1/DB0{number}": (2, [30.0, 30.0]) for number in (1, 2, 3)
    }
    # A database without another copy is offline during the whole turn of its server.
    assert found["DAG1/Archive"]["moves"] == 0
    assert seconds(found["DAG1/Archive"]["outages"]) == [plan["databases"]["DAG1/Archive"]["seconds"]]


def test_a_database_whose_switchover_fails_has_no_outage(plan: dict[str, Any]) -> None:
    assert recorded(plan, fails="DB01")["databases"]["DAG1/DB01"] == {"outages": [], "moves": 0}


def test_check_mode_records_no_outages(plan: dict[str, Any]) -> None:
    record = recorded(plan, check_mode=True)
    assert not any(each["outages"] for each in record["databases"].values())
    assert "  6 switchovers planned: DAG1/DB01, DAG1/DB02, DAG1/DB03" in summary(record, "here")
    assert "2 switchovers" in render(record)


def test_a_group_is_not_called_updated_when_a_limit_leaves_members_out() -> None:
    world = DagWorld()
    world.dag("DAG1", plain(3, {"DB01": "12"}))
    del world.hosts["ex2"], world.hosts["ex3"]
    partial = {**world.plan(copies_left=0), "left_out": ["ex2", "ex3"]}
    text = runbook(partial)
    assert text.splitlines()[3] == "Excluded by --limit, and not updated: ex2, ex3"
    assert "part of DAG1\n" in text
    assert "DAG1 is updated, except for EX2, EX3: its databases fail back" in text
    pages = render_plan_files(partial, make_schedule(partial, {}), [])
    assert all("Excluded by --limit" in pages[name] for name in ("plan.md", "plan.html"))


def test_people_read_it_everywhere(plan: dict[str, Any]) -> None:
    text = runbook(plan)
    got = {step["object"] for step in plan["steps"] if step["step"] == "install_update"}
    assert text.partition("\n")[0] == f"{plan['title']} ({', '.join(got)})"
    assert len(plan["updates"]) > len(got) == 1
    assert "ex2 (member of DAG1)" in text
    assert "DAG1/DB01, DAG1/DB02, for under 1 min each: no mailbox access during" in " ".join(text.split())
    assert "DAG1/Archive, for 35 min: no mail, the only copy of the database is on ex3" in text
    assert "DAG1 is updated: its databases fail back" in text
    record = recorded(plan)
    lines = summary(record, "here")
    assert "  DAG1/DB01: offline for 30 s, 30 s" in lines
    assert "  DAG1: DB01, DB02 are active on EX1 again" in lines
    repeated = {**record, "steps": record["steps"] * 2}
    assert "  DAG1: DB01, DB02 are active on EX1 again" in summary(repeated, "here")
    page = render(record)
    assert "Finishing DAG1" in page
    assert "failover test" not in page
    made = render_plan_files(plan, make_schedule(plan, {}), [])
    assert "Finishing DAG1" in made["plan.md"]
    assert "DAG1/Archive" in made["plan.html"]


def test_a_switchover_without_the_run_is_in_no_total(plan: dict[str, Any]) -> None:
    record = recorded(plan)
    del record["databases"]["DAG1/DB01"]["outages"][1:]
    record["databases"]["DAG1/DB02"]["outages"] = []
    lines = summary(record, "here")
    assert "  DAG1/DB01: offline for 30 s; 1 switchover not measured" in lines
    assert "  DAG1/DB02: 2 switchovers not measured" in lines
    page = render(record)
    assert 'data-head="Total">at least 30 s<' in page
    assert 'data-head="Total">unknown<' in page
    assert "no outage seen" not in page
    assert "at least" not in render(recorded(plan))


def test_the_short_plan_of_one_update_has_a_line_for_each_wave(plan: dict[str, Any]) -> None:
    text = "\n".join(text for unused, text in runbook_sections(plan, width=200, steps=False))
    assert not [step for step in plan["steps"] if step["words"] in text]
    assert all(f"Wave {number} of 3: {host} " in text for number, (host,) in enumerate(plan["waves"], 1))
    assert "User impact" in text
    assert "plan.html" in text


def test_many_databases_are_shown_together() -> None:
    record = recorded(planned({f"DB{number:02}": "123" for number in range(20)}))
    drawn = draw_timeline(record)
    assert drawn is not None
    assert [row["title"] for row in drawn["rows"] if "title" in row] == ["DAG1 (20 databases)", "ex2", "ex3", "ex1"]
    (line,) = [line for line in summary(record, "here") if "20 databases)" in line]
    assert line.strip() == "DAG1 (20 databases): 40 outages, the longest 30 s"
