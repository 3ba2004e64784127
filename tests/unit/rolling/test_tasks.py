# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Single task files of the role. The test returns the modules' results, and records their options."""

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.run.run_state import HostState, RunState
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import two_groups
from ansible_collections.mailops.exchange.tests.support.playbooks.in_process import InProcess
from ansible_collections.mailops.exchange.tests.support.playbooks.stand_ins import run_plays

pytestmark = pytest.mark.ci

NAMES = ("n1", "n2")
ROSSI = {"failed": True, "details": {"taken_over": True}, "msg": "Another run has taken over the server."}


class Doer:
    """Stand-in for the modules, which records module, host and options of each call."""

    def __init__(self, answer: Callable[[str, str], dict[str, Any]]) -> None:
        self.asked: list[tuple[str, str, dict[str, Any]]] = []
        self._answer = answer

    def do(
        self, action: str, seen: Mapping[str, Any], delegated: str | None, arguments: dict[str, Any], check: bool
    ) -> dict[str, Any]:
        """Return the result of the test; see ``conductor.Doer``."""
        word, host = action.rpartition(".")[2], delegated or seen["inventory_hostname"]
        self.asked.append((word, host, arguments))
        return {"changed": False, **self._answer(word, host)}


def take(
    file: str, doer: Doer, hosts: Sequence[str] = NAMES, limit: Sequence[str] | None = None, **variables: Any
) -> InProcess:
    """Run one task file in a run that has claimed all hosts. ``variables`` override those of the role."""
    inventory = {"all": {"children": {"exchange_servers": {"hosts": {name: {} for name in hosts}}}}}
    state = {"exchange_roll_run": RunState(locked=hosts).plain(), "exchange_roll_state": HostState("planned").plain()}
    facts = {name: {**state, "exchange_roll_facts": {}, "exchange_roll_wave_rounds": 0} for name in hosts}
    known = {"exchange_roll_check_mode": False, "exchange_roll_hooks": {}}
    task = {"name": file, "ansible.builtin.import_role": {"name": "mailops.exchange.exchange_roll", "tasks_from": file}}
    play = {"hosts": "exchange_servers", "tasks": [task]}
    return run_plays([play], inventory, doer, extra=known | variables, limit=limit, facts=facts)


@pytest.mark.parametrize(("place", "silent"), [("before_run", NAMES), ("before_turn", ("n1",))])
def test_the_locks_of_all_servers_may_stay_silent_during_a_run_wide_hook(
    tmp_path: Path, place: str, silent: tuple[str, ...]
) -> None:
    hook = tmp_path / "snapshots.yml"
    hook.write_text("- {name: Take snapshots, mailops.exchange.host_info: {}}\n", encoding="utf-8")
    doer = Doer(lambda *unused: {"other": None})
    take("hook", doer, limit=["n1"], exchange_roll_hook=place, exchange_roll_hooks={place: str(hook)})
    asked = [(host, options.get("silent")) for unused, host, options in doer.asked]
    assert asked == [*((host, True) for host in silent), ("n1", None), *((host, False) for host in silent)]


def test_the_lock_of_a_host_waiting_for_its_wave_may_stay_silent() -> None:
    doer = Doer(lambda *unused: {"other": None})
    progress = {"first_of_wave": "n1", "wave_pending": False, "wave_begun": True, "without_mail_baseline": []}
    first = {"exchange_roll_progress": progress}
    hooks = {"after_wave": "unused.yml"}
    take("before_server", doer, exchange_roll_turn={"wave": 0, "steps": []}, exchange_roll_hooks=hooks, **first)
    assert [options["silent"] for unused, host, options in doer.asked if host == "n2"] == [True, False]


def test_paging_fails_for_a_server_that_another_run_took_over() -> None:
    called = {"exchange_roll_called": [{"computer": "N1", "task": "install"}], "exchange_roll_already_called": True}
    assert take("notify_operator", Doer(lambda *unused: ROSSI), **called).failed == {*NAMES}


def test_a_group_that_was_taken_over_is_left_to_the_other_run() -> None:
    plan = two_groups().plan()
    doer = Doer(lambda word, host: ROSSI if (word, host) == ("server_lock", "ex1") else {"other": None})
    take("cleanup", doer, sorted(plan["turns"]), exchange_roll_current=plan, exchange_roll_shell={})
    released = {options["dag"] for word, unused, options in doer.asked if word == "dag_hold"}
    assert released == {"DAG2"}
