# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's delegated task has the settings of the server that it contacts, by Ansible's own variables."""

from __future__ import annotations

import pytest
import yaml

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.task import Task
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.plugins.action import directory_preparation
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX
from ansible_collections.mailops.exchange.tests.unit.action.runner import make

ACCOUNT = {"setup_user": r"CONTOSO\play", "setup_password": "of-the-play"}
DIRECTORY = {"directory": {"uri": "ldap://dc1"}, "directory_controllers": ["dc2"]}
REFUSED = {"failed": True}


def prefixed(settings):
    return {PREFIX + name: value for name, value in settings.items()}


def options(folder, of_play, of_server, of_task=None, delegate="n1"):
    """Return the options with which a task of the host admin begins its work on another, or else its failure."""
    file = folder / "hosts.yml"
    file.write_text(yaml.safe_dump({"all": {"hosts": {"admin": prefixed(of_play), delegate: prefixed(of_server)}}}))
    loader = DataLoader()
    inventory = InventoryManager(loader=loader, sources=[str(file)])
    manager = VariableManager(loader=loader, inventory=inventory)
    HostVars(inventory, manager, loader)
    task = Task()
    task.vars = prefixed(of_task or {})
    variables = manager.get_vars(host=inventory.get_host("admin"), task=task)
    delegated = manager.get_vars(host=inventory.get_host(delegate), task=task)
    variables["ansible_delegated_vars"] = {delegate: {**delegated, "inventory_hostname": "admin"}}
    action = make(directory_preparation.ActionModule, {"update": "exchange2019-cu15"})
    action._task.delegate_to = delegate
    action._templar = Templar(loader=loader, variables=variables)
    reached = []
    action._attempt = lambda given: reached.append(given) or {}
    result = action.run(task_vars=variables)
    return reached[0] if reached else result


CASES = {
    "the server wins": ({"catalogue": "a.yml"}, {"catalogue": "b.yml"}, {"catalogue": ["b.yml"]}),
    "its template": ({}, {"catalogue": "{{ inventory_hostname }}.yml"}, {"catalogue": ["n1.yml"]}),
    "only the play's host has it": (ACCOUNT, {}, {"account": r"CONTOSO\play", "password": "of-the-play"}),
    "another user": (ACCOUNT, {"setup_user": r"CONTOSO\own"}, {"account": r"CONTOSO\own", "password": None}),
    "another password": (ACCOUNT, {"setup_password": "its-own"}, {"account": None, "password": "its-own"}),
    "the same user": (ACCOUNT, {"setup_user": r"CONTOSO\play"}, {"password": "of-the-play"}),
    "the play's directory": (DIRECTORY, {}, {"controllers": ["dc2"]}),
    "another directory": (DIRECTORY, {"directory": {"uri": "ldap://dc9"}}, {"controllers": []}),
    "the server forces check mode": ({"rehearsal": False}, {"rehearsal": True}, REFUSED),
    "the play's host forces check mode": ({"rehearsal": True}, {"rehearsal": False}, REFUSED),
}


@pytest.mark.parametrize(("of_play", "of_server", "expected"), CASES.values(), ids=CASES)
def test_the_server_wins_and_the_host_of_the_play_fills_in(tmp_path, of_play, of_server, expected):
    found = options(tmp_path, of_play, of_server)
    assert {key: found.get(key, found) for key in expected} == expected


def test_the_variables_of_the_task_win_over_both(tmp_path):
    settings = [{"catalogue": name} for name in ("play.yml", "server.yml", "task.yml")]
    assert options(tmp_path, *settings)["catalogue"] == ["task.yml"]


def test_the_control_node_is_no_server(tmp_path):
    found = options(tmp_path, {"catalogue": "a.yml"}, {"catalogue": "b.yml"}, delegate="localhost")
    assert found["catalogue"] == ["a.yml"]
