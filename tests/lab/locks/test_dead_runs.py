# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A dead run has left the only server in maintenance mode. The rerun takes over, or says how to."""

import json
import re
import uuid
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import run_identity
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SINGLE, estate, is_out
from ansible_collections.mailops.exchange.tests.support.faults.administrator import PLACE, after, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import BEFORE_WINDOW, type_command

LOCK = rf"{PLACE}\roll\run.json"


@pytest.fixture
def lab(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Bench]:
    (tmp_path / "machine-id").write_text(uuid.uuid4().hex)
    monkeypatch.setattr(run_identity, "_MACHINE_ID", tmp_path / "machine-id")
    with estate(SINGLE, tmp_path) as here:
        yield here.bench


def restart_control_node(lab: Bench) -> None:
    """Let it restart, and be up for five of the next eight minutes."""
    lab.processes.another_system()
    (lab.processes.folder / "uptime").write_text("300.00 280.00")
    wait(lab, 480)


def kill_during_the_installer(lab: Bench) -> None:
    after(lab, "installer_started", 30)
    assert lab.run().killed
    restart_control_node(lab)


def rewrite_lock(lab: Bench, **values: object) -> None:
    files = lab.world.hosts["ex2"].files
    lock = json.loads(files.read(LOCK)) | values
    files.write(LOCK, json.dumps({key: value for key, value in lock.items() if value is not None}).encode())


def test_the_rerun_after_a_restart_of_the_control_node_takes_over(lab: Bench) -> None:
    kill_during_the_installer(lab)
    assert lab.run().status == 0
    assert unavailable(lab) == []


def test_a_hold_outlasts_a_restart_of_the_control_node(lab: Bench) -> None:
    assert lab.run("maintenance", limit=["ex2"], extra={"maintenance": "entered"}).status == 0
    restart_control_node(lab)
    assert lab.run().status == 2
    assert is_out(lab) is True


def test_each_command_that_a_lock_of_1_4_0_stops_shows_how_to_take_over(lab: Bench) -> None:
    kill_during_the_installer(lab)
    rewrite_lock(lab, machine=None, boot=None, computer=None, run="run-1{{ 6 * 7 }}")
    option = "-e mailops_exchange_take_over=run-1---6---7---"
    for typed in ("apply", f"apply {BEFORE_WINDOW}", "verify", "maintenance --limit ex2 -e maintenance=left"):
        screen = type_command(lab, typed)
        assert screen.run.status == 2, typed
        assert re.findall(r"-e \S+", screen.heading) == [option], typed
    assert type_command(lab, f"apply {option}").run.status == 0
    assert unavailable(lab) == []
