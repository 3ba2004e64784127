# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The call of win_updates, and the lab's stand-in for it, agree with the real module of ansible.windows."""

import ast
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.plugins.loader import action_loader
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import windows_update
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.task_updates import read_articles
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_calls import Calls
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_offers import Selection
from ansible_collections.mailops.exchange.tests.support.playbooks.templates import evaluate

ENTRY = load()["windows-updates"]


def documented(name: str) -> Any:
    action = Path(action_loader.find_plugin(windows_update.MODULE))
    tree = ast.parse((action.parents[1] / "modules" / action.name).read_text())
    texts = {ast.unparse(node.targets[0]): node.value for node in tree.body if isinstance(node, ast.Assign)}
    return yaml.safe_load(ast.literal_eval(texts[name]))


def arguments(state: str, *numbers: str) -> dict[str, Any]:
    """Return the arguments of a call that selects the updates of the lab's month with these numbers."""
    calls = Calls(state)
    calls.select(read_articles([each for each in table("windows_updates")["month"] if each["kb"] in numbers]))
    given = {"update_tasks_windows_arguments": calls.arguments(Selection([]))}
    (task,) = yaml.safe_load(Path(ENTRY["client"]).read_text())
    return dict(evaluate(task[windows_update.MODULE], SimpleNamespace(find=given.__getitem__)))


@pytest.mark.parametrize("state", ["searched", "downloaded", "installed"])
def test_each_call_has_valid_arguments(state: str) -> None:
    given, options = arguments(state, "KB9900101"), documented("DOCUMENTATION")["options"]
    keys = ("type", "elements", "choices", "required")
    spec = {name: {key: each[key] for key in keys if key in each} for name, each in options.items()}
    assert ArgumentSpecValidator(spec).validate(given).error_messages == []
    assert given["state"] == state
    assert given["reboot"] is False


def test_the_lab_returns_what_the_module_documents() -> None:
    returned = documented("RETURN")
    fields = returned["updates"]["contains"]
    always = {name for name, each in fields.items() if each["returned"] == "always"}
    world = make_world(complete({"speed": 0, "hosts": {"ex1": {"product": "2019"}}}))
    world.faults.load([{"host": "ex1", "on": "install", "do": "exit", "code": 1603, "times": 1}])
    client = world.hosts["ex1"].more.update_client
    assert client is not None

    states = ("searched", "downloaded", *["installed"] * 3)
    try:
        with world.clock.lock:
            results = [client.call(arguments(state, "KB890830", "KB9900101", "KB9900102")) for state in states]
    finally:
        with world.clock.lock:
            world.close()

    counts = [(each["installed_update_count"], each["failed_update_count"], "failed" in each) for each in results]
    assert counts == [(0, 0, False), (0, 0, False), (0, 3, True), (3, 0, False), (0, 0, True)]
    for result in results:
        assert set(result) - {"changed", "failed", "msg"} == set(returned)
        assert all(type(result[name]).__name__ == each["type"] for name, each in returned.items())
        assert all(always <= set(row) <= set(fields) for row in result["updates"].values())
        assert all(set(row) == {*always, "filtered_reasons"} for row in result["filtered_updates"].values())
        assert all(
            type(row[name]).__name__ == fields[name]["type"] for row in result["updates"].values() for name in always
        )


def test_a_missing_collection_and_a_wrong_connection_are_named(monkeypatch: pytest.MonkeyPatch) -> None:
    own, beside = SimpleNamespace(transport="mailops.exchange.winrm", beside=None), SimpleNamespace(beside="psrp")
    assert windows_update.find_obstacle(ENTRY, beside) is None
    assert "psrp, winrm or ssh" in str(windows_update.find_obstacle(ENTRY, own))
    monkeypatch.setattr(windows_update, "MODULE", "ansible.absent.win_updates")
    assert "ansible-galaxy collection install ansible.windows" in str(windows_update.find_obstacle(ENTRY, beside))
    assert windows_update.find_obstacle(load()["pending-restart"], own) is None
