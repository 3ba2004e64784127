# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible itself never shows a password of a failed task, whatever is wrong with the task."""

import os
import subprocess
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS

SECRET = "Geheim-4711"
NAMED = "{{ secret }}"
# In one line, as Ansible shows the line in which a task begins.
ONE_LINE = f"{{servers: ex1, transport: ntlm, password: {SECRET}}}"
TASKS: dict[str, dict[str, Any]] = {
    "transport is 'ntlm'": {"dag_info": {"servers": "ex1", "transport": "ntlm", "password": NAMED}},
    "transprt is unknown": {"dag_info": {"servers": "ex1", "transprt": "ntlm", "password": NAMED}},
    "transport is '********'": {"dag_info": {"servers": "ex1", "transport": NAMED, "password": NAMED}},
    "servers is missing": {"dag_info": {"password": NAMED}},
    "password is a mapping": {"dag_info": {"servers": "ex1", "port": NAMED, "password": {"is": NAMED}}},
    "user is a mapping": {"dag_info": {"servers": "ex1", "port": NAMED, "user": {"password": NAMED}}},
    "shell.pasword is unknown": {"host_status": {"shell": {"servers": "ex1", "pasword": NAMED}}},
    "shell is of another type": {"host_status": {"shell": NAMED}},
    "mutually exclusive": {"database_move": {"servers": "ex1", "password": NAMED, "moves": [], "steps": []}},
    # Right as it is written, and found wrong by the action.
    "needs user and password": {"dag_info": {"servers": "ex1", "transport": "basic", "password": NAMED}},
}


def shown(folder: Path, *command: str) -> str:
    """Return what a command leaves on the terminal, with Ansible's own output."""
    environment = {**os.environ, "PATH": f"{TOOLS}:{os.environ['PATH']}"}
    done = subprocess.run(
        [str(TOOLS / command[0]), *command[1:]],
        cwd=folder,
        env=environment,
        capture_output=True,
        text=True,
        timeout=LIMIT,
        check=False,
    )
    assert "Traceback" not in done.stdout + done.stderr
    return done.stdout + done.stderr


def test_a_playbook_with_slips(tmp_path: Path) -> None:
    tasks = [{f"mailops.exchange.{name}": given} for task in TASKS.values() for name, given in task.items()]
    play = {"hosts": "localhost", "gather_facts": False, "ignore_errors": True, "vars_files": ["secrets.yml"]}
    text = yaml.safe_dump([{**play, "tasks": tasks}], sort_keys=False)
    (tmp_path / "night.yml").write_text(f"{text}  - mailops.exchange.dag_info: {ONE_LINE}\n", encoding="utf-8")
    (tmp_path / "secrets.yml").write_text(f"secret: {SECRET}\n", encoding="utf-8")
    for options in ([], ["-vvv"]):
        told = shown(tmp_path, "ansible-playbook", "night.yml", *options)
        assert [words for words in TASKS if words not in told] == []
        assert told.count("night.yml:") >= len(TASKS)
        assert SECRET not in told


def test_one_command_with_a_slip(tmp_path: Path) -> None:
    """Of which a log of CI may have the output without the command."""
    module = ("ansible", "localhost", "-m", "mailops.exchange.dag_info")
    for slip, options, words in (
        ("transprt=ntlm", ["--tree", "results"], "transprt is unknown"),
        ("transport=ntlm", ["-vvv"], "transport is 'ntlm'"),
        ("", ["-B", "5"], "does not support async"),
        ("transport=basic", [], "needs user and password"),
    ):
        told = shown(tmp_path, *module, "-a", f"password={SECRET} servers=ex1 {slip}", *options)
        assert words in told
        assert SECRET not in told
    assert SECRET not in (tmp_path / "results" / "localhost").read_text(encoding="utf-8")
