# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The time of the checks in earlier records, and its place in the estimate."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.durations import CHECKS, median_durations
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import timestamp_or_default
from ansible_collections.mailops.exchange.tests.support.data.catalogue_entries import SP2
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes


def at(seconds: int) -> str:
    return timestamp_or_default(1_800_000_000 + seconds, "")


def step(host: str, started: int, ended: int, name: str = "install_update", **more: Any) -> dict[str, Any]:
    usual = {"host": host, "step": name, "object": "su", "phase": "update", "changed": True, "status": "ok"}
    return usual | {"started": at(started), "ended": at(ended), **more}


def record(waves: list[str], *steps: dict[str, Any], **more: Any) -> dict[str, Any]:
    """Return the record of a stopped run, whose hosts are letters. It has copied a package until second 0."""
    turns = [{"host": host, "wave": number} for number, wave in enumerate(waves) for host in wave]
    copy = step("a", -60, 0, "stage_package", phase="prepare")
    return {"outcome": "stopped", "started": at(-86400), "turns": turns, "steps": [copy, *steps], **more}


CASES = {
    "before a server's steps, but not the wait for the window": (record(["a"], step("a", 30, 900)), 30),
    "between its steps": (record(["a"], step("a", 0, 10, "move_database"), step("a", 50, 900)), 40),
    "a step that only reads": (record(["a"], step("a", 0, 900), step("a", 900, 920, "verify_host", changed=False)), 20),
    "the end of a whole run": (record(["a"], step("a", 30, 900), outcome="done", ended=at(1000)), 130),
    "not a backup after the run": (record(["a"], step("a", 30, 900), outcome="done", ended=at(9900)), 630),
    "not the end of a stopped run": (record(["a"], step("a", 30, 900), ended=at(1800)), 30),
    "the slowest of a wave": (
        record(["ab"], step("a", 10, 20, "move_database"), step("a", 20, 900), step("b", 70, 900)),
        70,
    ),
    "not the wait for a fork": (record(["ab"], step("a", 30, 900), step("b", 930, 1800)), 30),
    "not a failback": (
        record(["a", "b"], step("a", 30, 900), step("a", 900, 990, phase="finish"), step("b", 1020, 1800)),
        30,
    ),
    "not one long wait": (
        record(
            list("abcde"),
            *(step(host, 1000 * number + 60, 1000 * number + 1000) for number, host in enumerate("abcd")),
            step("e", 4900, 5000),
        ),
        60,
    ),
    "not a server that failed": (record(["ab"], step("a", 30, 900), step("b", 600, 900), problems=[{"host": "b"}]), 30),
    "not front-ends that keep in step": (record(["a"], step("a", 0, 9, "leave_rotation"), step("a", 500, 900)), None),
    "a modern server in a pool": (
        record(["a"], step("a", 0, 9, "leave_rotation"), step("a", 49, 90, "begin_maintenance")),
        40,
    ),
    "not check mode": (record(["a"], step("a", 30, 900), check_mode=True), None),
    "no update": (record([], outcome="done", ended=at(60)), None),
}


@pytest.mark.parametrize("case", CASES)
def test_what_counts_as_checks(case: str) -> None:
    earlier, seconds = CASES[case]
    assert median_durations([earlier]).get(CHECKS) == seconds


@pytest.mark.parametrize(("release", "has_updated"), [("1.11.0", False), ("1.14.0", False), ("2.0.0", True)])
def test_the_record_of_an_earlier_release_times_the_checks(release: str, has_updated: bool) -> None:
    saved = json.loads(Path(__file__).with_name(f"record_of_{release}.json").read_text(encoding="utf-8"))
    assert (CHECKS in median_durations([saved])) == has_updated


def test_checks_precede_each_wave_and_follow_the_last() -> None:
    plan = make_plan(two_nodes().estate(), [SP2])
    without, checked = make_schedule(plan, {}), make_schedule(plan, {}, {CHECKS: 100})
    assert [new["from"] - old["from"] for old, new in zip(without["waves"], checked["waves"], strict=True)] == [
        100,
        200,
    ]
    assert checked["seconds"] - without["seconds"] == 300


def test_no_check_lengthens_an_outage_that_spans_two_waves() -> None:
    plan = make_plan(two_nodes().estate(), [SP2])
    plan["turns"][plan["waves"][0][0]]["goes_on"] = True
    first, second = make_schedule(plan, {}, {CHECKS: 100})["waves"]
    assert second["from"] == first["to"]
