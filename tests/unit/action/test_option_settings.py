# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A setting counts in a user's task as it does in the role, and no rewording of a description ends that."""

from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.specification import (
    default_settings,
    site_defaults,
    specification,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make
from ansible_collections.mailops.exchange.tests.unit.action.specifications import NAMES, PLUGINS

EVS = {"group": "EVS1", "update": "exchange2003-sp2"}
TOOL = {"upgrade_method": "command", "upgrade_command": "up.exe"}
DRAIN = {"drain_timeout": 11, "join_timeout": 22}
ADDON = {"addon_commands": {"mailbox_manager": "mm.exe"}}
SHELL = {"servers": ["ex1.contoso.example"], "user": "admin", "password": "hunter22", "transport": "negotiate"}
DIRECTORY = {"uri": "ldap://dc1", "user": "reader@contoso.example", "password": "hunter22", "timeout": 5}
NO_SHELL = {"user": None, "password": "connection-secret", "transport": "kerberos"}


def pairs(module: str) -> list[str]:
    found = [f"{option} <- {setting}" for option, setting in default_settings(module).items()]
    for option, setting, if_option, has_value in site_defaults(module):
        found.append(f"{option} <- {setting} if set" + (f" and {if_option}={has_value}" if if_option else ""))
    return sorted(found)


def options(module: str, arguments: dict[str, Any], site: dict[str, Any], **variables: Any) -> dict[str, Any]:
    """Return the options with which a user's task begins its work, or else its failure."""
    variables |= {PREFIX + name: value for name, value in site.items()}
    action = make(import_module(f"{PLUGINS}.action.{module}").ActionModule, arguments)
    action._templar = Templar(loader=DataLoader(), variables=variables)
    variables["hostvars"] = {"ex1": {}, "ex2": {}}
    reached = []
    action._attempt = lambda given: reached.append(given) or {}
    result = action.run(task_vars={"inventory_hostname": "ex1", "groups": {"all": ["ex1", "ex2"]}, **variables})
    return reached[0] if reached else result


def test_the_pairs_of_option_and_setting_are_the_frozen_ones() -> None:
    frozen = yaml.safe_load(Path(__file__).with_name("option_settings.yml").read_text(encoding="utf-8"))
    assert {module: pairs(module) for module in NAMES if pairs(module)} == frozen


def test_a_setting_of_the_site_fits_its_option_and_is_no_update_or_failure() -> None:
    for module in NAMES:
        spec = specification(module)
        for option, setting, if_option, has_value in site_defaults(module):
            name, _dot, key = setting.partition(".")
            rules = settings()[PREFIX + name].options[key] if key else settings()[PREFIX + name]
            assert spec[option]["type"] == rules.type
            assert {*spec[option].get("choices", ())} == {*rules.choices}
            assert not if_option or has_value in spec[if_option]["choices"]
            assert name != "update"
            assert not name.endswith("_failure")


@pytest.mark.parametrize(
    ("module", "arguments", "site", "expected"),
    [
        ("virtual_server", EVS, TOOL, {"method": "command", "command": "up.exe"}),
        ("virtual_server", {**EVS, "method": "operator"}, TOOL, {"method": "operator"}),
        ("virtual_server", {**EVS, "command": "own.exe"}, TOOL, {"method": "command", "command": "own.exe"}),
        ("virtual_server", EVS, {"upgrade_method": "command"}, {"failed": True}),
        ("virtual_server", {**EVS, "state": "serving"}, {"upgrade_method": "command"}, {"method": "operator"}),
        ("virtual_server", {**EVS, "command": "own.exe"}, {}, {"method": "command"}),
        ("virtual_server", {**EVS, "command": "own.exe"}, {"upgrade_method": "operator"}, {"method": "operator"}),
        ("virtual_server", {**EVS, "command": "own.exe", "method": "operator"}, {}, {"method": "operator"}),
        ("virtual_server", EVS, {"upgrade_command": "up.exe"}, {"method": "operator"}),
        ("directory_info", {"timeout": 120}, {"directory": DIRECTORY}, {**DIRECTORY, "timeout": 120}),
        ("directory_info", {"uri": "ldap://other"}, {"directory": DIRECTORY}, {"password": "connection-secret"}),
        ("directory_info", {"validate_certs": False}, {"directory": DIRECTORY}, {"failed": True}),
        ("update_package", {"update": "u"}, {"verify_package": "size"}, {"verify": "size"}),
        ("web_test", {}, {"web_port": "8443", "web_failure": "continue"}, {"port": 8443, "failure": "stop"}),
        ("web_test", {}, {"web_port": "high"}, {"failed": True}),
        ("connection_doctor", {}, {}, {"web_port": 0}),
        ("nlb_node", {"state": "out"}, DRAIN, {"timeout": 11}),
        ("nlb_node", {"state": "in"}, DRAIN, {"timeout": 22}),
        ("nlb_node", {"state": "in"}, {}, {"timeout": 600}),
        ("exchange_addon", {"name": "mailbox_manager", "updates": ["u"]}, ADDON, {"command": "mm.exe"}),
        ("exchange_addon", {"name": "interorg_replication", "updates": ["u"]}, ADDON, {"command": None}),
        (
            "mail_test",
            {},
            {"mail_test": "a@b.example", "mail_failure": "continue"},
            {"recipient": "a@b.example", "failure": "stop"},
        ),
        ("mail_test", {"recipient": "a@b.example"}, {"shell": {"transport": "negotiate"}}, {"shell": None}),
        ("dag_info", {}, {"shell": SHELL}, SHELL),
        ("dag_info", {"servers": None}, {"shell": SHELL}, SHELL),
        ("dag_info", {"user": "other"}, {"shell": SHELL}, {**SHELL, "user": "other", "password": None}),
        (
            "dag_info",
            {"servers": ["ex2.contoso.example"]},
            {"shell": SHELL},
            {**SHELL, "servers": ["ex2.contoso.example"]},
        ),
        ("dag_info", {"servers": ["mail.fabrikam.example"]}, {"shell": SHELL}, NO_SHELL),
        ("dag_info", {"servers": ["ex1"], "port": 81}, {"shell": SHELL}, NO_SHELL),
        ("cluster_group", {"name": "EVS1", "node": ""}, {}, {"failed": True}),
        ("cluster_group", {"name": "EVS1", "node": None, "state": "online"}, {}, {"state": "online"}),
    ],
)
def test_the_task_wins_and_the_site_fills_in(module, arguments, site, expected) -> None:
    found = options(module, arguments, site)
    assert {key: found.get(key, found) for key in expected} == expected


def test_a_timeout_alone_keeps_the_directory_of_the_setting() -> None:
    found = options("virtual_server", {**EVS, "directory": {"timeout": 120}}, {"directory": DIRECTORY})
    assert found["directory"].items() >= {**DIRECTORY, "timeout": 120}.items()


def test_the_default_of_a_setting_does_not_override_the_catalogue_even_after_a_role() -> None:
    assert options("update_package", {"update": "u"}, {}, exchange_roll_verify_package="hash")["verify"] is None


def test_web_test_uses_the_usual_port_if_runs_skip_the_pages(monkeypatch: pytest.MonkeyPatch) -> None:
    web_test = import_module(f"{PLUGINS}.action.web_test")
    ports = []
    monkeypatch.setattr(web_test, "check_pages", lambda address, port: ports.append(port) or {})
    action = make(web_test.ActionModule, {})
    action._templar = Templar(loader=DataLoader())
    action.run(task_vars={"inventory_hostname": "ex1", f"{PREFIX}web_port": 0})
    assert ports == [443]
