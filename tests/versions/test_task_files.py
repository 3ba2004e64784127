# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Task files of exchange_roll that a site's own tasks include: each finds what it needs, whoever includes it."""

import os
import subprocess
from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT, TOOLS

STEPS = sorted(f"steps/{path.stem}" for path in (ROOT / "roles/exchange_roll/tasks/steps").glob("*.yml"))
TOLD = (
    *("settings", "plan", "prepare", "main", "update", "connector", "put_back", "verify", "facts", "start"),
    *("pre_run", "standalone", "failback", "cleanup", "final_status", "last_hook"),
)
"""Those that the role's README lists."""


def test_each_is_found_with_what_it_imports(tmp_path: Path) -> None:
    role = "mailops.exchange.exchange_roll"
    tasks = [{"ansible.builtin.import_role": {"name": role, "tasks_from": file}} for file in (*STEPS, *TOLD)]
    play = {"hosts": "localhost", "gather_facts": False, "tasks": tasks}
    (tmp_path / "own.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    done = subprocess.run(
        [str(TOOLS / "ansible-playbook"), "own.yml", "--list-tasks"],
        cwd=tmp_path,
        env={**os.environ, "PATH": f"{TOOLS}:{os.environ['PATH']}"},
        capture_output=True,
        text=True,
        timeout=LIMIT,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    assert "put the server into maintenance mode" in done.stdout
