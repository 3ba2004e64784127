# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The end of a record: one line for each server and each database, also after a run that stopped."""

import re
from datetime import timedelta
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.unit.reports.dag_plans import BEGIN, planned


def stopped(plan: dict[str, Any]) -> Record:
    """Return a record in which every step took a minute, up to a failed installation on the second server."""
    record = Record(BEGIN.isoformat())
    record.plan_made(plan)
    for name in plan["turns"]:
        record.host_seen(name, {"product": "2019", "version_shown": "Version 15.2 (Build 1748.10)"})
    second = [step["index"] for step in plan["steps"] if step["step"] == "install_update"][1]
    for step in plan["steps"][: second + 1]:
        started, ended = ((BEGIN + timedelta(minutes=step["index"] + more)).isoformat() for more in (0, 1))
        result = {key: step[key] for key in ("changed", "before", "after")}
        status = "failed" if step["index"] == second else "ok"
        record.step_done(
            step["host"], {**result, "step": step, "started": started, "ended": ended}, ended, status=status
        )
    return record


def test_a_run_that_stopped_says_who_is_out_what_lacks_and_which_database_has_one_copy_left() -> None:
    plan = planned({"DB01": "12", "DB02": "23", "Archive": "3"})
    first, second, third = [step["host"] for step in plan["steps"] if step["step"] == "install_update"]
    record = stopped(plan)
    record.server_checked(first, {"found": {"web": {"owa": "500 Internal Server Error", "ews": ""}}})
    record.databases_seen(
        {
            "DB01": {"active": "EX1", "mounted": True, "copies": ["EX1", "EX2"], "healthy": ["EX1"], "more": 1},
            "DB02": {"active": "EX3", "mounted": True, "copies": ["EX2", "EX3"], "healthy": ["EX2", "EX3"]},
            "Archive": {"active": "EX3", "mounted": False, "copies": ["EX3"], "healthy": []},
        }
    )
    for name in (first, third):
        record.status_read(name, {"exchange": "running", "today": {"service": "in"}}, BEGIN.isoformat())

    record.status_read(second, {"exchange": "running", "today": {"service": "out"}}, BEGIN.isoformat())
    record.task_failed(second, "The installer ended with 1603.")
    record.run_finished(BEGIN.isoformat())
    found = record.to_dict()
    servers, key = found["closing"]["servers"], "exchange2019-cu15-kb5128896"
    assert [servers[name]["in_service"] for name in (first, second, third)] == [True, False, True]
    assert [servers[name]["lacks"] for name in (first, second, third)] == [[], [key], [key]]
    assert servers[first]["away"] >= 240
    assert servers[third]["away"] == 0
    assert found["standing"]["one_copy"] == ["DB01"], "one that never had a second copy is no news"
    assert any("DOWN TO ONE HEALTHY COPY: DB01" in line for line in summary(found, "x"))

    page = " ".join(re.sub(r"<[^>]+>", " ", render(found)).split())
    assert 0 < page.find(f"OUT OF SERVICE: {second} since") < page.index("Started"), "before all else"
    assert f"{first} build 15.2.1748.55 yes not owa 5 min nothing" in page
    assert f"{second} unknown NO not tested 2 min exchange2019" in page
    assert "DB01 EX1 yes 1 of 2" in page
    assert "Archive EX3 NO 0 of 1" in page


def test_nothing_is_claimed_of_a_server_that_no_longer_responds() -> None:
    plan = planned({"DB01": "12", "DB02": "23"})
    record = stopped(plan)
    for name in plan["turns"]:
        record.server_checked(name, {"found": {"web": {"owa": ""}}})
        record.status_read(name, {"problem": "It does not respond."}, BEGIN.isoformat())
    record.run_finished(BEGIN.isoformat())
    page = render(record.to_dict())
    assert not any(claim in page for claim in (">all protocols work<", ">yes<", "no outage seen"))


def test_check_mode_closes_with_nothing() -> None:
    assert Record(BEGIN.isoformat(), check_mode=True).to_dict()["closing"] is None
