# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables for Windows in group_vars/all apply to localhost, too. No task on the control node may depend on them."""

import json
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[3]
WINDOWS = {
    "ansible_connection": "psrp",
    "ansible_become": True,
    "ansible_shell_type": "powershell",
    "ansible_shell_executable": "powershell.exe",
    "ansible_remote_tmp": "C:\\Temp",
}
"""A task that runs a module on the control node has to set these itself."""
WITHOUT_MODULE = {"assert", "debug", "fail", "meta", "set_fact", "set_stats"}
"""Ansible's actions that use no connection. Those of this collection run no module either."""


def modules_here(
    tasks: Any, folder: Path, variables: Mapping[str, Any], *, here: bool
) -> Iterator[tuple[str, set[str]]]:
    """Yield each task that runs a module on the control node, with the variables that it does not set."""
    for task in tasks or ():
        own = {**variables, **task.get("vars", {})}
        local = here or "localhost" in str(task.get("delegate_to")) or task.get("connection") == "local"
        for part in ("block", "rescue", "always"):
            yield from modules_here(task.get(part), folder, own, here=local)

        action = next((key for key in task if "." in key), "mailops.exchange.")
        short, given = action.removeprefix("ansible.builtin."), task.get(action)
        if short.endswith(("_tasks", "_role")):
            if local and short.endswith("_role"):
                file = (
                    ROOT
                    / "roles"
                    / given["name"].rpartition(".")[2]
                    / "tasks"
                    / f"{given.get('tasks_from', 'main')}.yml"
                )
            elif local:
                file = folder / (given if isinstance(given, str) else given["file"])
            else:
                continue

            yield from modules_here(load(file), file.parent, own, here=True)
        elif local and short not in WITHOUT_MODULE and not action.startswith("mailops.exchange."):
            yield task["name"], set(WINDOWS) - set(own)


def load(file: Path) -> Any:
    return yaml.load(file.read_text(encoding="utf-8"), yaml.CSafeLoader)


def test_every_module_on_the_control_node_sets_its_own_connection() -> None:
    found = []
    for file in ROOT.glob("roles/*/tasks/**/*.yml"):
        found += modules_here(load(file), file.parent, {}, here=False)
    for file in ROOT.glob("playbooks/**/*.yml"):
        for play in load(file):
            here = str(play.get("hosts")).startswith(("localhost", "{{ 'localhost'"))
            found += modules_here(play.get("tasks"), file.parent, play.get("vars", {}), here=here)
    assert {"Wait on the control node", "Create the job templates"} <= {name for name, _unset in found}
    assert [(name, unset) for name, unset in found if unset] == []


def test_the_wait_and_the_awx_export_work_with_them(tmp_path: Path) -> None:
    """Here the inventory has localhost, so that even its connection is that of Windows."""
    runas = {"ansible_become_method": "runas", "ansible_become_user": "SYSTEM"}
    everybody = {**WINDOWS, **runas, "ansible_python_interpreter": sys.executable}
    inventory = {"all": {"hosts": {"localhost": None, "ex1": None}, "vars": everybody}}
    (tmp_path / "hosts.json").write_text(json.dumps(inventory), encoding="utf-8")
    wait = load(ROOT / "roles/exchange_roll/tasks/wave_wait.yml")[0] | {"when": True}
    plays = [{"hosts": "ex1", "gather_facts": False, "tasks": [wait]}, {"import_playbook": "mailops.exchange.awx"}]
    (tmp_path / "site.yml").write_text(json.dumps(plays), encoding="utf-8")
    given = {"exchange_roll_wave_rounds": -1, "awx_setup_export_file": str(tmp_path / "objects.yml")}
    given |= {"awx_setup_update": ["exchange-newest-su", "windows-updates"], "awx_setup_credentials": "Windows"}
    # The export only refers to the accounts, so their vault need not be there.
    given["awx_setup_accounts"] = {"setup_user": "{{ vault_user }}"}

    command = [sys.executable, "-m", "ansible", "playbook", "-i", "hosts.json", "site.yml", "-e", json.dumps(given)]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert {path.name for path in tmp_path.iterdir()} == {"hosts.json", "site.yml", "objects.yml"}

    objects = yaml.load((tmp_path / "objects.yml").read_text(encoding="utf-8"), yaml.BaseLoader)
    assert objects["controller_templates"][0]["credentials"][0] == "Windows"
    assert objects["controller_workflows"][0]["survey_spec"]["spec"][0]["default"] == ", ".join(
        given["awx_setup_update"]
    )


def test_a_long_wait_ends_by_the_clock_and_not_after_its_pieces(tmp_path: Path) -> None:
    """The pieces of this week have taken so long that its end has come."""
    tasks = [{"import_tasks": str(ROOT / "roles/exchange_roll/tasks/run/pause.yml")}]
    (tmp_path / "site.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    given = {"exchange_roll_pause": 7 * 86400, "exchange_roll_pause_end": time.time()}
    command = [sys.executable, "-m", "ansible", "playbook", "site.yml", "-e", json.dumps(given)]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False, timeout=120)
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.count("(item=") == 1, done.stdout + done.stderr
