# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results that a run without the callback saves for its last task."""

from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks.unreachable_tasks import WATCH
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.saved_results import load_results, save_result

TASK = SimpleNamespace(delegate_to=None, check_mode=False)
FIRST_RUN = {"inventory_hostname": "ex1", "exchange_roll_run": {"began": 1.0}}
SECOND_RUN = {"inventory_hostname": "ex1", "exchange_roll_run": {"began": 2.0}}


@pytest.fixture(autouse=True)
def warnings(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> list[str]:
    shown: list[str] = []
    monkeypatch.setattr(WATCH, "active", False)
    monkeypatch.setattr("ansible.constants.DEFAULT_LOCAL_TMP", str(tmp_path))
    monkeypatch.setattr("ansible.utils.display.Display.warning", lambda _display, text: shown.append(text))
    return shown


def test_two_playbooks_of_one_command_keep_their_results_apart() -> None:
    save_result("host_restart", TASK, {"msg": "first"}, FIRST_RUN)
    save_result("host_restart", TASK, {"msg": "second"}, SECOND_RUN)
    assert [result for _task, result in load_results(SECOND_RUN)] == [{"msg": "second"}]


def test_a_follow_up_task_becomes_a_warning_unless_it_is_one(warnings: list[str]) -> None:
    save_result("host_restart", TASK, {"due": ["ex1: restart", "ex1: check"], "warnings": ["ex1: check"]}, FIRST_RUN)
    assert warnings == ["Follow-up task: ex1: restart"]


def test_a_module_outside_a_run_saves_nothing(tmp_path: Path) -> None:
    save_result("host_restart", TASK, {}, {"inventory_hostname": "ex1"})
    assert not list(tmp_path.glob("results-*"))


def test_an_unusable_folder_fails_no_task(monkeypatch: pytest.MonkeyPatch, tmp_path: Path, warnings: list[str]) -> None:
    monkeypatch.setattr("ansible.constants.DEFAULT_LOCAL_TMP", str(tmp_path / "removed"))
    save_result("host_restart", TASK, {}, FIRST_RUN)
    assert "will not be complete" in warnings[0]
