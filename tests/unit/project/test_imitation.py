# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The imitation of Ansible honours a keyword as Ansible does, or refuses it. Only sweeps use it."""

import re
import subprocess
import sys
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks import roles
from ansible_collections.mailops.exchange.tests.support.playbooks.imitated_ansible import Conductor
from ansible_collections.mailops.exchange.tests.support.playbooks.in_process import Crashed
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, write
from ansible_collections.mailops.exchange.tests.support.playbooks.stand_ins import run_plays

INVENTORY = {"all": {"children": {"both": {"hosts": {"n1": {}, "n2": {}}}}}}
FIRST = "inventory_hostname == 'n1'"
SECOND = "inventory_hostname == 'n2'"
INCLUDE = "ansible.builtin.include_tasks"
IMPORT = "ansible.builtin.import_tasks"


def say(text: str, **more: Any) -> dict[str, Any]:
    return {"ansible.builtin.debug": {"msg": text}, **more}


def fail(text: str = "lost", **more: Any) -> dict[str, Any]:
    return {"ansible.builtin.fail": {"msg": text}, **more}


def fact(**facts: Any) -> dict[str, Any]:
    return {"ansible.builtin.set_fact": facts}


def call(**more: Any) -> dict[str, Any]:
    return {"mailops.exchange.host_status": {}, "register": "called", **more}


class Echo:
    """Stands in for the modules, and returns how it was called. The host n2 does not respond."""

    def do(self, action: str, seen: Any, delegated: str | None, arguments: Any, check: bool) -> dict[str, Any]:
        host = delegated or seen["inventory_hostname"]
        return {"changed": False, "seen": f"{host} {check} {arguments}"} | (
            {"unreachable": True} if host == "n2" else {}
        )


ECHO = say("{{ called.seen }}")
FILES = {
    "turn.yml": [fact(go=False), say("inner")],
    "fails.yml": [fail(), say("inner")],
    "go.yml": [say("{{ go }}", vars={"go": "task"})],
    "call.yml": [call(), ECHO],
}
PLAYS: dict[str, list[dict[str, Any]]] = {
    "rescue and always": [
        {
            "block": [fail(when=FIRST), say("good")],
            "rescue": [say("{{ ansible_failed_result.msg }} again"), fail("for good")],
            "always": [say("in the end")],
        }
    ],
    "when of an include": [fact(go=True), {INCLUDE: "turn.yml", "when": "go"}],
    "when of an import": [fact(go=True), {IMPORT: "turn.yml", "when": "go"}],
    "when of a block": [fact(go=True), {"block": [{INCLUDE: "turn.yml"}], "when": "go"}],
    "when in apply": [fact(go=True), {INCLUDE: {"file": "turn.yml", "apply": {"when": "go"}}}],
    "ignore_errors in apply": [{INCLUDE: {"file": "fails.yml", "apply": {"ignore_errors": "{{ " + FIRST + " }}"}}}],
    "ignore_errors of a block": [
        {"block": [fail(when=FIRST), fail(ignore_errors=False, when=SECOND)], "ignore_errors": True}
    ],
    "unreachable": [{"block": [call()], "rescue": [say("rescue")], "always": [say("always")]}],
    "ignore_unreachable of an import": [{IMPORT: "call.yml", "ignore_unreachable": True}],
    "ignore_unreachable as a template": [call(ignore_unreachable="{{ false }}")],
    "check_mode and delegate_to of a block": [{"block": [call(), ECHO], "check_mode": True, "delegate_to": "n1"}],
    "module_defaults": [{"block": [call(), ECHO], "module_defaults": {"mailops.exchange.host_status": {"set": "owa"}}}],
    "run_once of a block": [{"block": [say("once"), fact(go="yes")], "run_once": True}, say("{{ go }}")],
    "run_once as a template": [say("each", run_once="{{ false }}")],
    "run_once that fails": [{"block": [fail(run_once=True)], "always": [say("always")]}],
    "run_once that the first host skips": [say("once", run_once=True, when=SECOND)],
    "end_host": [
        {"block": [{"ansible.builtin.meta": "end_host", "when": FIRST}], "always": [say("always")]},
        say("{{ ansible_play_hosts | join }}", run_once=True),
    ],
    "end_play": [
        {"ansible.builtin.meta": "end_play", "when": SECOND},
        {"ansible.builtin.meta": "end_play", "when": FIRST},
    ],
    "a loop after a failed item": [
        fail(loop=["a", "b"], when="item == 'a'", register="looped", ignore_errors=True),
        say("items: {{ looped.results | length }}"),
    ],
    "a loop that ends early": [
        fact(last="{{ item }}") | {"loop": ["a", "b", "c"], "loop_control": {"break_when": "item == 'b'"}},
        say("last: {{ last }}"),
    ],
    "lazy variables": [
        say("{{ late }}", vars={"late": "{{ later | default('not yet') }}"}),
        fact(later="fact"),
        say("{{ late }}", vars={"late": "{{ later }}", "later": "hidden"}),
    ],
    "a computed name of a fact": [
        {**fact(**{"{{ item }}": "set"}), "loop": ["go"], "no_log": True, "delegate_to": "n2", "delegate_facts": True},
        say("{{ go | default('not set') }}"),
    ],
    "vars of an include": [
        fact(go="fact"),
        {INCLUDE: "go.yml", "vars": {"go": "include"}, "when": "go == 'include'"},
        {IMPORT: "go.yml", "vars": {"go": "import"}},
    ],
    "a test of a missing key": [say("found: {{ [{}] | selectattr('maintenance', 'mapping') | length }}")],
    "a test of a missing variable": [say("text", when="missing is string")],
}


