# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs and switches of real installers, and the restart after an unattended Setup."""

from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench


def lab_of(folder: Path, update: str, fault: str = "", **host: Any) -> AbstractContextManager[Bench]:
    faults = [{"host": "s1", "on": "install", "do": fault, "times": 1}] if fault else []
    return calm_bench(folder, {"update": update, "hosts": {"s1": host}}, *faults, extra=QUICK)


def test_a_file_that_the_rollup_finds_in_use_is_read_from_its_own_log(tmp_path: Path) -> None:
    with lab_of(tmp_path, "exchange2000-kb870540", "file_in_use", os="2000", service_pack=3) as lab:
        assert "in use during the installation: store.exe" in str(lab.run().record["problems"])
        assert lab.run().outcome == "done"


def test_the_failed_step_is_quoted_and_not_the_lines_around_it(tmp_path: Path) -> None:
    with lab_of(tmp_path, "exchange2003-sp2", "component_fails") as lab:
        said = " ".join(problem["what"] for problem in lab.run().record["problems"])
    assert "failed, returning error code 1603" in said
    assert "0X80004002" not in said
    assert "0XC0070424" not in said


@pytest.mark.parametrize("killed", [False, True], ids=["whole", "killed"])
def test_files_that_an_unattended_setup_leaves_get_their_restart(tmp_path: Path, killed: bool) -> None:
    with lab_of(tmp_path, "exchange2003-sp2") as lab:
        lab.may_break(8, because="this Setup leaves files pending without asking for a restart")
        host = lab.world.hosts["s1"]

        def leave_files(event: str, _facts: dict[str, Any]) -> None:
            if event == "installer_ended":
                host.pending_restart = True

        def kill_after_setup(kill: Callable[[], None]) -> None:
            if host.pending_restart:
                kill()

        lab.world.observers.append(leave_files)
        if killed:
            assert lab.run(between=kill_after_setup).killed
        assert lab.run().outcome == "done"
        assert host.service_pack == 2
        assert host.pending_restart is False
        assert lab.world.referee.report()["installations"] == {"s1": 1}


def test_files_that_were_pending_before_setup_get_no_restart(tmp_path: Path) -> None:
    with lab_of(tmp_path, "exchange2003-sp2", pending_restart=True) as lab:
        run = lab.run(extra={"mailops_exchange_overrides": [{"gate": "pending_restart", "reason": "A printer driver"}]})
        assert run.outcome == "done", run.record["problems"]
        assert lab.world.hosts["s1"].pending_restart is True, run.record["problems"]
