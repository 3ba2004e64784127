# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The available settings, read from the argument specs of the role exchange_roll, their only definition."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

import yaml

PREFIX = "mailops_exchange_"
_ROLES = Path(__file__).parents[3] / "roles"


@dataclass(frozen=True)
class Setting:
    """A variable, or a key of a variable that is a mapping."""

    name: str
    """The name as an operator writes it."""
    type: str = "str"
    description: str = ""
    default: Any = None
    elements: str = ""
    choices: tuple[str, ...] = ()
    options: Mapping[str, Setting] = field(default_factory=dict)
    required: bool = False
    no_log: bool = False
    version_added: str = ""

    @property
    def secret(self) -> bool:
        """True if its value, or that of one of its keys, must not be shown."""
        return self.no_log or any(each.secret for each in self.options.values())


def settings() -> dict[str, Setting]:
    """Return all settings by the name of their variable."""
    return options_of("exchange_roll")


@cache
def options_of(role: str) -> dict[str, Setting]:
    """Return the variables in the argument specs of a role, by their names."""
    with (_ROLES / role / "meta" / "argument_specs.yml").open(encoding="utf-8") as file:
        content = yaml.load(file, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    return _options(content["argument_specs"]["main"]["options"], "")


def _options(given: Mapping[str, Any], above: str) -> dict[str, Setting]:
    options = {}
    for name, rules in given.items():
        path = f"{above}.{name}" if above else name
        inner = _options(rules.get("options", {}), path)
        options[name] = Setting(**{**rules, "name": path, "choices": tuple(rules.get("choices", ())), "options": inner})
    return options
