# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out what the tags of a command leave of a user's playbooks, as Ansible loads them."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.playbook import Playbook
from ansible.playbook.task import Task
from ansible.playbook.task_include import TaskInclude
from ansible.vars.manager import VariableManager

from ...ansible_internals import included_role, parents_of, role_of
from ...run.own_play import GROUP
from ..playbook_starts import finishes_run, is_our_play, precedes_user_play

_START = "start_run"
_ROLE = "the role"
_FINISH = "finish_run"
_ROLES = "mailops.exchange.exchange"
_VALIDATION = "ansible.builtin.validate_argument_spec"
"""The action that Ansible adds before each role, with the tag always."""


class Selection(NamedTuple):
    """The effect of the tags."""

    anything_runs: bool
    left_out: list[str]
    """The parts of a run that do not run, although its others do."""


@dataclass
class _Run:
    """A start_run with the plays that follow it."""

    kept: dict[str, bool] = field(default_factory=dict)
    """Whether each part runs. One that was not found is missing."""

    def add(self, part: str, *, kept: bool) -> None:
        """Take a play or a task of a part."""
        self.kept[part] = self.kept.get(part, False) or kept

    @property
    def left_out(self) -> list[str]:
        """The parts that do not run, unless none does."""
        return [part for part, kept in self.kept.items() if not kept] if any(self.kept.values()) else []


def select_by_tags(playbooks: Sequence[str], only: list[str], skipped: list[str]) -> Selection:
    """Return what remains of playbooks that import ours. ``only``, ``skipped``: the tags."""
    loader = DataLoader()
    manager = VariableManager(loader=loader, inventory=InventoryManager(loader=loader, sources=["localhost,"]))
    try:
        loaded = [Playbook.load(playbook, variable_manager=manager, loader=loader) for playbook in playbooks]
        plays = [play for playbook in loaded for play in playbook.get_plays()]
        anything_runs = any(task.evaluate_tags(only, skipped, {}) for play in plays for task in _tasks(play))
        left_out = next(filter(None, (run.left_out for run in _runs(plays, only, skipped))), [])
    except AnsibleError:
        # Only variables contain the names of the files, or the tags. Their author is responsible for these.
        return Selection(anything_runs=True, left_out=[])
    return Selection(anything_runs, left_out)


def _runs(plays: Sequence[Any], only: list[str], skipped: list[str]) -> list[_Run]:
    """Return each run that has a user's play in its middle."""
    runs: list[_Run] = []
    part = ""
    for play in plays:
        if precedes_user_play(play):
            runs += [] if part == _START else [_Run()]
            part = _START
        elif finishes_run(play) and part:
            part = _FINISH
        elif is_our_play(play) or part in ("", _FINISH):
            part = ""
        else:
            part = _ROLE

        for task in _tasks(play) if part else ():
            is_kept = _is_kept(task, only, skipped)
            if part != _ROLE or _is_our_role(task):
                runs[-1].add(part, kept=is_kept)
            elif is_kept and isinstance(task, TaskInclude) and GROUP in str(play.hosts):
                # It may include the role, whose tasks can have further tags.
                runs[-1].add(part, kept=True)
    return runs


def _tasks(play: Any) -> Iterator[Any]:
    return (task for block in play.compile() for task in block.get_tasks() if not task.implicit)


def _is_our_role(task: Any) -> bool:
    """Return whether a task of a user's play belongs to the role of a topology or to exchange_roll, or includes one."""
    if included_role(task).startswith(_ROLES):
        return True
    return role_of(task).startswith(_ROLES) and task.action != _VALIDATION


def _is_kept(task: Any, only: list[str], skipped: list[str]) -> bool:
    """Return whether a task runs. An include also needs its tasks, which get the tags around it, but not its own."""
    if not task.evaluate_tags(only, skipped, {}):
        return False
    if not isinstance(task, TaskInclude):
        return True
    included = Task(block=next(parents_of(task), None))
    included.set_loader(task.get_loader())
    applied = (task.args.get("apply") or {}).get("tags") or []
    included.tags = [tag.strip() for tag in applied.split(",")] if isinstance(applied, str) else applied
    return bool(included.evaluate_tags(only, skipped, {}))
