# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An alias of an option reaches the action under the option's own name."""

from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.action import ControlAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.specification import (
    OptionSpec,
    default_settings,
    option_aliases,
    specification,
)

from ...support.sessions.action_runner import make

NAMES = sorted(path.stem for path in (Path(__file__).parents[3] / "plugins" / "modules").glob("[a-z]*.py"))
ALIASES = [(module, alias, option) for module in NAMES for alias, option in option_aliases(module).items()]
WITH_SETTING = [(module, alias, option) for module, alias, option in ALIASES if option in default_settings(module)]


def run_with_options_of(module: str, arguments: dict[str, Any], **variables: Any) -> dict[str, Any]:
    """Return the result of an action that takes these options of a module, and returns the values that it gets."""
    real = import_module(f"ansible_collections.mailops.exchange.plugins.action.{module}").ActionModule
    names = {real.aliases.get(name, name) for name in arguments}

    class Echo(ControlAction):
        spec = {name: real.spec[name] for name in names}
        default_settings = {name: setting for name, setting in real.default_settings.items() if name in names}
        aliases = real.aliases

        def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
            return {"options": options}

    action = make(Echo, arguments)
    action._templar = Templar(loader=DataLoader(), variables=variables)
    return action.run(task_vars=variables)


def unusual_value(rules: OptionSpec) -> Any:
    """Return a valid value that is not the default."""
    if rules.get("choices"):
        choice = next(choice for choice in rules["choices"] if choice != rules.get("default"))
        return [choice] if rules["type"] == "list" else choice
    values = {"bool": not rules.get("default"), "int": 3, "float": 7.5, "str": "x", "list": ["x"], "dict": {"x": 1}}
    return values[rules["type"]]


@pytest.mark.parametrize(("module", "alias", "option"), ALIASES)
def test_an_alias_works_like_its_option(module: str, alias: str, option: str) -> None:
    value = unusual_value(specification(module)[option])
    assert alias not in specification(module)
    for name in (alias, option):
        result = run_with_options_of(module, {name: value})
        assert result["options"] == {option: value}
        assert "warnings" not in result


@pytest.mark.parametrize(("module", "alias", "option"), WITH_SETTING)
def test_an_alias_has_priority_over_the_setting(module: str, alias: str, option: str) -> None:
    value = unusual_value(specification(module)[option])
    setting = {f"mailops_exchange_{default_settings(module)[option]}": 1 if isinstance(value, int) else ["y"]}
    assert run_with_options_of(module, {option: None}, **setting)["options"] == {option: next(iter(setting.values()))}
    assert run_with_options_of(module, {alias: value}, **setting)["options"] == {option: value}


def test_the_alias_wins_with_a_warning_if_both_names_are_given() -> None:
    result = run_with_options_of("server_maintenance", {"redirect_to": ["ex2"], "hand_to": ["ex3"]})
    assert result["options"] == {"hand_to": ["ex2"]}
    assert result["warnings"] == [
        "Both the option hand_to and its alias redirect_to are set. The value of redirect_to is used."
    ]
