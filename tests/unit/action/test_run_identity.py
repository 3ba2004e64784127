# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The identity of a run, and whether another run is still alive: by its process, its heartbeats, or a statement."""

import subprocess
import sys
from dataclasses import asdict, replace
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import run_identity
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.run_identity import (
    has_ended,
    is_abandoned,
    other_run,
    this_run,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.lock_file import (
    HEARTBEAT_TIMEOUT,
    LONG_WORK_TIMEOUT,
    LONGEST_SILENCE,
    Lock,
    ObservedLock,
)


def folder(number: int) -> Path:
    return Path(f"/home/rossi/.ansible/tmp/ansible-local-{number}1a2b3c4d")


def test_a_run_is_gone_with_its_process() -> None:
    with subprocess.Popen([sys.executable, "-c", "input()"], stdin=subprocess.PIPE) as process:
        run = this_run(folder(process.pid), {})
        assert run == this_run(folder(process.pid), {})
        assert not has_ended(run)
        # The server that the run updates has been restarting for an hour.
        assert not is_abandoned(ObservedLock(Lock(**asdict(run)), 3600.0, 0.0))
        # A process on another control node shows nothing. If its number was reused on this one, the run has ended.
        assert not has_ended(replace(run, process=f"elsewhere{run.process}"))
        assert not has_ended(replace(run, process=""))
        system, start, number = run.process.split("/")
        assert has_ended(replace(run, process=f"{system}/{int(start) - 1:012}/{number}"))
        process.communicate(b"\n")
    assert has_ended(run)


def test_a_job_of_awx_is_its_users() -> None:
    run = this_run(folder(1), {"awx_job_id": 42, "awx_user_name": "rossi", "tower_job_id": 42})
    assert run.user == "rossi"
    assert run.job == "42"
    assert run.location == "in AWX job 42"


@pytest.mark.parametrize(
    ("claim", "dead"),
    [
        (Lock(run="a", alive=1000.0), False),
        (Lock(run="a", alive=999.0 - HEARTBEAT_TIMEOUT), True),
        # The run copies a package, or custom tasks are running.
        (Lock(run="a", alive=999.0 - HEARTBEAT_TIMEOUT, silent=LONG_WORK_TIMEOUT), False),
        (Lock(run="a", alive=999.0 - LONG_WORK_TIMEOUT, silent=LONG_WORK_TIMEOUT), True),
        # The server's clock was set back.
        (Lock(run="a", alive=5000.0), False),
        # A server that an operator has in maintenance does not need a living run.
        (Lock(run="a", out="ex1"), False),
        (Lock(run="dead", alive=1000.0), True),
        (Lock(run="dead", out="ex1"), True),
    ],
)
def test_a_lock_without_a_heartbeat_is_abandoned(claim: Lock, dead: bool) -> None:
    assert is_abandoned(ObservedLock(claim, 1000.0, 0.0), "dead") is dead


def test_invalid_lock_content_is_ignored() -> None:
    found = Lock.read({"run": ["a"], "since": "yesterday", "alive": True, "ahead": 1e300, "user": "a\n\x1bb"})
    assert found == Lock(user="ab")


def test_another_run_is_described_with_user_control_node_and_time() -> None:
    own = this_run(folder(1), {})
    claim = Lock(run="a", user="rossi", node="ctl1", since=80000.0, alive=80100.0, ahead=40.0)
    found = other_run(ObservedLock(claim, 80160.0, 80.0), own)
    assert found is not None
    # The time is ours, although the server's clock is ahead.
    assert found["words"] == "rossi is working there in a run on ctl1, since 22:12 UTC"
    assert found["quiet"] == 60.0
    assert found["over"] is False
    kept = other_run(ObservedLock(replace(claim, out="ex1"), 80160.0 + 86400, 0.0), own)
    assert kept is not None
    assert kept["words"] == "rossi has ex1 in maintenance mode in a run on ctl1, since 01 Jan 22:13 UTC"
    assert other_run(ObservedLock(replace(claim, run=own.run), 80160.0, 0.0), own) is other_run(None, own) is None


@pytest.mark.parametrize(
    ("launched", "template", "dead"), [("relaunch", 9, True), ("relaunch", 8, False), ("manual", 9, True)]
)
def test_a_later_job_takes_the_place_of_the_one_that_was_cancelled(launched: str, template: int, dead: bool) -> None:
    awx = {"awx_job_id": 52, "awx_job_template_id": 9, "awx_job_template_name": "Exchange apply"}
    first = this_run(folder(1), awx)
    claim = Lock(**{**asdict(first), "run": "a", "process": "", "alive": 1000.0})
    own = this_run(
        folder(2), {**awx, "awx_job_id": 54, "awx_job_template_id": template, "awx_job_launch_type": launched}
    )
    assert is_abandoned(ObservedLock(claim, 1000.0, 0.0), own=own) is dead
    # A server that an operator has in maintenance stays there.
    assert not is_abandoned(ObservedLock(replace(claim, out="ex1"), 1000.0, 0.0), own=own)
    # Concurrent jobs show by a higher number, or by a living process.
    assert not is_abandoned(ObservedLock(replace(claim, job="55"), 1000.0, 0.0), own=own)
    assert not is_abandoned(ObservedLock(replace(claim, process=first.process), 1000.0, 0.0), own=own)


def test_what_an_operator_copies_from_a_lock_is_harmless() -> None:
    lock = Lock.read({"run": "run-1{{x}}", "out": "@/etc/hosts,*", "silent": 1e9})
    assert lock.run == "run-1--x--"
    assert lock.out == "_/etc/hosts__"
    assert lock.silent == LONGEST_SILENCE


@pytest.mark.parametrize(
    ("changed", "quiet", "dead"),
    [
        pytest.param({}, 400, True, id="earlier boot"),
        pytest.param({}, 200, False, id="a clone that has sent a heartbeat since this boot"),
        pytest.param({"machine": "0" * 12}, 400, False, id="another machine or account"),
        pytest.param({"machine": "", "boot": ""}, 400, False, id="1.4.0"),
        pytest.param({"out": "ex1"}, 400, False, id="hold"),
    ],
)
def test_a_lock_of_an_earlier_boot_is_dead(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, changed: dict[str, str], quiet: int, dead: bool
) -> None:
    boot_id = tmp_path / "sys/kernel/random/boot_id"
    boot_id.parent.mkdir(parents=True)
    boot_id.write_text("1" * 32)
    (tmp_path / "machine-id").write_text("a" * 32)
    (tmp_path / "uptime").write_text("300.00 1.00")
    monkeypatch.setattr(run_identity, "_PROC", tmp_path)
    monkeypatch.setattr(run_identity, "_MACHINE_ID", tmp_path / "machine-id")
    seen = ObservedLock(Lock(**asdict(this_run(folder(1), {})) | changed), quiet, 0.0)
    # In the same boot, the run may be in another container.
    assert not is_abandoned(seen)
    boot_id.write_text("2" * 32)
    assert is_abandoned(seen) is dead
    (tmp_path / "machine-id").write_text("uninitialized")
    assert not is_abandoned(seen)
