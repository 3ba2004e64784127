# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The terminal at which an operator is called, and the file for the answer."""

import os
import shlex
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base import operator_action
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.operator_action import WIDTH, Terminal

COMMAND = f"    echo {'what it said ' * 12}> C:\\mailops\\FAILED.txt"


class Shown:
    """Display that records its texts."""

    def __init__(self) -> None:
        self.calls: list[tuple[str, dict[str, Any]]] = []

    def display(self, text: str, **options: Any) -> None:
        self.calls.append((text, options))

    warning = display


@pytest.fixture
def shown(monkeypatch: pytest.MonkeyPatch) -> Shown:
    found = Shown()
    monkeypatch.setattr(operator_action, "display", found)
    return found


def terminal(monkeypatch: pytest.MonkeyPatch, folder: Path, host: str = "n2") -> Terminal:
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(folder))
    return Terminal(host, lambda text: text.replace("s3cret", "********"))


def test_a_call_stands_in_a_frame_without_secrets(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, shown: Shown
) -> None:
    terminal(monkeypatch, tmp_path).show(["1. " + "word " * 40 + "s3cret", "", COMMAND], again=False)
    [(text, options)] = shown.calls
    lines = text.strip("\n").splitlines()
    assert lines[0] == lines[-1] == "*" * WIDTH
    assert lines[2].startswith("   word")
    assert COMMAND in lines, "a command is never folded"
    assert all(len(line) <= WIDTH for line in lines if line != COMMAND)
    assert "s3cret" not in text
    assert options["color"]


def test_the_bell_rings_once_and_only_on_a_terminal(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, shown: Shown
) -> None:
    for at_terminal, again, bells in ((False, False, 0), (True, True, 0), (True, False, 1)):
        monkeypatch.setattr(operator_action, "TERMINAL", at_terminal)
        shown.calls.clear()
        terminal(monkeypatch, tmp_path).show(["come"], again=again)
        assert [text for text, unused in shown.calls].count("\a") == bells


def test_somebody_answers_beside_the_change_record(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    folder = tmp_path / "the record"
    folder.mkdir()
    desk = terminal(monkeypatch, folder, "n2/../x")
    [path] = [Path(part) for part in shlex.split(desk.failure_file)]
    assert path.parent == folder
    assert desk.read_failure_report() is None
    path.write_bytes(b"it says \xe4 no\n")
    assert (desk.read_failure_report() or "").startswith("it says")
    desk.clear()
    assert desk.read_failure_report() is None
    desk.clear()


def test_a_link_is_no_answer(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """Otherwise the change record would contain a file that only the operator can read."""
    private, folder = tmp_path / "private", tmp_path / "record"
    private.write_text("a letter")
    folder.mkdir()
    desk = terminal(monkeypatch, folder)
    [path] = [Path(part) for part in shlex.split(desk.failure_file)]
    path.symlink_to(private)
    assert desk.read_failure_report() is None
    desk.clear()
    os.mkfifo(path)
    assert desk.read_failure_report() is None


@pytest.mark.parametrize("under_awx", [True, False])
def test_nobody_can_answer_where_there_is_no_folder_to_write_to(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, under_awx: bool
) -> None:
    monkeypatch.setattr(operator_action, "UNDER_AWX", under_awx)
    desk = terminal(monkeypatch, tmp_path if under_awx else tmp_path / "none")
    assert desk.failure_file == ""
    assert desk.read_failure_report() is None
    desk.clear()


@pytest.mark.parametrize(("mode", "counts"), [(0o644, True), (0o666, False)])
def test_a_success_counts_only_if_nobody_else_can_have_reported_it(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, shown: Shown, mode: int, counts: bool
) -> None:
    desk = terminal(monkeypatch, tmp_path)
    [path] = [Path(part) for part in shlex.split(desk.success_file("sp2"))]
    assert not desk.has_success_report("sp2")

    path.touch()
    path.chmod(mode)
    assert desk.has_success_report("sp2") is counts
    assert not desk.has_success_report("hotfix")
    assert any("confirms nothing" in text for text, unused in shown.calls) is not counts

    desk.clear_success_report("sp2")
    assert not path.exists()
