# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The environment of the lab in a dress rehearsal, and its files."""

import json
import re
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import dress_rehearsal
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base import action as base_action
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, two_nodes
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run

pytestmark = pytest.mark.ci

LAB = """
import json, os, sys
from pathlib import Path
out = Path(sys.argv[sys.argv.index("--out") + 1])
(out / "night").mkdir(exist_ok=True)
night = {"name": "night", "mishap": None, "outcome": "done", "not_back": [], "without_mail": [], "violations": []}
(out / "nights.json").write_text(json.dumps({"seed": 1, "hooks": [], "nights": [night]}))
(out / "night/output.txt").write_text(json.dumps({"mode": out.stat().st_mode, "variables": dict(os.environ)}))
(out / "night/inventory.yml").write_text("")
(out / "night/record.html").write_text(f"The record is in {out}/night.")
"""


@pytest.fixture
def played(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that runs the action with a stand-in for the lab."""
    (tmp_path / "lab").mkdir()
    (tmp_path / "lab/__main__.py").write_text(LAB)
    monkeypatch.setattr(dress_rehearsal, "LAB", tmp_path / "lab")
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))
    estate = {"estate": str(tmp_path / "estate.yml")}
    return lambda **more: run(dress_rehearsal.ActionModule, {**estate, **more}, transport="local")


def test_the_lab_has_no_password_of_the_site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, played: Any) -> None:
    monkeypatch.setenv("MAILOPS_EXCHANGE_SETUP_PASSWORD", "Zirkel-17")
    assert played()["well"] is True
    variables = json.loads((tmp_path / "night/output.txt").read_text())["variables"]
    assert "PATH" in variables
    assert "Zirkel-17" not in variables.values()


def test_rehearsals_run_in_a_folder_that_others_cannot_write_to(tmp_path: Path, played: Any) -> None:
    """Ansible also loads variables and plugins from the folder of an inventory."""
    elsewhere = tmp_path / "elsewhere"
    elsewhere.mkdir()
    (tmp_path / "night").symlink_to(elsewhere)
    assert played()["page"] == str(tmp_path / "night/record.html")
    assert list(elsewhere.iterdir()) == []
    assert json.loads((tmp_path / "night/output.txt").read_text())["mode"] & 0o777 == 0o700
    assert sorted(path.name for path in (tmp_path / "night").iterdir()) == ["output.txt", "record.html"]
    assert (tmp_path / "night/record.html").read_text() == f"The record is in {tmp_path}/night."
    (tmp_path / "night/referee.json").write_text("{}")
    played()
    assert not (tmp_path / "night/referee.json").exists(), "of an earlier night"


def test_in_a_job_of_awx_the_output_ends_with_what_is_to_be_approved(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], played: Any
) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    given = {"plan": plan, "schedule": make_schedule(plan, {}), "start_after": "2026-01-10 22:00+01:00"}
    played(**given)
    assert "TO BE APPROVED" not in capsys.readouterr().out
    monkeypatch.setattr(base_action, "load_extra_vars", lambda loader: {"awx_job_id": 7})
    played(**given, stop_after="2099-01-11 04:00+01:00")
    request = capsys.readouterr().out.partition("TO BE APPROVED")[2]
    assert "Start: 2026-01-10 22:00+01:00" in request
    assert "next window" not in request
    played(**given, stop_after="2099-01-11 04:00")
    end = f"End: 2099-01-11 04:00 {datetime(2099, 1, 11).astimezone().tzname()}"
    assert re.search(f"{re.escape(end)}, [0-9]+ h after the start", capsys.readouterr().out)


@pytest.mark.parametrize("outcome", ["done", "failed"])
def test_the_approver_is_warned_if_a_required_rehearsal_failed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], played: Any, outcome: str
) -> None:
    (tmp_path / "lab/__main__.py").write_text(LAB.replace('"done"', repr(outcome)))
    monkeypatch.setattr(base_action, "load_extra_vars", lambda loader: {"awx_job_id": 7})
    plan = make_plan(two_nodes().estate(), [SP2], {})
    played(plan=plan, schedule=make_schedule(plan, {}), rehearsed=True)
    assert ("WILL NOT START" in capsys.readouterr().out) is (outcome == "failed")
