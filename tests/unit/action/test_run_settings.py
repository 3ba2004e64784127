# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With Ansible itself: a setting of the whole run that only some servers have reaches all of them."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

pytestmark = pytest.mark.ci

DIRECTORY = {"uri": "ldap://dc1", "user": "reader@contoso.example", "password": "{{ vault_password }}"}
SHOWN = ("directory", "copies_left | int", "hooks", "update")


def role(name: str, tasks: str, **variables: Any) -> dict[str, Any]:
    return {"import_role": {"name": f"mailops.exchange.{name}", "tasks_from": tasks}, "vars": variables}


def play(hosts: str, *tasks: Any, **variables: Any) -> dict[str, Any]:
    return {"hosts": hosts, "gather_facts": False, "vars": variables, "tasks": tasks}


def test_the_given_value_counts_whichever_server_is_first(tmp_path: Path) -> None:
    for name in ("begin", "end", "own"):
        (tmp_path / f"{name}.yml").write_text("[]", encoding="utf-8")
    hosts = {
        "left_out": {"mailops_exchange_copies_left": 0, "mailops_exchange_update": "windows-updates"},
        "edge1": {"mailops_exchange_hooks": {"before_turn": "own.yml"}, "mailops_exchange_directory": None},
        "ex1": {"mailops_exchange_directory": DIRECTORY, "mailops_exchange_hooks": {"before_run": "begin.yml"}},
        "ex2": {"exchange_roll_copies_left": 2, "mailops_exchange_hooks": {"always": "end.yml"}},
    }
    hosts["ex1"] |= {"vault_password": "Zirkel-17", "mailops_exchange_update": "pending-restart"}
    groups = {"exchange_servers": {"hosts": hosts}, "exchange_controllers": {"hosts": {"dc1": None}}}
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (tmp_path / "hosts.json").write_text(json.dumps({**groups, "all": {"vars": here}}), encoding="utf-8")

    def save(value: str) -> dict[str, Any]:
        content = f"{{{{ {value} | to_json }}}} "
        return {"copy": {"content": content, "dest": f"{tmp_path}/{{{{ inventory_hostname }}}}.json"}}

    check = role("exchange_roll", "settings")
    plays = [
        play(
            "exchange_servers",
            check,
            save(f"[{', '.join(f'mailops_exchange_{name}' for name in SHOWN)}]") | {"run_once": True},
        ),
        play("dc1", role("preflight", "controller") | {"when": False}, save("preflight_updates_of_run")),
        play("exchange_servers", check, mailops_exchange_update="windows-updates"),
    ]
    (tmp_path / "site.yml").write_text(json.dumps(plays), encoding="utf-8")
    command = [sys.executable, "-m", "ansible", "playbook", "-v", "-i", "hosts.json", "-l", "!left_out", "site.yml"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    said = " ".join((done.stdout + done.stderr).split())
    assert (tmp_path / "dc1.json").exists(), said
    assert json.loads((tmp_path / "edge1.json").read_text(encoding="utf-8")) == [
        {**DIRECTORY, "password": "Zirkel-17"},
        2,
        {"before_turn": "own.yml", "before_run": "begin.yml", "always": "end.yml"},
        ["pending-restart"],
    ]
    assert json.loads((tmp_path / "dc1.json").read_text(encoding="utf-8")) == ["pending-restart"]
    assert "mailops_exchange_directory of ex1 applies to the whole run, including edge1" in said
    assert "Zirkel-17" not in said
    assert done.returncode != 0
    assert "mailops_exchange_update is set by this playbook" in said
