# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The available settings, read from the argument specs of the role exchange_roll, their only definition."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from ..formats.tables import read_table

PREFIX = "mailops_exchange_"
_ROLES_FOLDER = Path(__file__).parents[3] / "roles"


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
        return self.no_log or any(option.secret for option in self.options.values())


def settings() -> dict[str, Setting]:
    """Return all settings by the name of their variable."""
    return options_of("exchange_roll")


@cache
def options_of(role: str) -> dict[str, Setting]:
    """Return the variables in the argument specs of a role, by their names."""
    content = read_table(_ROLES_FOLDER / role / "meta" / "argument_specs.yml")
    return _read_options(content["argument_specs"]["main"]["options"], "")


def _read_options(specs: Mapping[str, Any], parent_path: str) -> dict[str, Setting]:
    """Return the settings for one level of argument specs. ``parent_path`` is empty at the top."""
    options = {}
    for name, spec in specs.items():
        path = f"{parent_path}.{name}" if parent_path else name
        choices = tuple(spec.get("choices", ()))
        suboptions = _read_options(spec.get("options", {}), path)
        options[name] = Setting(**{**spec, "name": path, "choices": choices, "options": suboptions})
    return options
