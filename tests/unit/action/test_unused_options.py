# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An option that another one switches off gets a warning, and no refusal."""

from importlib import import_module

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.specification import specification
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.unused_options import UNUSED
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.upgrade_command import UNUSED_UPGRADE_COMMAND
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make
from ansible_collections.mailops.exchange.tests.unit.action.site import Site
from ansible_collections.mailops.exchange.tests.unit.action.specifications import PLUGINS

EVS = {"group": "EVS1", "update": "exchange2003-sp2"}
SERVING = {**EVS, "state": "serving"}


def warnings(module, arguments, module_defaults=()):
    action = make(import_module(f"{PLUGINS}.action.{module}").ActionModule, arguments)
    action._task.module_defaults = module_defaults
    action._attempt = lambda options: {}
    result = action.run(task_vars={"inventory_hostname": "n1"})
    assert not result["failed"], result
    return [text.removeprefix(f"mailops.exchange.{module} ignores ") for text in result.get("warnings", ())]


@pytest.mark.parametrize(
    ("module", "arguments", "expected"),
    [
        ("virtual_server", {**SERVING, "owner": "N1"}, ["owner with state=serving."]),
        ("virtual_server", {**SERVING, "command": "up", "method": "operator"}, ["command with state=serving."]),
        ("virtual_server", {**EVS, "command": "up", "method": "operator"}, ["command with method=operator."]),
        ("virtual_server", {**SERVING, "owner": "", "fallback_node": "N1"}, []),
        ("virtual_server", {**EVS, "command": "up"}, []),
        ("web_test", {"timeout": 5}, ["timeout without before."]),
        ("web_test", {"timeout": 5, "before": {"owa": ""}}, []),
        ("server_check", {"own_installer": True, "before": {}}, ["own_installer with before."]),
    ],
)
def test_the_warning_names_both_options(module, arguments, expected):
    assert warnings(module, arguments) == expected


def test_module_defaults_are_for_many_tasks():
    defaults = [{"mailops.exchange.virtual_server": {"command": "up"}}]
    assert warnings("virtual_server", {**SERVING, "command": "up"}, defaults) == []


def test_the_rules_name_options_and_values_that_exist():
    for module, rules in UNUSED.items():
        spec = specification(module)
        for rule in rules:
            assert {*rule.options.split(), rule.other} <= spec.keys(), module
            possible = spec[rule.other].get("choices") or [spec[rule.other].get("default"), True, False]
            assert all(value in possible for value in rule.values), (module, rule)


@pytest.mark.parametrize(
    ("settings", "warns"),
    [({}, False), ({"upgrade_command": "up"}, True), ({"upgrade_command": "up", "upgrade_method": "command"}, False)],
)
def test_the_plan_warns_of_an_upgrade_command_that_does_not_run(tmp_path, settings, warns):
    site = Site(tmp_path, two_nodes())
    site.settings |= settings
    assert (UNUSED_UPGRADE_COMMAND in site.plan()["plan"]["notices"]) is warns
