# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let ansible-playbook run tasks in its own process, because their forks take half of its time.

With ``TESTS_FORKS=no`` that holds for all tasks, so they run one at a time. With ``modules`` it holds only for skipped
tasks and for Ansible's bookkeeping, and the servers are still worked on side by side.
"""

import os
import runpy
from contextlib import nullcontext, suppress
from copy import copy
from functools import cache
from pathlib import Path
from types import ModuleType
from typing import Any

_BOOKKEEPING = {f"ansible.builtin.{name}" for name in ("assert", "debug", "include_role", "include_tasks", "set_fact")}


@cache
def _execute() -> Any:
    return runpy.run_path(str(Path(__file__).parents[2] / "support/playbooks/worker_internals.py"))["execute"]


class Worker:
    """Runs a task on copies of what a fork would have for itself."""

    pid = exitcode = None

    def __init__(self, **given: Any) -> None:
        self._given = given

    def start(self) -> None:
        task, loader = self._given["task"].copy(exclude_parent=True), copy(self._given["loader"])
        task._parent, loader._FILE_CACHE = self._given["task"]._parent, dict(loader._FILE_CACHE)
        _execute()(task, loader, self._given, nullcontext(), lambda: None)

    def is_alive(self) -> bool:
        return False

    def close(self) -> None:
        """Do nothing, because there is no process."""


def _runs_module(task: Any, loader: Any, task_vars: Any, **_others: Any) -> bool:
    from ansible.errors import AnsibleError
    from ansible.template import Templar

    if task.action in _BOOKKEEPING:
        return False
    if task.loop is None:
        # The fork reports a broken condition.
        with suppress(AnsibleError):
            return all(map(Templar(loader, task_vars).evaluate_conditional, task.when))
    return True


def replace_workers(strategy: ModuleType) -> None:
    """Replace the forks, as far as the environment asks for it."""
    names = vars(strategy)
    fork = names["WorkerProcess"]
    if os.environ.get("TESTS_FORKS") == "modules":
        names["WorkerProcess"] = lambda **given: (fork if _runs_module(**given) else Worker)(**given)
    elif os.environ.get("TESTS_FORKS") == "no":
        names["WorkerProcess"] = Worker
        # A task has ended when the strategy begins to wait for it.
        names["C"].DEFAULT_INTERNAL_POLL_INTERVAL = 0.0005