def located(node: Any, folder: Path) -> Any:
    """Return tasks with whole paths of the files that they name."""
    if isinstance(node, dict):
        return {key: located(value, folder) for key, value in node.items()}
    if isinstance(node, list):
        return [located(each, folder) for each in node]
    return str(write(folder, node, FILES[node])) if node in FILES else node


def imitate(play: dict[str, Any]) -> Conductor:
    run = Conductor(INVENTORY, Echo(), Mock())
    run._run_play(play)
    return run


@pytest.mark.parametrize("name", PLAYS)
def test_it_does_what_ansible_does(tmp_path: Path, name: str) -> None:
    play = {"hosts": "both", "tasks": [say("before"), *located(PLAYS[name], tmp_path), say("after")]}
    ansible, imitation = run_plays([play], INVENTORY, Echo()), imitate(play)
    assert ansible.said[:2] == ["n1: before", "n2: before"]
    assert imitation.said == ansible.said
    assert imitation.unreachable == ansible.unreachable


@pytest.mark.parametrize(
    "task",
    [
        {"ansible.builtin.command": "true"},
        {"ansible.builtin.debug": {"var": "x"}},
        {"ansible.builtin.debug": "msg=x"},
        {"ansible.builtin.meta": "end_batch"},
        {"ansible.builtin.wait_for": {"port": 25}},
        {"ansible.builtin.include_role": {"name": "mailops.exchange.exchange_roll", "public": True}},
        {"ansible.builtin.include_role": {"name": "mailops.exchange.exchange_roll", "apply": {}}},
        *({INCLUDE: {"file": "turn.yml", "apply": {keyword: True}}} for keyword in ("become", "no_log", "throttle")),
        *({INCLUDE: "turn.yml", keyword: True} for keyword in ("ignore_errors", "register", "delegate_to")),
        {IMPORT: "turn.yml", "loop": [1]},
        *({"block": [say("x")], keyword: True} for keyword in ("any_errors_fatal", "notify", "loop")),
        *(say("x", **{keyword: True}) for keyword in ("until", "notify", "no_log", "failed_when")),
        say("x", rescue=[]),
        say("x", loop=[1], loop_control={"index_var": "at"}),
    ],
    ids=str,
)
def test_it_refuses_what_it_would_ignore(tmp_path: Path, task: dict[str, Any]) -> None:
    with pytest.raises(roles.Unknown):
        imitate({"hosts": "both", "tasks": [located(task, tmp_path)]})


@pytest.mark.parametrize(
    "more", [{"vars_files": []}, {"handlers": []}, {"any_errors_fatal": True}, {"strategy": "debug"}], ids=str
)
def test_it_refuses_such_plays(monkeypatch: pytest.MonkeyPatch, more: dict[str, Any]) -> None:
    monkeypatch.setattr(roles, "read", lambda path: [{"hosts": "both", "tasks": [], **more}])
    with pytest.raises(roles.Unknown):
        Conductor(INVENTORY, Echo(), Mock()).run("apply")


def test_only_sweeps_and_large_tables_use_it() -> None:
    files = (path for folder in ("lab", "support", "unit") for path in (ROOT / "tests" / folder).rglob("*.py"))
    assert {path.stem for path in files if re.search(r"imitated=True|Conductor\(", path.read_text("utf-8"))} == {
        # Every call, weather and field
        "test_any_stop",
        "test_faults",
        "odd_answers",
        "test_weather",
        "test_missing_fields",
        "faulty",
        # Every line of an inventory, and every end of a Setup
        "test_missing_lines",
        "test_unwatched_setup",
        "test_failed_cumulative_update",
        # Every resource of a virtual server, and every mishap on a larger cluster
        "test_failed_resource",
        "test_larger_nights",
        # Random estates and months, and random orders of two runs
        "test_properties",
        "test_windows_updates_sweep",
        "test_two_runs",
        # All examples, roles and sizes
        "test_examples",
        "test_dress_rehearsal",
        "test_procedures",
        "test_growth",
        "test_run_summary",
        "test_server_files",
        # Tables in which each row is a whole run, or takes hours on the lab's clock
        "test_clustered_agent",
        "test_exit_code",
        "test_loopback",
        "test_pool_exit",
        "test_signing",
        "test_waits",
        # The imitation itself
        "bench",
        "test_imitation",
    }


def test_an_undefined_variable_in_a_role_fails_the_test_and_not_only_the_task() -> None:
    role = {"ansible.builtin.import_role": {"name": "mailops.exchange.exchange_roll", "tasks_from": "backups"}}
    with pytest.raises(Crashed, match=r"backups\.yml:\d+: 'exchange_roll_facts' is undefined"):
        run_plays([{"hosts": "both", "tasks": [{"block": [role], "rescue": [say("hidden")]}]}], INVENTORY, Echo())


def test_a_run_in_this_process_leaves_the_standard_streams_to_programs_that_start_later() -> None:
    run_plays([], INVENTORY)
    subprocess.run([sys.executable, "-c", "import os; [os.fstat(number) for number in range(3)]"], check=True)
