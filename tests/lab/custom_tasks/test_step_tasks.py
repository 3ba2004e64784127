# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site can carry out steps by custom task files (mailops_exchange_step_tasks)."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench

AROUND = """
- name: Say so
  ansible.builtin.debug:
    msg: "{{ exchange_roll_step.step }} of {{ exchange_roll_step.object }}"

- name: Restart the server as the collection does
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: steps/restart_host
"""
FAILS = """
- name: Look at the page of the site
  ansible.builtin.fail:
    msg: The page is not there.
"""


def run(folder: Path, topology: str, tasks: str, *, check: bool = False) -> tuple[Ended, dict[str, Any]]:
    """Run an update in which custom tasks restart the servers. check: check mode has to show the same before."""
    file = folder / "restart.yml"
    file.write_text(tasks, encoding="utf-8")
    own = {"mailops_exchange_step_tasks": {"restart_host": str(file)}}
    with bench(complete({"speed": 0, **ESTATES[topology]}), folder, extra={**extra(topology), **own}) as lab:
        before = lab.run(check=True) if check else None
        ended = lab.run()
        assert before is None or (before.steps, before.said) == (ended.steps, ended.said)
        lab.settle()
        report = lab.world.referee.report()
        assert report["violations"] == []
        return ended, report["final"]


@pytest.mark.explore(release=["2003 front ends"])
@pytest.mark.parametrize("topology", ["edge", "2003 front ends"])
def test_they_take_the_place_of_the_step_and_can_include_the_collections_own(tmp_path: Path, topology: str) -> None:
    ended, _final = run(tmp_path, topology, AROUND, check=topology == "edge")
    assert ended.outcome == "done"
    hosts = list(ESTATES[topology]["hosts"])
    assert [line for line in ended.said if "restart_host" in line] == [f"{h}: restart_host of {h}" for h in hosts]
    assert [step["host"] for step in ended.record["steps"] if step["step"] == "restart_host"] == hosts


def test_when_they_fail_the_server_serves_again_and_the_reason_is_told_once(tmp_path: Path) -> None:
    ended, final = run(tmp_path, "edge", FAILS)
    assert ended.outcome == "stopped"
    assert [problem["what"] for problem in ended.record["problems"]] == ["The page is not there."]
    assert final["edge1"]["services_down"] == []
