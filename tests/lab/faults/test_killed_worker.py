# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kernel kills a worker of ansible-playbook, as for lack of memory. The run ends, and one rerun finishes it."""

import json
import os
import signal
import subprocess
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.benchmarks.apply import prepare
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SINGLE
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, write

pytestmark = pytest.mark.usefixtures("all_forks")

KILLED_ON_EX1 = """
import os, signal
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        if task_vars["inventory_hostname"] == "ex1":
            os.kill(os.getpid(), signal.SIGKILL)
        return {}
"""
TASKS = [
    # The failure of an action is enough for a record.
    {"block": [{"mailops.exchange.rolling_plan": {}}], "rescue": [{"ansible.builtin.debug": {}}]},
    {"killed_on_ex1": {}},
    *[{"ansible.builtin.debug": {"msg": f"{{{{ inventory_hostname }}}} does step {number}"}} for number in (1, 2, 3)],
]


def run_play(folder: Path, strategy: str, forks: int) -> subprocess.CompletedProcess[str]:
    (folder / "action_plugins").mkdir()
    (folder / "action_plugins/killed_on_ex1.py").write_text(KILLED_ON_EX1)
    write(folder, "site.yml", [{"hosts": "all", "strategy": strategy, "gather_facts": False, "tasks": TASKS}])
    callback = {"ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record"}
    return subprocess.run(
        [TOOLS / "ansible-playbook", "-i", "ex1,ex2,", "-c", "local", "--forks", str(forks), "site.yml"],
        cwd=folder,
        env=os.environ | callback | {"MAILOPS_EXCHANGE_RECORD_DIR": str(folder)},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=LIMIT,
        check=False,
    )


@pytest.mark.parametrize(("strategy", "forks"), [("free", 2), ("free", 1), ("linear", 2), ("linear", 1)])
def test_the_run_ends_and_names_the_server(tmp_path: Path, strategy: str, forks: int) -> None:
    done = run_play(tmp_path, strategy, forks)
    assert done.returncode == 1
    assert "process for ex1 has died" in done.stdout.partition("CHANGE RECORD")[2]
    assert ("ex2 does step 3" in done.stdout) == (strategy == "free")


def test_a_rerun_finishes_the_update(tmp_path: Path) -> None:
    def kill_workers(kind: str, _facts: object) -> None:
        if kind == "installer_started":
            for worker in Path(f"/proc/{first.pid}/task/{first.pid}/children").read_text().split():
                os.kill(int(worker), signal.SIGKILL)

    with Lab(complete({**SINGLE, "speed": 0, "weather": "calm"})) as lab:
        arguments, environment = prepare(lab, tmp_path)
        command = [str(TOOLS / "ansible-playbook"), "mailops.exchange.apply", *arguments]
        lab.world.observers.append(kill_workers)
        with subprocess.Popen(
            command, cwd=tmp_path, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True
        ) as first:
            last_lines = first.communicate(timeout=LIMIT)[0].partition("CHANGE RECORD")[2]
        assert first.returncode == 1
        assert "process for ex2 has died" in last_lines
        assert "OUT OF SERVICE: ex2" in last_lines
        assert "ansible-playbook mailops.exchange.apply" in last_lines

        lab.world.observers.remove(kill_workers)
        subprocess.run(command, cwd=tmp_path, env=environment, stdin=subprocess.DEVNULL, timeout=LIMIT, check=True)
        assert lab.world.referee.report()["violations"] == []
    (record,) = tmp_path.rglob("record.json")
    assert json.loads(record.read_text(encoding="utf-8"))["outcome"] == "done"
