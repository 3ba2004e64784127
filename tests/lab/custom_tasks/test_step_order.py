# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each server's steps and custom tasks run in their own order, whatever other servers of the batch have to do.

Ansible merges the looped includes of a batch, in the order of the first host that names each of them.
"""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import rehearse, two_nodes, write
from ansible_collections.mailops.exchange.tests.support.playbooks.stand_ins import run_plays
from ansible_collections.mailops.exchange.tests.support.playbooks.step_order import out_of_order

MEMBER = {"role": "front_end", "load_balanced": "web", "hotfixes": ["KB831464"]}


def front_ends(first: dict[str, Any], second: dict[str, Any]) -> dict[str, Any]:
    """Return a load-balanced pool of two front-ends."""
    return {"update": "exchange2003-sp2", "speed": 0, "hosts": {"fe1": MEMBER | first, "fe2": MEMBER | second}}


def test_antivirus_of_the_second_front_end_is_stopped_before_its_installer(tmp_path: Path) -> None:
    run = rehearse(tmp_path, front_ends({}, {"services": {"TrendServer": "running"}}))
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert run.referee["violations"] == [], run.output[-3000:]
    assert run.referee["installations"] == {"fe1": 1, "fe2": 1}
    assert [step[:2] for step in run.steps if step[1] == "stop_services"] == [("fe2", "stop_services")]


def custom_tasks(folder: Path, name: str) -> str:
    """Write a task file that prints its name, and return its path."""
    return str(write(folder, f"{name}.yml", [{"name": name, "ansible.builtin.debug": {"msg": f"custom {name}"}}]))


@pytest.mark.parametrize(
    ("tasks_from", "setting", "key"), [("hook", "hooks", "before_turn"), ("custom_step", "step_tasks", "restart_host")]
)
def test_custom_task_files_run_in_the_order_of_each_server(
    tmp_path: Path, tasks_from: str, setting: str, key: str
) -> None:
    one, two = custom_tasks(tmp_path, "one"), custom_tasks(tmp_path, "two")
    lists = {"fe1": [two], "fe2": [one, two]}
    hosts = {name: {f"mailops_exchange_{setting}": {key: files}} for name, files in lists.items()}
    task = {
        "ansible.builtin.import_role": {"name": "mailops.exchange.exchange_roll", "tasks_from": tasks_from},
        "vars": {"exchange_roll_hook": key, "exchange_roll_steps": [{"step": key}]},
    }
    run = run_plays([{"hosts": "web", "tasks": [task]}], {"all": {"children": {"web": {"hosts": hosts}}}})
    assert [line for line in run.said if line.startswith("fe2")] == ["fe2: custom one", "fe2: custom two"]


def test_preparations_keep_their_order_if_one_server_has_custom_tasks(tmp_path: Path) -> None:
    include = {"name": "mailops.exchange.exchange_roll", "tasks_from": "steps/stage_package"}
    tasks = [{"ansible.builtin.include_role": include}]
    own = {"mailops_exchange_step_tasks": {"stage_package": str(write(tmp_path, "copy.yml", tasks))}}
    stop = str(write(tmp_path, "stop.yml", [{"ansible.builtin.fail": {"msg": "Enough."}}]))
    estate = two_nodes(weather="calm", hosts={"n2": {"settings": own}})

    with bench(complete(estate), tmp_path) as lab:
        # Nothing after the preparations is needed.
        run = lab.run(extra={"mailops_exchange_hooks": {"before_turn": stop}})
    assert [step[1] for step in run.steps if step[0] == "n2"][:2] == ["stage_package", "note_owners"]


@pytest.mark.ci
def test_a_step_that_ran_too_early_is_found() -> None:
    def step(host: str, index: int, word: str, minute: int) -> dict[str, Any]:
        times = {"started": f"2026-11-22T01:0{minute}:00Z", "ended": f"2026-11-22T01:0{minute + 1}:00Z"}
        return {"host": host, "index": index, "step": word, "object": host, **times}

    steps = [step("fe1", 1, "install_update", 5), step("fe2", 2, "stop_services", 3)]
    assert out_of_order({"steps": [*steps, step("fe2", 3, "install_update", 4)]}) == []
    assert out_of_order({"steps": [*steps, step("fe2", 3, "install_update", 2) | {"of": 9}]}) == [], "another plan"
    unanswered = step("fe2", 3, "install_update", 2) | {"status": "unreachable"}
    assert out_of_order({"steps": [*steps, unanswered]}) == [], "dated by the real clock"
    assert out_of_order({"steps": [*steps, step("fe2", 3, "install_update", 2)]}) == [
        "fe2: step 3 (install_update fe2) ran before step 2 (stop_services fe2)"
    ]
