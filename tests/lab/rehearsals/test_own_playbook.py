# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A playbook of the user is rehearsed by the real ansible-playbook, in place of apply."""

import json
import subprocess
import sys

import pytest

from ansible_collections.mailops.exchange.lab.cli import main
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SINGLE
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT, write

ESTATE = {
    "speed": 0,
    "weather": "calm",
    "hosts": {"n1": {"cluster": "mail"}, "n2": {"cluster": "mail"}},
    "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
}
READ = {"mailops.exchange.exchange_info": {}}
ON_CONTROL_NODE = {"delegate_to": "localhost", "vars": {"ansible_python_interpreter": sys.executable}}
STOP_BOTH_NODES = {"ansible.builtin.raw": "sc stop ClusSvc"}


@pytest.mark.parametrize(
    ("task", "status", "line"),
    [
        pytest.param(READ, 0, "site.yml has ended with exit code 0", id="succeeds"),
        pytest.param({"ansible.builtin.fail": {}}, 2, "site.yml has ended with exit code 2", id="fails"),
        pytest.param(STOP_BOTH_NODES, 3, "VIOLATION of rule", id="breaks-a-rule"),
    ],
)
def test_success_needs_exit_code_0_and_no_violation(tmp_path, task, status, line) -> None:
    write(tmp_path, "estate.yml", ESTATE)
    write(tmp_path, "site.yml", [{"hosts": "exchange_servers", "gather_facts": False, "tasks": [task]}])
    # This is how the lab of an installed collection is started.
    command = [sys.executable, ROOT / "lab", "rehearse", "estate.yml", "--playbook", "site.yml"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert done.returncode == status, done.stdout + done.stderr
    assert line in done.stdout, done.stdout + done.stderr
    assert "Your own tasks in site.yml really run" in done.stdout


@pytest.mark.skipif(
    not (ROOT / ".cache/tree/ansible_collections/ansible/windows").is_dir(), reason="no ansible.windows (make setup)"
)
def test_the_answer_to_a_windows_task_says_that_the_server_is_simulated(tmp_path) -> None:
    connections = ("psrp", "winrm", "mailops.exchange.winrm")
    tasks = [
        {"name": name, "ansible.windows.win_ping": {}, "vars": {"ansible_connection": name}, "register": f"ping{index}"}
        for index, name in enumerate(connections)
    ]
    save = {"content": "{{ [ping0, ping1, ping2] | to_json }}", "dest": str(tmp_path / "results.json")}
    play = {"hosts": "ex1", "gather_facts": False, "ignore_errors": True, "ignore_unreachable": True}
    write(tmp_path, "estate.yml", {"speed": 0, "weather": "calm", **SINGLE, "hosts": {"ex1": SERVER}})
    write(tmp_path, "site.yml", [{**play, "tasks": [*tasks, {"ansible.builtin.copy": save, **ON_CONTROL_NODE}]}])

    command = [sys.executable, ROOT / "lab", "rehearse", "estate.yml", "--playbook", "site.yml"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    for connection, result in zip(connections, json.loads((tmp_path / "results.json").read_text()), strict=True):
        assert "This server is simulated" in str(result), connection


def test_a_playbook_among_the_options_gets_a_pointer(tmp_path, capsys) -> None:
    assert main(["rehearse", "--out", str(tmp_path / "out"), "--", "site.yml", "-v"]) == 2
    assert "make rehearse PLAYBOOK=site.yml" in capsys.readouterr().err
    assert not (tmp_path / "out").exists()
