# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The times at which each group and site is done in a plan, and what to consider besides."""

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook, runbook_sections
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld


def test_when_each_is_done_and_what_is_to_be_seen_to() -> None:
    world = DagWorld()
    world.dag("DAG1", plain(2, {"DB01": "12"}))
    world.server("edge")
    plan = {**world.plan(copies_left=0), "hooks": ["before_run", "after_turn"]}
    plan["sites"] = {"ex1": "Rome", "ex2": "Rome", "edge": "Milan"}
    schedule = make_schedule(plan, {})
    ends = {each["name"]: each["at"] for each in schedule["done"]}
    assert schedule["seconds"] == ends["DAG1"] > ends["Rome"] > ends["Milan"]
    text = " ".join(runbook(plan, schedule).split())
    made = render_plan_files(plan, schedule, [])
    for page in (text, made["plan.html"]):
        assert "DAG1" in page.partition("Expected completion")[2].partition("To arrange")[0]
        assert "site Milan" in page
        assert "custom tasks in before_run" in page
        assert "custom tasks in after_turn" in page
    assert "Pause them on" in made["plan.md"]


def test_the_short_plan_names_no_rule_and_no_unused_hook() -> None:
    world = DagWorld()
    world.dag("DAG1", plain(2, {"DB01": "12"}))
    plan = world.plan(copies_left=0, canary=False)
    short = " ".join(text for unused_host, text in runbook_sections(plan, steps=False))
    assert "after its partners are back" in short
    assert "one-away" not in short
    assert "before_turn" not in short
    assert "(rule one-away)" in runbook(plan)


def test_a_run_without_changes_has_no_follow_up_tasks() -> None:
    world = DagWorld()
    world.dag("DAG1", plain(2, {"DB01": "12"}), updated=2)
    plan = world.plan(copies_left=0)
    assert "beside it" not in runbook(plan, make_schedule(plan, {}))
