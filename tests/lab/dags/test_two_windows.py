# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An availability group that is updated in two windows is in its initial state between them."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.tests.support.faults.closing_window import END, OPEN, close_window_after
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES


def estate() -> dict[str, Any]:
    found = load_estate(ESTATES / "dag.yml")
    databases = found["dags"]["DAG1"]["databases"]
    found["dags"]["DAG1"]["databases"] = {name: databases[name] for name in ("DB01", "DB02", "DB07")}
    return {**found, "speed": 0}


def state(lab: Bench) -> tuple[list[str], dict[str, str]]:
    """Return the violations so far, and the servers on which the databases are active."""
    report = lab.world.referee.report()
    return [each["what"] for each in report["violations"]], report["final"]["DAG1"]["databases"]


def test_between_two_windows_everything_is_as_it_was_found(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with bench(estate(), tmp_path, extra={END: OPEN}) as lab:
        with monkeypatch.context() as first_night:
            close_window_after(first_night, "end_maintenance")
            first = lab.run()
        assert first.outcome == "stopped", first.record["problems"]
        assert [step[0] for step in first.steps if step[1] == "install_update"] == ["ex3"]
        home = {"DB01": "ex1", "DB02": "ex2", "DB07": "ex1"}
        assert state(lab) == ([], home)
        second = lab.run()
        assert second.outcome == "done", second.record["problems"]
        assert [step[0] for step in second.steps if step[1] == "install_update"] == ["ex2", "ex1"]
        assert state(lab) == ([], home)
