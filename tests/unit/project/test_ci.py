# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A check fails if one of its targets fails, and the hosted workflows can do no harm."""

import os
import re
import signal
import subprocess
import time
from pathlib import Path
from typing import Any

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[3]
WORKFLOWS = sorted(path.name for path in (ROOT / ".github/workflows").iterdir())


def text(name: str) -> str:
    return (ROOT / name).read_text(encoding="utf-8")


def workflow(name: str) -> dict[str, Any]:
    return yaml.safe_load(text(f".github/workflows/{name}"))


def run_targets(folder: Path, *lanes: str) -> subprocess.CompletedProcess[str]:
    (folder / "Makefile").write_text("good better:\n\ttouch $@.ran\nbad:\n\techo the reason; false\n")
    command = [str(ROOT / ".ci/targets"), *lanes]
    environment = {"PATH": os.environ["PATH"]}
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=60, check=False)


@pytest.mark.parametrize("name", WORKFLOWS)
def test_a_workflow_only_reads_and_pins_its_actions(name: str) -> None:
    assert workflow(name)["permissions"] == {"contents": "read"}
    assert not [job for job in workflow(name)["jobs"].values() if "permissions" in job]
    used = re.findall(r"uses: (\S+)", text(f".github/workflows/{name}"))
    assert used
    assert [each for each in used if not re.fullmatch(r"\./\S+|\S+@[0-9a-f]{40}", each)] == []


def test_targets_that_pass_end_with_zero(tmp_path: Path) -> None:
    done = run_targets(tmp_path, "good", "better")
    assert done.returncode == 0
    assert done.stdout.splitlines()[-1] == "2 passed, 0 failed"


@pytest.mark.parametrize("lanes", [("bad good", "better"), ("good", "better bad"), ("good better", "missing")])
def test_one_failed_target_fails_the_check_and_the_others_still_run(tmp_path: Path, lanes: tuple[str, str]) -> None:
    done = run_targets(tmp_path, *lanes)
    assert done.returncode == 1
    assert done.stdout.splitlines()[-1] == "2 passed, 1 failed"
    assert ("No rule to make target" if "missing" in lanes else "the reason") in done.stdout
    assert sorted(path.stem for path in tmp_path.glob("*.ran")) == ["better", "good"]


def test_an_interrupted_check_ends_its_targets(tmp_path: Path) -> None:
    (tmp_path / "Makefile").write_text("long:\n\ttrap 'touch ended' TERM; touch begun; sleep 60 & wait\n")

    def appears(name: str) -> bool:
        return any((tmp_path / name).exists() or time.sleep(0.05) for unused in range(400))

    with subprocess.Popen([str(ROOT / ".ci/targets"), "long"], cwd=tmp_path, env={"PATH": os.environ["PATH"]}) as check:
        assert appears("begun")
        check.send_signal(signal.SIGTERM)
    assert check.returncode == 130
    assert appears("ended")
