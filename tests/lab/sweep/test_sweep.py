# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sweep plays real nights: alike in a fork and alone, and with each part of its operator."""

import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.sweep.code_under_test import ROOT
from ansible_collections.mailops.exchange.tests.sweep.named_nights import play_night
from ansible_collections.mailops.exchange.tests.sweep.observations import Observations
from ansible_collections.mailops.exchange.tests.sweep.oracle import Clause
from ansible_collections.mailops.exchange.tests.sweep.results import read_results
from ansible_collections.mailops.exchange.tests.sweep.space import draw, read_night
from ansible_collections.mailops.exchange.tests.sweep.stage import Stage, lab_of


def sweep(*arguments: object) -> subprocess.CompletedProcess[str]:
    """Run the sweep in a process of its own, which has no threads and so can fork."""
    command = [sys.executable, str(ROOT / "tests/sweep/play.py"), *map(str, arguments)]
    return subprocess.run(command, capture_output=True, text=True, timeout=1800, check=False)


def course_of(seen: Observations) -> dict[str, Any]:
    return {"story": seen["story"], "lost": seen["lost_minutes"], "left": seen["unfinished"] + seen["stale_files"]}


def test_a_sweep_goes_on_where_it_has_stopped_and_a_fork_changes_no_night(tmp_path: Path) -> None:
    file = tmp_path / "results.jsonl"
    options = ("--topology", "2003-single", "--results", file)
    smaller, larger = ([night.name for night in draw(1, share, ["2003-single"])] for share in (2, 4))
    assert 0 < len(smaller) < len(larger)

    first = sweep(*options, "--share", 2)
    assert first.returncode == 0, first.stdout + first.stderr
    begun = file.read_text()
    second = sweep(*options, "--share", 4, "--before", file)
    assert second.returncode == 0, second.stdout + second.stderr
    assert file.read_text().startswith(begun)
    assert file.read_text().count("\n") == 1 + len(larger)

    forked = next(seen for seen in reversed(read_results(file).values()) if not seen["is_impossible"])
    (tmp_path / "alone").mkdir()
    alone, _findings = play_night(forked["night"], tmp_path / "alone")
    assert course_of(alone) == course_of(forked)


def test_a_night_is_replayed_on_ansibles_own_executor(tmp_path: Path) -> None:
    name = "2003-single/disk/s1/s1.stage_package"
    done = sweep("--replay", name, "--executor", "ansible", "--results", tmp_path / "results.jsonl")
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.count("$ apply\nCHANGE RECORD") == 2
    assert done.stdout.endswith(f"{name}: right\n")


RIGHT_NIGHTS = {
    # The operator repeats a Setup that a crash has cut off.
    "2003-single/crash/s1/s1.install_update+246": "the operator runs Setup on s1",
    "2003-operator/kill/-/n2.upgrade_virtual_server+52": "EVS1 is upgraded",
    # No server can serve without the only domain controller, so these twenty minutes are not avoidable.
    "2003-sp/dc/-/n2.take_offline+26": "dc1 up",
    # Both virtual servers are on the node that restarts, while the other one is in its Setup.
    "2000-aa/crash/n1/n2.install_update+207": "n1 up",
    # The step on the silent member has to be dated after its earlier ones.
    "dag/down/ex3/ex3.stage_package": "ex3 up",
    "se-single/hangs-late/s1/once": "the operator ends the installer on s1",
    "2003-operator/crashes-late/n2/unwatched": "killed",
    "2003-sp/crash/n2/n2.install_update+214": "the operator restarts n2",
}


@pytest.mark.parametrize(("name", "event"), RIGHT_NIGHTS.items(), ids=RIGHT_NIGHTS)
def test_a_night_that_needs_a_part_of_the_sweep_is_right(tmp_path: Path, name: str, event: str) -> None:
    seen, findings = play_night(name, tmp_path)
    assert [finding for finding in findings if finding.clause is not Clause.STALE_FILE] == []
    assert event in [line.partition(" ")[2] for line in seen["story"]]


def test_a_store_that_does_not_run_cannot_fail(tmp_path: Path) -> None:
    with lab_of("2003-sp", tmp_path) as lab:
        seen = Stage(lab, read_night("2003-sp/store/n2/n1.stage_package")).play()
    assert seen["is_impossible"]
