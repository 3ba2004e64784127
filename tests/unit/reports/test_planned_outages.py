# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The planned outages beside the measured ones, and what else the heads of the pages tell a change manager."""

import re

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.planned_outages import (
    describe_planned_outage,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import gate_rows, render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.rollback import rollback_of_plan
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld
from ansible_collections.mailops.exchange.tests.support.data.planner_world import HOTFIX, SP2, two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, ended, result_of, rolled, with_set
from ansible_collections.mailops.exchange.tests.unit.reports.gate_rows import gate


def plan_for_2003():
    world = with_set(two_nodes(), "in", "in")
    world.server("mbx1", 1)
    return make_plan(world.estate(), [SP2], {})


def plan_for_dag():
    world = DagWorld()
    world.dag("DAG1", plain(2, {"DB01": "12", "DB02": "21"}))
    return world.plan()


def column(page, marker):
    """Return the first cell of a row -> its cell with this attribute, for the table of outages."""
    table = page.partition("<h2>User impact</h2>")[2].partition("</table>")[0]
    return dict(re.findall(rf"<tr>\s*<td>([^<]*)</td>.*?{marker}>([^<]*)</td>", table, re.DOTALL))


@pytest.mark.parametrize("make", [plan_for_2003, plan_for_dag])
def test_the_record_has_the_figures_of_the_plans_page(make):
    plan = make()
    schedule = make_schedule(plan, {})
    record = Record(BEGIN)
    record.plan_made(plan, "", schedule)
    for step in plan["steps"]:
        record.step_done(step["host"], result_of(step, step["index"]), BEGIN)

    expected = column(render_plan_files(plan, schedule, [])["plan.html"], 'data-label="total"')
    assert len(expected) >= 2
    assert column(render(ended(record)), 'data-head="Planned"') == expected


def run(seconds, *hosts):
    totals = {} if seconds is None else {"databases": {"D/A": seconds, "D/B": 60}}
    return {"digest": "d", "planned_seconds": totals, "turns": [{"host": host} for host in hosts]}


CHANGES = {
    "one run": ([run(120, "ex1")], "2 min"),
    "under a minute": ([run(40, "ex1")], "40 s"),
    "no outage": ([run(0, "ex1")], "none"),
    "a rerun": ([run(120, "ex1", "ex2"), run(60, "ex2")], "2 min"),
    "a rerun that only fails back": ([run(120, "ex1"), run(60)], "2 min"),
    "two stages": ([run(120, "ex1"), run(60, "ex2")], "3 min"),
    "a stage without it": ([run(0, "ex1"), run(60, "ex1", "ex2")], "1 min"),
    "a run without a plan between": ([run(120, "ex1"), {"digest": None}, run(60, "ex1")], "2 min"),
    "begun by an earlier release": ([run(None, "ex1"), run(60, "ex1")], ""),
}


def change_of(runs, missing_before=None):
    return {
        **runs[-1],
        "earlier_runs": runs[:-1],
        "missing_before": missing_before,
        "databases": {"D/A": {}, "D/B": {}},
    }


@pytest.mark.parametrize(("runs", "words"), CHANGES.values(), ids=CHANGES)
def test_the_planned_total_of_a_change(runs, words):
    assert describe_planned_outage(change_of(runs), "databases", "D/A") == words


def test_the_one_row_of_a_large_dag_has_the_sum():
    totals = {f"D/{number}": 30 for number in range(20)}
    change = {**change_of([run(120, "ex1")]), "planned_seconds": {"databases": totals}, "databases": totals}
    assert describe_planned_outage(change, "databases", "D (20 databases)") == "10 min"


def test_a_record_that_lacks_the_first_run_has_no_planned_total():
    assert describe_planned_outage(change_of([run(120, "ex1")], BEGIN), "databases", "D/A") == ""


def test_a_record_without_the_figures_has_no_such_column():
    assert "Planned</th>" not in render(ended(rolled(two_nodes())))


@pytest.mark.parametrize(("update", "is_final"), [(SP2, True), (HOTFIX, False)], ids=["service pack", "hotfix"])
def test_the_head_of_the_plan_says_that_there_is_no_uninstall(update, is_final):
    plan = make_plan(two_nodes().estate(), [update], {})
    files = render_plan_files(plan, make_schedule(plan, {}), rollback_of_plan(plan, []))
    assert ("There is no uninstall" in files["plan.html"].partition("</header>")[0]) is is_final
    assert ("There is no uninstall" in files["plan.md"].partition("\n## ")[0]) is is_final


@pytest.mark.parametrize(("second", "words"), [("2 GB free", "2 GB free"), ("3 GB free", "no problem on any of them")])
def test_a_check_that_several_servers_have_passed(second, words):
    rows = [gate(host, observed=observed, statement=None) for host, observed in (("n1", "2 GB free"), ("n2", second))]
    assert [(row["host"], row["observed"]) for row in gate_rows(rows)] == [("n1, n2", words)]
