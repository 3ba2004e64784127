# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's delegated task has the settings of the server that it contacts, by Ansible's own variables."""

import pytest
import yaml

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.task import Task
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.plugins.action import directory_preparation
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import delegation
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make

ACCOUNT = {"setup_user": r"CONTOSO\play", "setup_password": "of-the-play"}
DIRECTORY = {"directory": {"uri": "ldap://dc1"}, "directory_controllers": ["dc2"]}
REFUSED = {"failed": True}


def prefixed(settings):
    return {PREFIX + name: value for name, value in settings.items()}


def options(folder, of_play, of_server, of_task=None, delegate="n1", *, host="admin", earlier_tasks=None):
    """Return the options with which a task of one host begins its work on another, or else its failure."""
    file = folder / "hosts.yml"
    file.write_text(yaml.safe_dump({"all": {"hosts": {"admin": prefixed(of_play), delegate: prefixed(of_server)}}}))
    loader = DataLoader()
    inventory = InventoryManager(loader=loader, sources=[str(file)])
    manager = VariableManager(loader=loader, inventory=inventory)
    HostVars(inventory, manager, loader)
    if earlier_tasks:
        earlier_tasks(manager)

    task = Task()
    task.vars = prefixed(of_task or {})
    variables = manager.get_vars(host=inventory.get_host(host), task=task)
    delegated = manager.get_vars(host=inventory.get_host(delegate), task=task)
    variables["ansible_delegated_vars"] = {delegate: {**delegated, "inventory_hostname": host}}
    action = make(directory_preparation.ActionModule, {"update": "exchange2019-cu15"})
    action._task.delegate_to = delegate
    action._templar = Templar(loader=loader, variables=variables)
    action._loader = loader
    reached = []
    action._attempt = lambda given: reached.append(given) or {}
    result = action.run(task_vars=variables)
    return {**reached[0], "warnings": result.get("warnings", [])} if reached else result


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


def write_variables(file, settings):
    file.parent.mkdir(exist_ok=True)
    file.write_text(yaml.safe_dump(prefixed(settings)))


def set_fact(host, settings):
    return lambda manager: manager.set_nonpersistent_facts(host, prefixed(settings))


def include_vars(host, settings):
    return lambda manager: [manager.set_host_variable(host, *item) for item in prefixed(settings).items()]


OF_ALL = {"catalogue": "all.yml", "setup_user": r"CONTOSO\all", "setup_password": "of-all", **DIRECTORY}
FETCHED = {"setup_password": "fetched"}
OWN_USER = {"setup_user": r"CONTOSO\own"}
# The inventory of the play's host, what its tasks have set, the inventory of the server, and the options.
BESIDE_ALL = {
    "another server's inventory": (
        {"catalogue": "a.yml", **ACCOUNT},
        {},
        {},
        {"catalogue": ["all.yml"], "password": "of-all"},
    ),
    "the server repeats the default": (
        {},
        {"catalogue": "a.yml"},
        {"catalogue": "all.yml"},
        {"catalogue": ["all.yml"]},
    ),
    "a whole account": ({}, ACCOUNT, {}, {"account": r"CONTOSO\play", "password": "of-the-play"}),
    "the password of the common user": ({}, FETCHED, {}, {"account": r"CONTOSO\all", "password": "fetched"}),
    "the password of another server": (ACCOUNT, FETCHED, {}, {"account": r"CONTOSO\all", "password": "of-all"}),
    "the server has a user": ({}, ACCOUNT, OWN_USER, {"account": r"CONTOSO\own", "password": "of-all"}),
    "the server has a password": (
        {},
        ACCOUNT,
        {"setup_password": "its-own"},
        {"account": r"CONTOSO\all", "password": "its-own"},
    ),
    "the server has a directory": (
        {},
        {"directory_controllers": ["dc3"]},
        {"directory": {"uri": "ldap://dc9"}},
        {"controllers": ["dc2"]},
    ),
    "the play forces check mode": ({}, {"rehearsal": True}, {}, REFUSED),
}


@pytest.mark.parametrize(("of_play", "facts", "of_server", "expected"), BESIDE_ALL.values(), ids=BESIDE_ALL)
def test_only_what_tasks_have_set_replaces_the_group_all(tmp_path, of_play, facts, of_server, expected):
    write_variables(tmp_path / "group_vars/all.yml", OF_ALL)
    found = options(tmp_path, of_play, of_server, earlier_tasks=set_fact("admin", facts))
    assert {key: found.get(key, found) for key in expected} == expected


@pytest.mark.parametrize("host", ["admin", "localhost"])
@pytest.mark.parametrize("module", [set_fact, include_vars])
@pytest.mark.parametrize(
    ("file", "winner"),
    [("group_vars/all.yml", "play.yml"), ("group_vars/ungrouped.yml", "site.yml"), ("host_vars/n1.yml", "site.yml")],
)
def test_the_play_wins_over_the_group_all_alone(tmp_path, host, module, file, winner):
    write_variables(tmp_path / file, {"catalogue": "site.yml"})
    found = options(tmp_path, {}, {}, host=host, earlier_tasks=module(host, {"catalogue": "play.yml"}))
    assert found["catalogue"] == [winner]
    assert found["warnings"] == []


def test_the_server_keeps_what_its_own_tasks_have_set(tmp_path):
    def on_both(manager):
        for host in ("admin", "n1"):
            set_fact(host, {"catalogue": f"{host}.yml"})(manager)

    assert options(tmp_path, {}, {}, earlier_tasks=on_both)["catalogue"] == ["n1.yml"]


def test_a_play_cannot_lift_the_check_mode_that_the_group_all_forces(tmp_path):
    write_variables(tmp_path / "group_vars/all.yml", {"rehearsal": True})
    assert "needs --check" in options(tmp_path, {}, {}, earlier_tasks=set_fact("admin", {"rehearsal": False}))["msg"]


def test_a_value_of_unknown_origin_gets_a_warning_without_the_value(tmp_path, monkeypatch):
    monkeypatch.setattr(delegation, "names_set_by_tasks", lambda hostvars, host: None)
    write_variables(tmp_path / "group_vars/all.yml", OF_ALL)
    assert options(tmp_path, {}, {})["warnings"] == []
    found = options(tmp_path, {}, {}, earlier_tasks=set_fact("admin", FETCHED))
    (warning,) = found["warnings"]
    assert found["password"] == "of-all"
    assert "takes mailops_exchange_setup_password from n1" in warning
    assert "fetched" not in warning
