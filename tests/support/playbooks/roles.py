# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the collection's playbooks and roles, and determine which variables and conditions apply at a place in them."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[3]

#: Keywords that a block, an import or ``apply`` passes on to its tasks.
INHERITED = {"check_mode", "delegate_to", "delegate_facts", "ignore_errors", "ignore_unreachable", "no_log", "run_once"}
#: A time limit counts real seconds, which no task of the imitation takes.
INHERITED |= {"timeout"}
_ANYWHERE = {"name", "when", "vars", "module_defaults"}
_LOOP = {"loop", "loop_control"}
#: Keywords that the conductor honours, by the kind of task.
KEYWORDS = {
    "task": _ANYWHERE | INHERITED | _LOOP | {"register", "changed_when", "failed_when"},
    "block": _ANYWHERE | INHERITED | {"block", "rescue", "always"},
    "import": _ANYWHERE | INHERITED,
    "include": _ANYWHERE | _LOOP | {"run_once"},
    "meta": {"name", "when", "vars"},
}
#: Modules of Ansible that the conductor plays, and the options that it honours. None: any.
OPTIONS = {
    "assert": {"that", "fail_msg", "success_msg", "quiet"},
    "debug": {"msg"},
    "fail": {"msg"},
    "import_role": {"name", "tasks_from", "rolespec_validate", "public"},
    "import_tasks": {"file"},
    # A task that notifies a handler is refused.
    "include_role": {"name", "tasks_from", "handlers_from", "rolespec_validate"},
    "include_tasks": {"file", "apply"},
    "meta": set(),
    "raw": set(),
    "set_fact": None,
    "set_stats": {"data"},
    "wait_for": {"timeout"},
}
PLAY_KEYWORDS = {"name", "hosts", "check_mode", "ignore_unreachable", "tasks", "serial", "strategy", "vars"}
#: Keywords of a play or block that the conductor knows with this value alone, with which they change nothing.
NEUTRAL = {
    **dict.fromkeys(("any_errors_fatal", "become", "force_handlers", "gather_facts", "no_log"), False),
    **{"debugger": "never", "timeout": 0},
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

    @cached_property
    def defaults(self) -> dict[str, Any]:
        """Defaults of the role, which have the lowest precedence."""
        return self._part("defaults")

    @cached_property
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


def _refuse(given: Iterable[str], known: Iterable[str], where: str) -> None:
    if unknown := set(given) - set(known):
        raise Unknown(f"{', '.join(sorted(unknown))} in {where}")


def action_of(node: Node) -> str:
    """Return the action of a task. Raises Unknown for any keyword, module or option that would be ignored."""
    where = f"the task {node.get('name')}"
    found = [key for key in node if key not in KEYWORDS["task"]]
    if len(found) != 1:
        raise Unknown(f"{', '.join(found) or 'no action'} in {where}")
    (action,) = found
    word = action.removeprefix("ansible.builtin.")
    _refuse(set(node) - {action}, KEYWORDS.get(word.partition("_")[0], KEYWORDS["task"]), where)
    ends_early = () if word.startswith("include_") else ("break_when",)
    _refuse(node.get("loop_control", ()), ("loop_var", "label", *ends_early), where)
    if not action.startswith("mailops.exchange."):
        _refuse([word], OPTIONS, where)
        if word != "raw":
            _refuse({"changed_when", "failed_when"} & node.keys(), (), where)
        if isinstance(node[action], dict) and (options := OPTIONS[word]) is not None:
            _refuse(node[action], options, where)
        elif isinstance(node[action], str) and word not in ("import_tasks", "include_tasks", "meta", "raw"):
            raise Unknown(f"options as a text in {where}")
    return action


@dataclass(frozen=True)
class Place:
    """The surroundings of a task in the roles: variables, conditions, roles and folder."""

    layers: tuple[dict[str, Any], ...] = ()
    """Variables of blocks and imports, the innermost first."""
    parameters: tuple[dict[str, Any], ...] = ()
    """The same of includes. They take precedence over facts."""
    conditions: tuple[Any, ...] = ()
    roles: tuple[Role, ...] = ()
    """Roles around the place, the innermost first."""
    folder: Path = field(default=ROOT / "playbooks")
    usual: tuple[dict[str, Any], ...] = ()
    """Default options of modules, those of the innermost block first."""
    keywords: Node = field(default_factory=dict)
    """Keywords that tasks inherit, unless they have their own."""

    def within(self, node: Node) -> Place:
        """Return the place inside a block, whose variables, conditions and keywords also apply to included files."""
        unusual = (name for name, value in node.items() if (name, value) not in NEUTRAL.items())
        _refuse(unusual, KEYWORDS["block"], f"the block {node.get('name')}")
        return replace(
            self,
            layers=(node["vars"], *self.layers) if node.get("vars") else self.layers,
            conditions=(*self.conditions, *conditions(node)),
            usual=self._usual(node),
            keywords=self.keywords | {name: node[name] for name in INHERITED & node.keys()},
        )

    def included(self, node: Node, more: dict[str, Any], folder: Path) -> Place:
        """Return the place inside an included file. The condition of the including task does not apply there."""
        parameters = (*filter(None, (more, node.get("vars"))), *self.parameters)
        return replace(self, parameters=parameters, folder=folder, usual=self._usual(node))

    def in_role(self, node: Node, more: dict[str, Any], name: str) -> Place:
        """Return the place inside an included role, which sees the variables of the roles around it."""
        found = role(name)
        place = self.included(node, more, found.folder / "tasks")
        return replace(place, roles=(found, *(each for each in self.roles if each is not found)))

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
    """Return the plays of a playbook, and of those that it imports."""
    found: list[Node] = []
    for play in read(ROOT / "playbooks" / f"{playbook}.yml"):
        if imported := play.get("ansible.builtin.import_playbook"):
            _refuse(play, ("name", "vars", "ansible.builtin.import_playbook"), f"the import of {imported}")
            for each in plays(imported.removesuffix(".yml")):
                found.append({**each, "vars": each.get("vars", {}) | play.get("vars", {})})
            continue
        unusual = (name for name, value in play.items() if (name, value) not in NEUTRAL.items())
        _refuse(unusual, PLAY_KEYWORDS, f"the play {play.get('name')}")
        found.append(play)
    return found
