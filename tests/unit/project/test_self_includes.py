# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible ends after some 240 nested includes, so a task file that includes itself needs a lower limit of its own."""

import re
from pathlib import Path

ROLES = Path(__file__).resolve().parents[3] / "roles"
LIMITED_BY = {
    "exchange_roll/tasks/wave_wait.yml": "its own count of 150 rounds",
    "update_tasks/tasks/round.yml": "ROUNDS of the action update_tasks",
    "update_tasks/tasks/windows_call.yml": "MAX_CALLS and MAX_FAILURES of windows_calls.py",
}


def test_no_further_task_file_includes_itself() -> None:
    found = [
        str(file.relative_to(ROLES))
        for file in sorted(ROLES.glob("*/tasks/**/*.yml"))
        if re.search(rf"include_tasks: (run/|steps/)?{re.escape(file.name)}$", file.read_text(), re.MULTILINE)
    ]
    assert found == list(LIMITED_BY)
