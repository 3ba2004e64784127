# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the collection's playbooks and roles, and determine which variables and conditions apply at a place in them."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[3]

#: Keywords of a task that the conductor supports. Any other key is the task's action.
KEYWORDS = {
    *("name", "when", "vars", "register", "loop", "loop_control", "run_once", "delegate_to", "delegate_facts"),
    "changed_when",
    "failed_when",
    *("check_mode", "ignore_errors", "ignore_unreachable", "block", "rescue", "always", "no_log", "module_defaults"),
}
PLAY_KEYWORDS = {
    *("name", "hosts", "gather_facts", "check_mode", "ignore_unreachable", "tasks", "serial", "strategy"),
    # These change nothing with the values used in the plays, which tests/unit/project/test_plays.py checks.
    *("any_errors_fatal", "become", "debugger", "force_handlers", "no_log", "timeout"),
}

Node = dict[str, Any]


class Unknown(Exception):
    """The roles use a feature of Ansible that the conductor does not support yet."""


@cache
def read(path: Path) -> Any:
    """Return the content of a YAML file."""
    return yaml.load(path.read_text(encoding="utf-8"), getattr(yaml, "CSafeLoader", yaml.SafeLoader))


@dataclass(frozen=True, eq=False)
class Role:
    """A role with its defaults, variables and tasks."""

    name: str

    @property
    def folder(self) -> Path:
        """Folder of the role."""
        return ROOT / "roles" / self.name

    @property
    def defaults(self) -> dict[str, Any]:
        """Defaults of the role, which have the lowest precedence."""
        return self._part("defaults")

    @property
    def variables(self) -> dict[str, Any]:
        """Variables of the role."""
        return self._part("vars")

    def _part(self, part: str) -> dict[str, Any]:
        path = self.folder / part / "main.yml"
        return dict(read(path) or {}) if path.exists() else {}


@cache
def role(name: str) -> Role:
    """Return a role of the collection."""
    found = Role(name.removeprefix("mailops.exchange."))
    if not found.folder.is_dir():
        raise Unknown(f"the role {name}")
    return found


def action_of(node: Node) -> str:
    """Return the action of a task."""
    found = [key for key in node if key not in KEYWORDS]
    if len(found) != 1:
        raise Unknown(f"a task with {', '.join(found) or 'no action'}: {node.get('name')}")
    return str(found[0])


@dataclass(frozen=True)
class Place:
    """The surroundings of a task in the roles: variables, conditions, roles and folder."""

    layers: tuple[dict[str, Any], ...] = ()
    """Variables of blocks and includes, the innermost first."""
    conditions: tuple[Any, ...] = ()
    roles: tuple[Role, ...] = ()
    """Roles around the place, the innermost first."""
    folder: Path = field(default=ROOT / "playbooks")
    usual: tuple[dict[str, Any], ...] = ()
    """Default options of modules, those of the innermost block first."""

    def within(self, node: Node) -> Place:
        """Return the place inside a block, whose variables and conditions also apply to files included there."""
        return replace(
            self, layers=self._layers(node), conditions=(*self.conditions, *conditions(node)), usual=self._usual(node)
        )

    def included(self, node: Node, more: dict[str, Any], folder: Path) -> Place:
        """Return the place inside an included file. The condition of the including task does not apply there."""
        layers = self._layers(node)
        return replace(self, layers=(more, *layers) if more else layers, folder=folder, usual=self._usual(node))

    def in_role(self, node: Node, more: dict[str, Any], name: str) -> Place:
        """Return the place inside an included role, which sees the variables of the roles around it."""
        found = role(name)
        place = self.included(node, more, found.folder / "tasks")
        return replace(place, roles=(found, *(each for each in self.roles if each is not found)))

    def _layers(self, node: Node) -> tuple[dict[str, Any], ...]:
        return (node["vars"], *self.layers) if node.get("vars") else self.layers

    def _usual(self, node: Node) -> tuple[dict[str, Any], ...]:
        return (node["module_defaults"], *self.usual) if node.get("module_defaults") else self.usual


def conditions(node: Node) -> tuple[Any, ...]:
    """Return the conditions of a task or block."""
    found = node.get("when")
    if found is None:
        return ()
    return tuple(found) if isinstance(found, list) else (found,)


def imported_roles(nodes: list[Node], folder: Path) -> tuple[Role, ...]:
    """Return the roles that tasks import, directly or indirectly. Included roles are not part of the play."""
    found: dict[Role, None] = {}
    for node in nodes:
        for part in ("block", "rescue", "always"):
            found |= dict.fromkeys(imported_roles(node.get(part, []), folder))
        if "ansible.builtin.import_role" in node:
            given = node["ansible.builtin.import_role"]
            each = role(given["name"])
            found[each] = None
            tasks = each.folder / "tasks"
            found |= dict.fromkeys(imported_roles(read(tasks / f"{given.get('tasks_from', 'main')}.yml"), tasks))
        elif "ansible.builtin.import_tasks" in node:
            path = folder / node["ansible.builtin.import_tasks"]
            found |= dict.fromkeys(imported_roles(read(path), path.parent))
    return tuple(found)


def plays(playbook: str) -> list[Node]:
    """Return the plays of a playbook."""
    found: list[Node] = []
    for play in read(ROOT / "playbooks" / f"{playbook}.yml"):
        if "ansible.builtin.import_playbook" in play:
            raise Unknown("a playbook that imports another one")
        unknown = set(play) - PLAY_KEYWORDS
        if unknown:
            raise Unknown(f"the keyword {', '.join(unknown)} of a play")
        found.append(play)
    return found
