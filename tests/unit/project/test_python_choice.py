# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The installation takes Python 3.15, and no other."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]


def choose(folder, minors, **variables):
    """Return the name of the chosen Python. Each is the running one, which pretends to have another version."""
    for program in ("bash", "dirname"):
        (folder / program).symlink_to(shutil.which(program))
    for minor in minors:
        python = folder / f"python3.{minor}"
        pretence = f"import sys; sys.version_info = (3, {minor}); sys._base_executable = '{python.name}'"
        python.write_text(f'#!/bin/sh\nexec "{sys.executable}" -c "{pretence}$2"\n')
        python.chmod(0o755)
    environment = {"PATH": str(folder), "HOME": str(folder), **variables}
    command = [ROOT / "scripts/install.sh", "python"]
    return subprocess.run(
        command, env=environment, capture_output=True, text=True, timeout=120, check=False
    ).stdout.strip()


@pytest.mark.parametrize(("minors", "chosen"), [([14, 15, 16], "python3.15"), ([14, 16], "")])
def test_python_3_15_is_found_beside_others(tmp_path, minors, chosen):
    assert choose(tmp_path, minors) == chosen


@pytest.mark.parametrize(("minor", "chosen"), [(14, ""), (15, "python3.15"), (16, "")])
def test_a_specified_python_is_taken_if_it_is_supported(tmp_path, minor, chosen):
    assert choose(tmp_path, {15, minor}, PYTHON=f"python3.{minor}") == chosen
