# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The call of win_updates, and the lab's stand-in for it, agree with the real module of ansible.windows."""

from __future__ import annotations

import ast
import re
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.plugins.loader import action_loader
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import windows_update
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.tests.lab.driven.templates import OMIT, evaluate

ROLE = Path(__file__).resolve().parents[3] / "roles" / "update_tasks"
VARIABLES = yaml.safe_load((ROLE / "vars" / "main.yml").read_text())
ENTRY = load()["windows-updates"]


def documented(name: str) -> Any:
    action = Path(action_loader.find_plugin(windows_update.MODULE))
    tree = ast.parse((action.parents[1] / "modules" / action.name).read_text())
    texts = {ast.unparse(node.targets[0]): node.value for node in tree.body if isinstance(node, ast.Assign)}
    return yaml.safe_load(ast.literal_eval(texts[name]))


class Names:
    """The variables of the role, and some more."""

    def __init__(self, **given: Any) -> None:
        self._given = {"omit": OMIT, **given}

    def find(self, name: str) -> Any:
        return self._given[name] if name in self._given else evaluate(VARIABLES[name], self)


def arguments(state: str, **settings: Any) -> dict[str, Any]:
    (task,) = yaml.safe_load(Path(ENTRY["client"]).read_text())
    return dict(evaluate(task[windows_update.MODULE], Names(update_tasks_windows_state=state, **settings)))


@pytest.mark.parametrize("file", ["check", "prepare", "tasks"])
@pytest.mark.parametrize("accept", [[], ["KB5066782"]])
def test_each_call_has_valid_arguments(file: str, accept: list[str]) -> None:
    state = yaml.safe_load(Path(ENTRY[file]).read_text())[0]["vars"]["update_tasks_windows_state"]
    given = arguments(state, mailops_exchange_windows_accept=accept, mailops_exchange_windows_reject="Preview")
    keys = ("type", "elements", "choices", "required")
    spec = {
        name: {k: each[k] for k in keys if k in each} for name, each in documented("DOCUMENTATION")["options"].items()
    }
    assert ArgumentSpecValidator(spec).validate(given).error_messages == []
    assert (given["reject_list"], given["reboot"], given.get("accept_list", [])) == (
        ["Exchange Server", "Preview"],
        False,
        accept,
    )
    assert given["category_names"] == documented("DOCUMENTATION")["options"]["category_names"]["default"]


def test_the_tasks_read_only_documented_results() -> None:
    returned = documented("RETURN")
    text = "".join(path.read_text() for path in ROLE.glob("*/*.yml") if path.parent.name != "meta")
    assert set(re.findall(r"update_tasks_windows\.(\w+)", text)) - {"failed", "unreachable", "msg"} <= set(returned)
    read = re.findall(r"update_tasks_windows_(?:found|failed) \| (?:selectattr\(|map\(attribute=)'(\w+)", text)
    assert {"installed", "failure_msg"} <= set(read) <= set(returned["updates"]["contains"])


def test_the_lab_returns_what_the_module_documents() -> None:
    returned = documented("RETURN")
    fields = returned["updates"]["contains"]
    always = {name for name, each in fields.items() if each["returned"] == "always"}
    world = make_world(complete({"speed": 0, "hosts": {"ex1": {"product": "2019"}}}))
    world.faults.load([{"host": "ex1", "on": "install", "do": "exit", "code": 1603, "times": 1}])
    client = world.hosts["ex1"].more.update_client
    assert client is not None
    try:
        with world.clock.lock:
            results = [client.call(arguments(state)) for state in ("searched", "downloaded", *["installed"] * 3)]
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
    assert windows_update.obstacle(ENTRY, beside) is None
    assert "psrp, winrm or ssh" in str(windows_update.obstacle(ENTRY, own))
    monkeypatch.setattr(windows_update, "MODULE", "ansible.absent.win_updates")
    assert "ansible-galaxy collection install ansible.windows" in str(windows_update.obstacle(ENTRY, beside))
    assert windows_update.obstacle(load()["pending-restart"], own) is None
