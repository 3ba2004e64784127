# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module performance_optimizer on a 5.5 server of the lab: the saved tuning, the run, and the way back."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import (
    performance_optimizer,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import optimizer
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import (
    services as services55,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.server import (
    read_optimizer_state,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import SP4, account, down, opened
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import changes
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    both_timeouts,
    ends_late,
    failing,
    intercepted,
    misreporting,
    set_service,
    starts_late,
    take_short_steps,
)

pytestmark = pytest.mark.ci

OPTIMIZER = performance_optimizer.ActionModule


def test_values_are_saved_once_beside_the_record(lab55: Lab, tmp_path: Path) -> None:
    folder = tmp_path / "record"
    arguments = {"state": "saved", "folder": str(folder)}
    check = run(OPTIMIZER, arguments, opened(lab55), check=True)
    assert check["changed"] is True
    assert check["before"] == {"saved": False}
    assert check["after"] == {"saved": True}
    assert not folder.exists()
    assert changes(lab55.world) == []

    result = run(OPTIMIZER, arguments, opened(lab55))
    assert result["changed"] is True
    assert result["after"] == {"saved": True}
    told = json.loads((folder / "tuning-n1.json").read_text())
    key = r"SYSTEM\CurrentControlSet\Services\MSExchangeIS\ParametersSystem"
    assert told["values"][key]["Background Threads"] == ["REG_DWORD", 96]
    assert told["custom"] == "unknown"

    text = (folder / "tuning-n1.reg").read_text()
    assert text.startswith("REGEDIT4\n")
    assert '"Background Threads"=dword:00000060' in text
    assert run(OPTIMIZER, arguments, opened(lab55))["changed"] is False

    # Other users may be able to write there, and an administrator may import the file.
    (folder / "tuning-n1.reg").write_text("REGEDIT4 of somebody else")
    assert run(OPTIMIZER, arguments, opened(lab55))["changed"] is True
    assert '"Background Threads"=dword:00000060' in (folder / "tuning-n1.reg").read_text()

    # On another control node or in another folder, the values saved first still count, though they have changed since.
    with lab55.world.clock.lock:
        lab55.world.hosts["mbx1"].registry.set("HKLM\\" + key, "Background Threads", "REG_DWORD", 25)
    other = tmp_path / "other"
    assert run(OPTIMIZER, {"state": "saved", "folder": str(other)}, opened(lab55))["changed"] is True
    assert '"Background Threads"=dword:00000060' in (other / "tuning-n1.reg").read_text()


def test_the_defaults_of_one_task_are_those_of_the_next(lab55: Lab) -> None:
    assert run(OPTIMIZER, {"state": "restored"}, opened(lab55))["changed"] is False
    assert OPTIMIZER.spec["settings"]["default"] == {}


def test_files_of_an_earlier_service_pack_are_kept(lab55: Lab, tmp_path: Path) -> None:
    (tmp_path / "tuning-n1.reg").write_text("REGEDIT4 of an earlier time")
    assert run(OPTIMIZER, {"state": "saved", "folder": str(tmp_path)}, opened(lab55))["changed"] is True
    kept = list(tmp_path.glob("tuning-n1-*.reg"))
    assert [path.read_text() for path in kept] == ["REGEDIT4 of an earlier time"]
    assert "dword" in (tmp_path / "tuning-n1.reg").read_text()


def test_a_folder_that_cannot_be_written_is_told_before_anything_changes(lab55: Lab, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    result = run(OPTIMIZER, {"state": "saved", "folder": str(tmp_path / "file")}, opened(lab55))
    assert result["failed"]
    assert "cannot be written" in result["msg"]
    assert not result["changed"]
    with opened(lab55) as session:
        assert read_optimizer_state(session) is None


@pytest.mark.parametrize("changed", [False, True])
def test_it_is_due_it_runs_and_tells_what_it_has_changed(lab55: Lab, tmp_path: Path, changed: bool) -> None:
    run(OPTIMIZER, {"state": "saved", "folder": str(tmp_path)}, opened(lab55))
    assert run(OPTIMIZER, {"state": "due", "update": SP4}, opened(lab55))["changed"] is True
    assert run(OPTIMIZER, {"state": "due", "update": SP4}, opened(lab55))["changed"] is False
    arguments = {
        "state": "run",
        "settings": {"users": 2, "server_type": ["private"]},
        "folder": str(tmp_path),
        **account(lab55),
    }
    if changed:
        (tmp_path / "tuning-n1.reg").write_text("REGEDIT4 of somebody else")

    check = run(OPTIMIZER, arguments, opened(lab55), check=True)
    assert check["changed"] is True
    assert check["before"] == {"optimized": False}
    assert check["after"] == {"optimized": True}

    result = run(OPTIMIZER, arguments, opened(lab55))
    assert result["changed"] is True
    assert result["after"] == {"optimized": True}
    assert result["exit_code"] == 0
    assert len(result["due"]) == 1
    assert "Background Threads 96 -> 25" in result["due"][0]
    assert ("Do not import" in result["due"][0]) is changed
    assert account(lab55)["password"] not in json.dumps(result)

    again = run(OPTIMIZER, arguments, opened(lab55))
    assert again["changed"] is False
    assert again["msg"] == "It is not due."
    assert "due" not in again
    assert down(lab55) == []
    assert result["before"] == {"optimized": False}
    assert result["problems"] == []
    assert result["set"]
    assert "Background Threads" in str(result["changes"])


def test_a_mistake_in_its_settings_is_told_in_check_mode_too(lab55: Lab) -> None:
    planned = {"step": "optimize", "before": {"optimized": False}, "after": {"optimized": True}}
    arguments = {"state": "run", "settings": {"users": 9}, "step": planned}
    result = run(OPTIMIZER, arguments, opened(lab55), check=True)
    assert result["failed"]
    assert "users is 9" in result["msg"]
    assert "mailops_exchange_optimizer" in result["remedy"]


def test_what_it_has_left_stopped_is_put_back(lab55: Lab) -> None:
    assert run(OPTIMIZER, {"state": "restored"}, opened(lab55))["changed"] is False
    with opened(lab55) as session:
        optimizer.mark_due(session, SP4)
        note = read_optimizer_state(session) or {}
        ran = services55.services_to_stop(session)
        optimizer.write_json(session, optimizer.OPTIMIZER_FILE, {**note, "optimizer": "begun", "stopped": ran})
        session.stop_service("MSExchangeKMS", 300)
    assert down(lab55) == ["MSExchangeKMS"]
    result = run(OPTIMIZER, {"state": "restored"}, opened(lab55))
    assert result["changed"]
    assert result["before"]["services"]["MSExchangeKMS"] == "stopped"
    assert down(lab55) == []


def test_without_answers_it_becomes_a_follow_up_task(lab55: Lab, tmp_path: Path) -> None:
    run(OPTIMIZER, {"state": "due", "update": SP4}, opened(lab55))
    arguments = {"state": "run", "settings": {"users": 2}, "folder": str(tmp_path)}
    left = {"optimized": False, "left_to_operator": True}
    assert run(OPTIMIZER, arguments, opened(lab55), check=True)["after"] == left
    for changed in (True, False):
        result = run(OPTIMIZER, arguments, opened(lab55))
        assert result["failed"] is False
        assert result["changed"] == changed
        assert result["after"] == left
        assert result["warnings"] == result["due"]
        assert "users and server_type" in result["due"][0]
    assert not lab55.world.hosts["mbx1"].files.exists(r"C:\WINNT\System32\perfopt.log")


def optimize(lab: Lab, folder: Path, **options: Any) -> dict[str, Any]:
    """Make the Optimizer due, and run it."""
    run(OPTIMIZER, {"state": "due", "update": SP4}, opened(lab))
    task = {"state": "run", "settings": {"users": 2, "server_type": ["private"]}, "folder": str(folder)}
    return run(OPTIMIZER, task | account(lab) | options, opened(lab))


@both_timeouts
def test_its_end_is_waited_for(lab55: Lab, tmp_path: Path, timeout: int, in_time: bool) -> None:
    take_short_steps(lab55.world)

    result = optimize(lab55, tmp_path, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (result.get("after") == {"optimized": True}) is in_time


@both_timeouts
def test_a_service_that_starts_late_is_waited_for(lab55: Lab, tmp_path: Path, timeout: int, in_time: bool) -> None:
    starts_late(lab55.world.hosts["mbx1"], "MSExchangeKMS")

    result = optimize(lab55, tmp_path, service_timeout=timeout)

    assert (result["failed"] or "MSExchangeKMS" in str(result.get("warnings"))) is not in_time
    assert (down(lab55) == []) is in_time


def test_a_hung_store_gets_no_time_to_upgrade_its_databases(lab55: Lab, tmp_path: Path) -> None:
    lab55.world.hosts["mbx1"].services["MSExchangeIS"].start_seconds = 3 * 3600

    result = optimize(lab55, tmp_path)

    assert result["failed"]
    assert "10 min waiting for service MSExchangeIS to start" in result["msg"]


def test_an_optimizer_that_fails_leaves_no_service_stopped(lab55: Lab, tmp_path: Path) -> None:
    with failing("perfwiz"):
        result = optimize(lab55, tmp_path)

    assert result["failed"] is True
    assert result["exit_code"] == 5
    assert result["after"] == {"optimized": False}
    assert down(lab55) == []


def test_an_optimizer_that_a_crash_interrupts_fails_the_task(lab55: Lab, tmp_path: Path) -> None:
    def crash_soon(event: str, facts: dict[str, Any]) -> None:
        if event == "optimizer_started":
            lab55.world.clock.after(30, facts["host"].crash)

    lab55.world.observers.append(crash_soon)

    result = optimize(lab55, tmp_path)

    assert result["failed"] is True
    assert result["after"] == {"optimized": False}


def test_a_program_that_outlives_its_job_is_waited_for(lab55: Lab, tmp_path: Path) -> None:
    programs = []

    def leave_program(event: str, facts: dict[str, Any]) -> None:
        if event == "optimizer_started":
            programs.append(facts["host"].spawn("perfwiz.exe", "SYSTEM", duration=4 * LATE))

    lab55.world.observers.append(leave_program)
    take_short_steps(lab55.world)

    assert not optimize(lab55, tmp_path)["failed"]
    assert [program.ended for program in programs] == [True]


@pytest.mark.release
def test_the_settings_become_its_answers(lab55: Lab, tmp_path: Path) -> None:
    settings = {"users": 5, "org_users": 4, "server_type": ["public", "connectors"], "limit_memory": 64}
    answers = []
    with intercepted("perfwiz", lambda call: answers.append(call.host.files.read(call.raw.split()[-1].strip('"')))):
        assert not optimize(lab55, tmp_path, settings=settings)["failed"]
    assert answers[0].decode().splitlines() == [
        "[Perfwiz]",
        "Users=5",
        "Org Users=4",
        "Server Type=5",
        "Dont Restart=0",
        "Analyze Disks=0",
        "Move Files=0",
        "Limit Memory Usage=64",
    ]


@pytest.mark.parametrize(
    "settings", [{"users": 6}, {"org_users": 5}, {"limit_memory": 0}, {"server_type": ["fax"]}], ids=str
)
def test_a_setting_out_of_its_range_is_refused(lab55: Lab, settings: dict[str, Any]) -> None:
    result = run(OPTIMIZER, {"state": "run", "settings": settings}, opened(lab55))
    assert result["failed"]
    assert next(iter(settings)) in result["msg"]


def test_it_needs_the_core_services_and_no_other_optimizer(lab55: Lab, tmp_path: Path) -> None:
    set_service(lab55.world.hosts["mbx1"], "MSExchangeMTA", "stopped")
    assert "was not started: MSExchangeMTA" in optimize(lab55, tmp_path)["msg"]
    ends_late(lab55.world.hosts["mbx1"], "perfwiz.exe")
    assert "already running" in optimize(lab55, tmp_path)["msg"]


@pytest.mark.release
def test_it_stays_due_after_a_failure(lab55: Lab, tmp_path: Path) -> None:
    with failing("perfwiz"):
        optimize(lab55, tmp_path)
    assert not run(OPTIMIZER, {"state": "due", "update": SP4}, opened(lab55))["changed"]
    assert optimize(lab55, tmp_path)["exit_code"] == 0


@pytest.mark.release
def test_a_failure_in_its_log_counts_despite_exit_code_0(lab55: Lab, tmp_path: Path) -> None:
    line = optimizer.exchange55_data()["optimizer"]["failure"][0].encode() + b"\r\n"
    with (
        misreporting("perfwiz", 0, works=False),
        intercepted("perfwiz", lambda call: call.host.files.write(r"C:\WINNT\System32\perfopt.log", line)),
    ):
        result = optimize(lab55, tmp_path)
    assert result["failed"]
    assert "its log says" in result["msg"]


@pytest.mark.release
@both_timeouts
def test_services_are_restored_only_after_its_end(lab55: Lab, tmp_path: Path, timeout: int, in_time: bool) -> None:
    host = lab55.world.hosts["mbx1"]
    with failing("perfwiz"):
        optimize(lab55, tmp_path)
    set_service(host, "MSExchangeKMS", "stopped")
    program = ends_late(host, "perfwiz.exe")
    assert not run(OPTIMIZER, {"state": "restored"}, opened(lab55))["changed"]
    with lab55.world.clock.lock:
        host.kill(program)
    starts_late(host, "MSExchangeKMS")
    run(OPTIMIZER, {"state": "restored", "service_timeout": timeout}, opened(lab55))
    assert host.service_running("MSExchangeKMS") is in_time
