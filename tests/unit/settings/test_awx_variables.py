# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the role awx_setup are taken as a list or a text where both make sense, or refused by name."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.awx_variables import convert, find_mistakes
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import options_of

OPTIONS = options_of("awx_setup")
DEFAULTS = yaml.safe_load((Path(__file__).parents[3] / "roles/awx_setup/defaults/main.yml").read_text(encoding="utf-8"))


@pytest.mark.parametrize(
    ("name", "value", "converted"),
    [
        ("update", ["exchange-newest-su", "windows-updates"], "exchange-newest-su, windows-updates"),
        ("update", "pending-restart", "pending-restart"),
        ("update", None, ""),
        ("credentials", "Windows", ["Windows"]),
        ("credentials", ["Windows, DMZ", 2026], ["Windows, DMZ", "2026"]),
        ("credentials", "", []),
        ("instance_groups", "north, south", ["north", "south"]),
        ("notifications", {"error": "Mail", "success": []}, {"error": ["Mail"], "success": []}),
        ("teams", {"approvers": "Mail, Berlin", "operators": None}, {"approvers": ["Mail, Berlin"], "operators": []}),
    ],
)
def test_both_forms_are_taken(name: str, value: Any, converted: Any) -> None:
    assert find_mistakes({f"awx_setup_{name}": value}) == []
    assert convert(value, f"awx_setup_{name}") == converted


@pytest.mark.parametrize("name", OPTIONS)
def test_every_variable_takes_its_default_and_refuses_other_forms(name: str) -> None:
    rules = OPTIONS[name]
    assert find_mistakes({name: DEFAULTS[name]}) == []
    wrong: list[Any] = [[["hidden"]], [{"name": "hidden"}], {"other": "hidden"}]
    wrong += [True] * (rules.type != "bool") + [["hidden"]] * (rules.type not in ("list", "raw"))
    wrong += ["hidden"] * (rules.type in ("dict", "int", "bool")) + [None, ""] * bool(rules.default)
    wrong += [{key: {"name": "hidden"}} for key in rules.options]
    for value in wrong:
        (mistake,) = find_mistakes({name: value})
        assert mistake.startswith(name) and "; expected " in mistake and "hidden" not in mistake
