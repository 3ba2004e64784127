# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where the roles, playbooks and plugins set and read the variables of exchange_roll."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[3]
ROLE = "roles/exchange_roll/"
NAME = re.compile(r"\bexchange_roll_\w+")


@dataclass
class Uses:
    """The variables of one file."""

    facts: set[str] = field(default_factory=set)
    """It sets them by ``set_fact`` or ``register``."""
    given: set[str] = field(default_factory=set)
    """It has them in ``vars`` or ``loop_var``, or is the role's file of variables."""
    read: set[str] = field(default_factory=set)
    read_from_outside: set[str] = field(default_factory=set)
    """It reads them in a place where its own ``vars`` and ``loop_var`` do not give them."""


def uses_in(content: Any) -> Uses:
    """Return the variables of a playbook, of a task file, or of a file of variables."""
    uses = Uses()
    _add_uses(uses, {"vars": content} if isinstance(content, dict) else content, frozenset())
    uses.read_from_outside -= uses.facts
    return uses


def _add_uses(uses: Uses, node: Any, in_scope: frozenset[str]) -> None:
    if isinstance(node, str):
        uses.read |= _names(node)
        uses.read_from_outside |= _names(node) - in_scope
    elif isinstance(node, list):
        for item in node:
            _add_uses(uses, item, in_scope)
    elif isinstance(node, dict):
        given = _names(*node.get("vars", ()), node.get("loop_control", {}).get("loop_var"))
        uses.given |= given
        uses.facts |= _names(*node.get("ansible.builtin.set_fact", ()), node.get("register"))
        _add_uses(uses, [value for key, value in node.items() if key not in ("register", "loop_var")], in_scope | given)


def _names(*texts: object) -> set[str]:
    return {name for text in texts for name in NAME.findall(str(text))}


def load(path: Path) -> Any:
    return yaml.load(path.read_bytes(), yaml.CBaseLoader)


def short_name(path: Path) -> str:
    """Return a file's name as variables.yml writes it."""
    name = path.relative_to(ROOT).with_suffix("").as_posix()
    return name.replace("/tasks/", "/").removeprefix(ROLE).removeprefix("roles/")


def _yaml_files() -> Iterator[Path]:
    yield from ROOT.glob("playbooks/**/*.yml")
    for folder in ("tasks", "handlers", "vars", "defaults"):
        yield from ROOT.glob(f"roles/*/{folder}/**/*.yml")


@cache
def uses_by_file() -> dict[str, Uses]:
    """Return the variables of all files. A plugin reads those whose names it has in quotes."""
    found = {short_name(path): uses_in(load(path)) for path in _yaml_files()}
    for path in ROOT.glob("plugins/**/*.py"):
        if names := re.findall(r"""["'](exchange_roll_\w+)["']""", path.read_text(encoding="utf-8")):
            found[short_name(path)] = uses_in(names)
    return found


@cache
def declarations() -> dict[str, dict[str, dict[str, Any]]]:
    """Return section of variables.yml -> variable -> its declaration, with the short form written out."""
    sections = load(ROOT / ROLE / "variables.yml")
    for name, row in sections["computed"].items():
        if isinstance(row, str):
            sections["computed"][name] = {"type": row, "set_by": ["vars/main"]}
    return sections


def declared() -> dict[str, dict[str, Any]]:
    return {name: row for rows in declarations().values() for name, row in rows.items()}


def head_of(path: Path) -> str:
    """Return the comments before the first task of a file."""
    return path.read_text(encoding="utf-8").partition("\n- ")[0]
