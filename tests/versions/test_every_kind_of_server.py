# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that the first hour does not have, with the very first ansible-core that is supported.

Before 2.19 the whole of a mapping is evaluated for one part of it, also what only other kinds of servers have.
"""

import os
import subprocess
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT, weather
from ansible_collections.mailops.exchange.tests.versions.cores import ENVIRONMENTS, LEAST

TOOLS = ENVIRONMENTS / LEAST / "bin"


@pytest.mark.parametrize("estate", ["single", "management_tools"])
def test_it_is_rolled(estate: str, tmp_path: Path) -> None:
    command = [str(TOOLS / "python"), "-m", "lab", "rehearse", "--out", str(tmp_path), "--weather", weather()]
    command += [f"lab/estates/{estate}.yml"]
    environment = {**os.environ, "PATH": f"{TOOLS}:{os.environ['PATH']}"}
    done = subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=LIMIT, check=False
    )
    assert done.returncode == 0, f"{done.stdout[-6000:]}{done.stderr[-3000:]}"
    assert "Outcome: done" in done.stdout
