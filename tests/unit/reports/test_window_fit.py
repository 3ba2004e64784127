# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan shows its maintenance window: clock times, and the servers that will not fit."""

import json
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import jsonschema
import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats import run_clock
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.gate_summary import (
    outlook_lines,
    summarise_gates,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan import saved_plans
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import to_timestamp
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.support.data.time_zones import in_rome  # noqa: F401
from ansible_collections.mailops.exchange.tests.support.sessions.planning import planned

START = "2099-01-10 22:00 Asia/Tokyo"
SCHEMA = json.loads((Path(__file__).parents[3] / "docs/plan.schema.json").read_text(encoding="utf-8"))


def texts(result):
    files = render_plan_files(result["plan"], result["schedule"], [])
    jsonschema.validate(json.loads(files["plan.json"])["schedule"], SCHEMA["properties"]["schedule"])
    return [" ".join(text.split()) for text in (result["runbook"], files["plan.html"], files["plan.md"])]


def test_every_page_has_the_window_and_clock_times_and_the_digest_stays():
    plain, result = planned(), planned(start_after=START, stop_after="+8h")
    assert result["digest"] == plain["digest"]
    assert not any("aintenance window" in text or "clock time" in text for text in texts(plain))
    end = datetime(2099, 1, 10, 22) + timedelta(minutes=round(result["schedule"]["seconds"] / 60))
    for text in texts(result):
        assert f"{START} to 2099-01-11 06:00 Asia/Tokyo (8 h)" in text
        assert f"The run fits: from 22:00 to about {end:%H:%M}." in text
        assert "(clock time, Asia/Tokyo)" in text
        assert "h:mm" not in text
        assert not re.search(r" (from|to) \d:\d\d", text)


def test_the_timeline_has_the_clock_of_the_tables():
    def axis(**window):
        return re.findall(r'<text class="axis"[^>]*>([^<]+)', texts(planned(**window))[1])

    assert {"22:30", "23:00", "Asia/Tokyo"} <= {*axis(start_after=START)}
    assert {"00:30", "01:00", "h:mm after the start"} <= {*axis()}
    # Clocks are put forward at 02:00.
    changed = axis(start_after="2099-03-29 01:30 Europe/Berlin")
    assert "03:00" in changed
    assert not any(text.startswith("02:") for text in changed)


def test_servers_that_do_not_fit_are_named():
    plain = planned()
    (first,), (second,) = plain["plan"]["waves"]
    minutes = [int(wave["from"] // 60) + 1 for wave in plain["schedule"]["waves"]]
    result = planned(start_after=START, stop_after=f"+{minutes[0]}min")
    for text in texts(result):
        assert re.search(
            f"does not fit.*after its end, until about [0-9:]+: {first}\\. .*next window: {second}\\.", text
        )
    result = planned(start_after=START, stop_after=f"+{minutes[1]}min")
    assert result["schedule"]["window"]["late"] == []
    assert [*result["schedule"]["window"]["overrun"]] == [second]
    assert "The failback is probably left" in texts(result)[0]


def test_after_the_end_only_work_in_progress_goes_on():
    estate = two_nodes().estate()
    estate["hosts"]["n1"]["under_way"] = True
    result = planned(estate=estate, stop_after="2020-01-01 04:00")
    assert result["schedule"]["window"]["late"] == ["n2"]
    assert all("window has ended" in text and "clock time" not in text for text in texts(result))


@pytest.mark.parametrize(("zone", "ahead"), [("", 60), (" Europe/Berlin", 60), ("+05:00", 0)])
def test_clock_times_follow_daylight_saving_time(zone, ahead):
    result = planned(start_after=f"2099-03-29 01:59{zone}")
    end = datetime(2099, 3, 29, 1, 59) + timedelta(minutes=round(result["schedule"]["seconds"] / 60) + ahead)
    assert f"from 01:59 to about {end:%H:%M}" in result["runbook"]


def test_inside_a_recurring_window_the_plan_begins_now_and_is_not_shown_twice(tmp_path):
    now = datetime.now(UTC)
    start = f"{now.astimezone(ZoneInfo('Asia/Tokyo')) - timedelta(hours=1):%H:%M} Asia/Tokyo"
    result = planned(start_after=start, stop_after="+9h")
    assert result["schedule"]["window"]["seconds"] == pytest.approx(8 * 3600, abs=300)
    earlier = planned(start_after=START)
    earlier["plan"]["notices"] = result["plan"]["notices"] = ["n1, n2: a known note."]
    saved = render_plan_files(
        earlier["plan"], earlier["schedule"], [], origin={"user": "anna", "made": to_timestamp(now)}
    )
    (tmp_path / "plan.json").write_text(saved["plan.json"], encoding="utf-8")
    (tmp_path / "plan.json").chmod(0o600)
    reminder = saved_plans.describe_if_already_shown(
        tmp_path, result["plan"], result["schedule"], "anna", to_timestamp(now)
    )
    assert "Unchanged since" in reminder
    assert result["schedule"]["window"]["end"] in reminder

    other = {**result["plan"], "digest": "0" * 64, "notices": ["n1: a known note.", "n1: a new note."]}
    checked, started = (
        saved_plans.describe_if_already_shown(tmp_path, other, result["schedule"], "anna", to_timestamp(now), starts)
        for starts in (False, True)
    )
    assert not checked
    assert f"Plan {other['digest']}" in started
    assert "Wave 1" not in started
    assert started.endswith("Notes\n- n1: a new note.\n")


@pytest.mark.parametrize(
    ("results", "days", "words"),
    [
        ([], 0, "NOT RUN for this update"),
        (["passed"], 3, "passed (1 OK), checked 11 November 2026, 20:00 Asia/Tokyo."),
        (["passed"], 28, "NOT RUN for 28 days"),
        (["failed", "failed"], 0, "apply does not start until these pass: - Disk space (ex0, ex1): 100 MB free"),
    ],
)
def test_a_plan_says_what_the_preflight_checks_have_found(results, days, words):
    at = datetime(2026, 11, 11, 11, tzinfo=UTC)
    check = {"title": "Disk space", "observed": "100 MB free"}
    rows = [{**check, "host": f"ex{number}", "result": each} for number, each in enumerate(results)]
    with run_clock.using(ZoneInfo("Asia/Tokyo")):
        lines = outlook_lines(summarise_gates(rows, to_timestamp(at)), to_timestamp(at + timedelta(days=days)))
    assert words in " ".join(lines)
