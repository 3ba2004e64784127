# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Forms in which win_updates reports from real servers, and which the lab does not produce by itself.

They follow the recordings in tests/unit/test_data/win_updates of ansible.windows, whose names the docstrings give. The
real action plugin reads them.
"""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.lab.windows_updates.windows_update_estates import (
    CU,
    LATER,
    OTHER,
    server,
    serves,
)
from ansible_collections.mailops.exchange.tests.support.estates.monthly_updates import Seen
from ansible_collections.mailops.exchange.tests.support.playbooks import win_updates

Report = dict[str, Any]


def reshape(monkeypatch: pytest.MonkeyPatch, change: Callable[[dict[str, Report]], None]) -> None:
    """Let ``change`` edit the module's reports of each call, by their tasks."""
    progress_of = win_updates.progress_of

    def changed(result: dict[str, Any]) -> list[Report]:
        reports = {each["task"]: each["result"] for each in progress_of(result)}
        change(reports)
        return [{"task": task, "result": each} for task, each in reports.items()]

    monkeypatch.setattr(win_updates, "progress_of", changed)


def test_articles_and_categories_of_any_shape(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """custom_kb: an empty article, a word, a bare number. No product among the categories, or several."""
    shapes = {
        CU: {"kb": [""], "categories": ["Security Updates"]},
        OTHER: {"kb": ["KBAGENT7"], "categories": ["Security Updates", "Windows Server 2019", "Windows Server 2022"]},
        LATER: {"kb": [LATER.removeprefix("KB")]},
    }

    def change(reports: dict[str, Report]) -> None:
        for row in reports["search_result"]["updates"]:
            row |= shapes[row["kb"][0]]

    reshape(monkeypatch, change)
    titles = {CU: "Monthly fixes", OTHER: "Agent 7.1 (x64)", LATER: "Further fixes"}
    with win_updates.real_plugin(server(*({"kb": kb, "title": each} for kb, each in titles.items())), tmp_path) as lab:
        seen, run = Seen(lab), lab.run()
        assert run.status == 0
        assert seen.installed("ex1") == [CU, OTHER, LATER]
        assert seen.restarts == ["ex1"]
        recorded = {each["title"]: each["kb"] for each in run.record["hosts"]["ex1"]["articles"]}
        assert recorded == {"Monthly fixes": "", "Agent 7.1 (x64)": "", "Further fixes": LATER}


def test_a_failure_with_a_negative_code_beside_a_success(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """failed_install: the HRESULT has a sign, and the other update of the call needs a restart."""

    def change(reports: dict[str, Report]) -> None:
        for row in reports["install_result"]["info"]:
            row["hresult"] -= 2**32 * bool(row["hresult"])

    reshape(monkeypatch, change)
    with win_updates.real_plugin(server({"kb": CU}, {"kb": OTHER, "fails": 2}), tmp_path) as lab:
        seen, run = Seen(lab), lab.run()
        (problem,) = run.record["problems"]
        assert run.status == 2
        assert OTHER in problem["what"]
        assert "80070643" in problem["what"]
        assert (seen.installed("ex1"), seen.restarts, serves(lab)) == ([CU], ["ex1"], True)


def test_an_end_without_any_list_of_updates(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """install_reboot_two_failures: only an exception with an HRESULT, and a restart that is required."""
    failed = []

    def change(reports: dict[str, Report]) -> None:
        if reports["exit"]["reboot_required"] and not failed:
            exception = {"message": "Searching for updates: Exception from HRESULT: 0x80240032", "hresult": -2145124302}
            reports.clear()
            reports["exit"] = {"exception": exception, "reboot_required": True, "failed": True, "changed": False}
            failed.append(True)

    reshape(monkeypatch, change)
    with win_updates.real_plugin(server({"kb": CU}), tmp_path) as lab:
        seen, run = Seen(lab), lab.run()
        assert (failed, run.status, seen.installed("ex1"), seen.restarts) == ([True], 0, [CU], ["ex1"])


def test_a_poll_that_fails_while_windows_installs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """fail_poll_script: the task fails without a result, although the host can be reached."""
    execute, failed = win_updates._Module.execute, []

    def breaking(module: Any, action: Any, *arguments: Any, **options: Any) -> dict[str, Any]:
        result = execute(module, action, *arguments, **options)
        reports = {each["task"]: each["result"] for each in result.get("output", ())}
        if reports.get("install_result", {}).get("info") and not failed:
            failed.append(True)
            return {"failed": True, "msg": "Failed to poll update task", "rc": 1, "stdout": "", "stderr": ""}
        return result

    monkeypatch.setattr(win_updates._Module, "execute", breaking)
    with win_updates.real_plugin(server({"kb": CU}), tmp_path) as lab:
        seen, run = Seen(lab), lab.run()
        assert (failed, run.status, seen.installed("ex1"), seen.restarts) == ([True], 0, [CU], ["ex1"])
