# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of the inventory as defaults for options that a task omits."""

import importlib
from pathlib import Path
from typing import Any

import pytest

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.action import ControlAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings.setting_defaults import (
    apply_setting_defaults,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make

ACTIONS = sorted(path.stem for path in (Path(__file__).parents[3] / "plugins/action").glob("[!_]*.py"))
SHARE = {"who": "share_user", "word": "share_password"}
DIRECTORY = {"uri": "directory.uri", "password": "directory.password"}


def options(default_settings: dict[str, str], arguments: dict[str, Any], **variables: Any) -> dict[str, Any]:
    """Return the options from settings, which Ansible evaluates as it does those of a variable file."""
    loader = DataLoader()
    text = "\n".join(f"{name}: {value}" for name, value in variables.items())
    written = loader.load(trust_as_template(text)) or {}
    found, mistakes = apply_setting_defaults(
        default_settings, arguments, written, Templar(loader=loader, variables=written)
    )
    assert mistakes == []
    return found


def test_the_site_counts_where_the_task_says_nothing() -> None:
    site = {"mailops_exchange_catalogue": "[site.yml, '{{ more }}']", "more": "packages"}
    assert options({"catalogue": "catalogue"}, {}, **site) == {"catalogue": ["site.yml", "packages"]}
    assert options({"catalogue": "catalogue"}, {"catalogue": []}, **site) == {}
    assert options({"catalogue": "catalogue"}, {}) == {}


def test_what_a_role_calls_it_wins() -> None:
    site = {"mailops_exchange_catalogue": "a.yml", "exchange_roll_catalogue": "b.yml", "preflight_catalogue": "c.yml"}
    assert options({"catalogue": "catalogue"}, {}, **site) == {"catalogue": ["b.yml"]}
    ours = {"role_name": "preflight", "ansible_collection_name": "mailops.exchange"}
    assert options({"catalogue": "catalogue"}, {}, **ours, **site) == {"catalogue": ["c.yml"]}


def test_what_a_role_of_the_site_calls_its_own_is_no_setting() -> None:
    site = {"role_name": "exchange", "exchange_catalogue": "of something else", "mailops_exchange_catalogue": "a.yml"}
    assert options({"catalogue": "catalogue"}, {}, **site) == {"catalogue": ["a.yml"]}


def test_a_password_goes_to_nobody_for_whom_it_was_not_written() -> None:
    site = {
        "mailops_exchange_share_user": r"CONTOSO\share",
        "mailops_exchange_share_password": "'{{ vault_share }}'",
        "mailops_exchange_directory": "{uri: ldaps://dc1, password: x}",
        "vault_share": "secret",
    }
    assert options(SHARE, {}, **site) == {"who": r"CONTOSO\share", "word": "secret"}
    assert options(SHARE, {"who": "another"}, **site) == {}
    assert options(DIRECTORY, {}, **site) == {"uri": "ldaps://dc1", "password": "x"}
    assert options(DIRECTORY, {"uri": "ldaps://elsewhere"}, **site) == {}


def test_a_secret_of_a_vault_that_is_not_there_is_not_given() -> None:
    assert options(SHARE, {}, mailops_exchange_share_password="'{{ vault_share }}'") == {}


class Limited(ControlAction):
    """Action that returns its options."""

    spec = {"limit": {"type": "int"}, "password": {"type": "str", "no_log": True}}
    default_settings = {"limit": "service_timeout", "password": "share_password"}

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return the options."""
        return {"options": options}


def test_an_action_hides_what_the_site_keeps_secret_and_says_what_is_wrong() -> None:
    def run(**variables: Any) -> Any:
        action = make(Limited, {})
        action._templar = Templar(loader=DataLoader(), variables=variables)
        return action.run(task_vars={"inventory_hostname": "n1", **variables})

    found = run(mailops_exchange_share_password="hunter22", mailops_exchange_service_timeout="77")
    assert found["options"]["limit"] == 77
    assert "hunter22" not in str(found)
    wrong = run(mailops_exchange_service_timeout="soon", mailops_exchange_share_password="hunter22")
    assert wrong["failed"]
    assert "mailops_exchange_service_timeout is 'soon'" in wrong["msg"]
    assert wrong["remedy"]
    assert "hunter22" not in str(wrong)


@pytest.mark.parametrize("name", ACTIONS)
def test_an_option_is_of_the_kind_of_its_setting(name: str) -> None:
    """If both have a default, they must be equal, because only that of the setting is ever used."""
    action = importlib.import_module(f"ansible_collections.mailops.exchange.plugins.action.{name}").ActionModule
    for option, setting in action.default_settings.items():
        whole, _dot, key = setting.partition(".")
        rules, said = settings()[PREFIX + whole], action.spec[option]
        rules = rules.options[key] if key else rules
        assert said["type"] == rules.type, option
        assert set(said.get("choices", ())) == set(rules.choices), option
        assert rules.default is None or said.get("default") in (None, rules.default), option
