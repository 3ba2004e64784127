# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills, faults and a site's tasks, by ansible-playbook itself.

The faults are those of the sweep in tests/lab/faults/test_faults.py, which imitates Ansible.
"""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import ALONE, FAILED, OCTOBER
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.fault_cases import NAMED_ROWS, for_a_person, read_row
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import AROUND
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import hooks as say_hooks
from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import DAG_IN_BLOCK, LONG_FORM
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import (
    Serving,
    rehearse,
    serving,
    write,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.site_tasks import (
    DAG,
    FAILS,
    hidden,
    imports,
    patching_role,
    site_tool,
)


def referee_of(lab: Serving) -> dict[str, Any]:
    """Return the report of a lab that has ended."""
    return json.loads((lab.out / "referee.json").read_text(encoding="utf-8"))


def wait_for_boot(lab: Serving, host: str) -> None:
    """Wait as an operator does after a crash. With an earlier boot time, the module waits, and restarts nothing."""
    task = {"mailops.exchange.host_restart": {"reason": "crash", "boot_time": "20000101000000"}}
    playbook = write(lab.out, "wait.yml", [{"hosts": host, "gather_facts": False, "tasks": [task]}])
    run = lab.play(str(playbook), record="waited")
    assert run.status == 0, run.output[-4000:]


@pytest.mark.explore(release=["edge: run kill 11", "2000 front ends: fe2 crash 142"])
@pytest.mark.parametrize("row", NAMED_ROWS)
def test_the_next_run_completes_it(tmp_path: Path, row: str) -> None:
    name, fault = read_row(row)
    do = fault["do"]
    estate = {"speed": 0, **ESTATES[name]}
    arguments = ["-e", json.dumps(extra(name))]

    if do == "kill":
        # A rehearsal reruns a playbook that was killed.
        run = rehearse(tmp_path, estate, faults=[fault], arguments=arguments)
        referee = run.referee
    else:
        with serving(tmp_path, estate, [fault]) as lab:
            run = lab.play("apply", *arguments)
            if run.status and do == "crash":
                wait_for_boot(lab, fault["host"])
            run = lab.play("apply", *arguments) if run.status else run
        referee = referee_of(lab)

    assert referee["violations"] == []
    assert (run.status, run.record["outcome"]) == (0, "done") or (do == "crash" and for_a_person(run)), run.output[
        -4000:
    ]


@pytest.mark.explore(release=["end_host", "missing role"])
@pytest.mark.parametrize(
    ("task", "cause"),
    [({"meta": "end_host"}, "has ended the play"), ({"include_role": {"name": "absent"}}, "absent")],
    ids=["end_host", "missing role"],
)
def test_a_hook_cannot_skip_the_end(tmp_path: Path, task: dict[str, Any], cause: str) -> None:
    hooks = say_hooks(tmp_path, *AROUND)
    hooks["mailops_exchange_hooks"]["after_installation"] = hidden(tmp_path, task)
    with serving(tmp_path, {"speed": 0, **ALONE}) as lab:
        run = lab.play("apply", "-e", json.dumps(hooks))
    assert run.status == FAILED, run.output[-4000:]
    assert run.record["out_of_service"] == {}, run.output[-4000:]
    assert run.output.count('"outcome stopped') == 1
    assert cause in run.record["problems"][0]["what"]
    assert (referee_of(lab)["final"]["post"]["components"], referee_of(lab)["violations"]) == ({}, [])


def test_a_playbook_of_your_own_ends_after_a_failed_installer(tmp_path: Path) -> None:
    playbook = write(tmp_path, "own.yml", yaml.safe_load(LONG_FORM))
    with serving(tmp_path, {"speed": 0, **DAG}, [FAILS]) as lab:
        arguments = ["-e", json.dumps(say_hooks(tmp_path, "always"))]
        run = lab.play(str(playbook), *arguments)
    assert (run.status, run.record["out_of_service"], referee_of(lab)["violations"]) == (FAILED, {}, [])
    assert run.output.count('"outcome stopped') == 1, run.output[-4000:]


def test_after_the_rescue_of_the_manual_no_further_batch_begins(tmp_path: Path) -> None:
    playbook = write(tmp_path, "own.yml", yaml.safe_load(DAG_IN_BLOCK))
    with serving(tmp_path, {"speed": 0, **DAG}, [FAILS]) as lab:
        run = lab.play(str(playbook))
    assert (run.status, run.record["out_of_service"], referee_of(lab)["violations"]) == (FAILED, {}, [])
    assert run.output.count(" is muted.") == 1, run.output[-4000:]
    assert run.output.count(" is unmuted.") == 1, run.output[-4000:]
    # The failed server has read the other one.
    assert "lost contact" not in json.dumps(run.record)


def test_a_second_apply_runs_a_handler_in_maintenance_mode(tmp_path: Path) -> None:
    with serving(tmp_path, {"speed": 0, **ALONE}) as lab:
        assert (lab.out / CATALOGUE).exists()
        tool = site_tool(lab.out, patching_role(tmp_path, fails=False))
        both = imports(tmp_path, ("apply", {"mailops_exchange_update": OCTOBER}), ("apply", tool))
        run = lab.play(str(both))
    assert run.status == 0, run.output[-4000:]
    assert run.record["outcome"] == "done", run.output[-4000:]
    assert referee_of(lab)["violations"] == [], run.output[-4000:]
    assert run.output.count('"rebooting"') == 1
    assert run.output.index('"rebooting"') < run.output.rindex("Take post out of maintenance mode")
