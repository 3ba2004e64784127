# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the end of the maintenance window nothing begins. Only interrupted work is finished."""

from collections.abc import Mapping
from datetime import datetime
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.faults.closing_window import (
    CLOSED,
    CU,
    END,
    OPEN,
    close_window,
    close_window_after,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

PLACES = [f"{when}_{what}" for what in ("run", "wave", "turn", "installation") for when in ("before", "after")]
SU = {"update": "exchange-2026-10-su", "speed": 0, "hosts": {"ex1": {"product": "2019"}, "ex2": {"product": "2019"}}}


def settings(folder: Path, end: str) -> dict[str, Any]:
    """Return the end of the window, and hooks that print their place."""
    hook = str(write(folder, "hook.yml", [{"ansible.builtin.debug": {"msg": "hook {{ exchange_roll_hook }}"}}]))
    return {END: end, "mailops_exchange_hooks": dict.fromkeys(PLACES, hook)}


def hooks(run: Ended) -> list[str]:
    return [line.replace(" hook", "") for line in run.said if ": hook " in line]


def steps(run: Ended) -> list[str]:
    return [f"{step['host']} {step['step']}" for step in run.record["steps"]]


def assert_left_for_later(lab: Bench, run: Ended) -> None:
    assert run.outcome in ("refused", "stopped")
    assert ["The maintenance window ended at" in each["what"] for each in run.record["problems"]] == [True]
    assert run.record["out_of_service"] == {}
    assert lab.world.referee.report()["violations"] == []


def kill_in_maintenance_mode(lab: Bench, extra: Mapping[str, Any]) -> str:
    """Run until a server is in maintenance mode, kill the run, and return the name of that server."""

    def between(kill: Any) -> None:
        if any("ServerWideOffline" in call and "Inactive" in call for call in calls()):
            kill()

    def calls() -> list[str]:
        return [entry["call"] for entry in lab.world.journal.entries]

    (name,) = lab.run(extra=extra, between=between).record["out_of_service"]
    return str(name)


@pytest.mark.ci
def test_a_late_run_copies_nothing_prepares_nothing_and_runs_no_hook(tmp_path: Path) -> None:
    with bench(complete(CU), tmp_path) as lab:
        run = lab.run(extra=settings(tmp_path, CLOSED))
        assert (steps(run), hooks(run), run.outcome) == ([], [], "refused")
        assert_left_for_later(lab, run)


def test_the_directory_is_not_prepared_if_the_window_ends_during_a_hook(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with bench(complete(CU), tmp_path, extra=settings(tmp_path, OPEN)) as lab:
        run = lab.run(between=lambda _kill: close_window(monkeypatch) if "ex1: hook before_run" in lab.said else None)
        assert steps(run) == []
        assert_left_for_later(lab, run)


def test_no_further_package_is_copied_if_the_window_ends_during_a_copy(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    close_window_after(monkeypatch, "stage_package")
    with bench(complete(SU), tmp_path, extra={END: OPEN}) as lab:
        run = lab.run()
        assert steps(run) == ["ex1 stage_package"]
        assert_left_for_later(lab, run)


def test_only_the_interrupted_server_is_finished_with_its_own_hooks(tmp_path: Path) -> None:
    with bench(complete(SU), tmp_path) as lab:
        name = kill_in_maintenance_mode(lab, {})
        run = lab.run(extra=settings(tmp_path, CLOSED))
        assert {step["host"] for step in run.record["steps"]} == {name}
        assert lab.world.referee.report()["installations"] == {name: 1}
        places = ("before_turn", "before_installation", "after_installation", "after_turn")
        assert hooks(run) == [f"{name}: {place}" for place in places]
        assert_left_for_later(lab, run)


def test_a_server_leaves_maintenance_mode_if_its_update_would_need_the_directory_prepared(tmp_path: Path) -> None:
    """The interrupted run had another update."""
    with bench(complete({**CU, "hosts": {"ex1": {"product": "2019"}}}), tmp_path) as lab:
        kill_in_maintenance_mode(lab, {"mailops_exchange_update": "exchange-2026-10-su"})
        run = lab.run(extra={END: CLOSED})
        assert "ex1 prepare_directory" not in steps(run)
        assert lab.world.referee.report()["installations"] == {}
        assert_left_for_later(lab, run)


def test_progress_and_record_have_the_clock_of_the_window(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """The control node has UTC."""
    single = complete({**SU, "hosts": {"ex1": {"product": "2019"}}})
    with bench(single, tmp_path, extra={END: "+6h Asia/Kathmandu"}) as lab:
        run = lab.run()
    shown, page = capsys.readouterr().out, render(run.record)
    (step,) = (each for each in run.record["steps"] if each["step"] == "begin_maintenance")
    began = datetime.fromisoformat(step["started"]).astimezone(ZoneInfo("Asia/Kathmandu"))
    assert f"{began:%H:%M} ex1 2/" in shown
    assert "(Asia/Kathmandu)  Wave 1" in shown
    assert f"{began:%H:%M:%S}" in page
    assert "All times are in Asia/Kathmandu" in page
