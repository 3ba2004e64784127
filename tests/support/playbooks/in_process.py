# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a playbook by Ansible's own executor in this process, so that a test can reach into the lab while it runs.

Plays, strategies, variables, templates, handlers, callbacks and the exit code are Ansible's. Three things are replaced:

* A worker is no fork, so only one task runs at a time. With strategy free, a host completes its tasks before the next
  one starts. With ``side_by_side`` they alternate after each task, and a long one delays the others by its whole time.
* The collection's connections reach the lab without a network (``real_actions.py``).
* ``wait_for`` does not wait, but advances the clock of templates (``control_clock.py``).

This and ``worker_internals.py`` use private names of Ansible.
tests/lab/rehearsals/test_executors.py compares the result with ansible-playbook.
"""

import json
import os
import pickle
import queue
import signal
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from copy import copy
from dataclasses import dataclass, field
from datetime import timezone
from functools import cache, partial
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from typing import Any, Protocol
from unittest.mock import patch

from ansible import context
from ansible._internal._errors._alarm_timeout import AnsibleTimeoutError
from ansible._internal._templating import _jinja_plugins
from ansible.errors import AnsibleError, AnsibleUndefinedVariable
from ansible.executor import task_queue_manager
from ansible.executor.playbook_executor import PlaybookExecutor
from ansible.executor.task_executor import TaskExecutor
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.plugins import strategy
from ansible.plugins.action import ActionBase
from ansible.plugins.callback import CallbackBase
from ansible.template import trust_as_template
from ansible.utils import vars as variables
from ansible.utils.collection_loader import AnsibleCollectionConfig
from ansible.utils.context_objects import CLIArgs
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.tests.support.playbooks.control_clock import CLOCK
from ansible_collections.mailops.exchange.tests.support.playbooks.roles import ROOT
from ansible_collections.mailops.exchange.tests.support.playbooks.worker_internals import execute, own_run

_GET_CONNECTION = TaskExecutor._get_connection
_EXECUTE_MODULE = ActionBase._execute_module
_PROCESS_RESULTS = strategy.StrategyBase._process_pending_results
_QUEUE_TASK = strategy.StrategyBase._queue_task


class Hosts(Protocol):
    """The hosts of a run, as its tasks reach them."""

    def connect(self, connection: Any, host: str) -> None:
        """Lead a connection that Ansible has loaded to the host."""

    def working(self) -> Any:
        """Return the context of one task."""


class Crashed(BaseException):
    """A task of the collection has read an undefined variable, or raised an error that is none of Ansible's.

    Ansible makes an ordinary failure of both, which a rescue would hide, and which a test would take for a refusal.
    """


class _Said(CallbackBase):
    """Collects the messages of ``debug``."""

    def __init__(self, said: list[str]) -> None:
        super().__init__()
        self._said = said

    def v2_runner_on_ok(self, result: Any) -> None:
        if result.task.action.endswith("debug") and "msg" in result.result and not result.task.loop:
            self._said.append(f"{result.host.name}: {result.result['msg']}")

    def v2_runner_item_on_ok(self, result: Any) -> None:
        if result.task.action.endswith("debug") and "msg" in result.result:
            self._said.append(f"{result.host.name}: {result.result['msg']}")


class _Results(task_queue_manager.FinalQueue):
    """The queue from the workers. It waits for Ansible's thread to read each result, so that runs are repeatable."""

    def __init__(self) -> None:
        self._sent: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        self._read: queue.SimpleQueue[None] = queue.SimpleQueue()
        self._reading = False

    def put(self, message: Any) -> None:
        self._sent.put(pickle.dumps(message))
        if not isinstance(message, strategy.StrategySentinel):
            self._read.get(timeout=60)

    def get(self) -> Any:
        if self._reading:
            self._read.put(None)
        message = pickle.loads(self._sent.get())
        self._reading = not isinstance(message, strategy.StrategySentinel)
        return message

    def close(self) -> None:
        """Do nothing, because there is no pipe."""


def _files_of(task: Any) -> Iterator[str]:
    """Yield the file of a task, then those that import or include it. Ours are named as roles/NAME/tasks/FILE.yml."""
    while task:
        if path := task.get_path().rpartition(":")[0]:
            yield _named(path)
        task = task._parent


@cache
def _named(path: str) -> str:
    return str(Path(path).resolve()).removeprefix(f"{ROOT}/")


class _Worker:
    """Runs a task on copies of what a fork would have for itself."""

    pid = exitcode = None

    def __init__(self, run: InProcess, **given: Any) -> None:
        self._run, self._given, self._done = run, given, False

    def start(self) -> None:
        current = self._run.strategy
        # Ansible would wait for a free worker without asking for results.
        has_room = len(current._workers) >= len(self._given["task_vars"]["ansible_play_batch"])
        if current._load_name.endswith("free") and has_room and not self._run.side_by_side:
            self._run.waiting.workers[self._given["host"].name] = self
        else:
            self.work()

    def work(self) -> None:
        self._done = True
        self._run.between()
        given = self._given
        task = given["task"].copy(exclude_parent=True)
        task._parent = given["task"]._parent
        # An action that reads a task file would leave it in the cache without its templates.
        loader = copy(given["loader"])
        loader._FILE_CACHE = dict(loader._FILE_CACHE)
        execute(task, loader, given, self._run.hosts.working(), lambda: self._run.files.update(_files_of(task)))

    def is_alive(self) -> bool:
        return not self._done

    def close(self) -> None:
        """Do nothing, because there is no process."""


class _Waiting:
    """The tasks that strategy free has started, one for each host. Those of one host run until it has none left."""

    #: Rounds of the strategy without a task of that host, after which it is done. Each meta task takes one.
    PATIENCE = 20

    def __init__(self) -> None:
        self.workers: dict[str, _Worker] = {}
        self._host, self._idle = "", 0

    def work(self) -> None:
        self._idle += 1
        if self.workers and self._idle > self.PATIENCE:
            self._host = next(iter(self.workers))
        if self._host in self.workers:
            self._idle = 0
            self.workers.pop(self._host).work()


def _execute_module(action: ActionBase, *arguments: Any, **options: Any) -> dict[str, Any]:
    if action._task.action.endswith("wait_for"):
        CLOCK.wait(action._task.args["timeout"])
        return {"changed": False}
    return _EXECUTE_MODULE(action, *arguments, **options)


def _raise_if_crashed(task: Any, error: BaseException) -> None:
    causes = [error]
    while causes[-1].__cause__:
        causes.append(causes[-1].__cause__)
    undefined = any(isinstance(each, AnsibleUndefinedVariable) for each in causes)
    foreign = not all(isinstance(each, AnsibleError | AnsibleTimeoutError) for each in causes[:2])
    if (undefined or foreign) and next(_files_of(task), "").startswith("roles/"):
        raise Crashed(f"{task.get_path()}: {causes[-1]}") from error


@dataclass
class InProcess:
    """One run of a playbook.

    ``inventory`` is in the lab's format, ``extra`` has extra variables, and ``limit`` the patterns of --limit.
    ``between`` is called before each task.
    """

    inventory: Mapping[str, Any]
    hosts: Hosts
    callbacks: Sequence[CallbackBase] = ()
    check: bool = False
    extra: Mapping[str, Any] = field(default_factory=dict)
    limit: Sequence[str] | None = None
    between: Callable[[], None] = lambda: None
    side_by_side: bool = False
    waiting: _Waiting = field(default_factory=_Waiting)
    facts: dict[str, dict[str, Any]] = field(default_factory=dict)
    """Host -> what ``set_fact`` and ``register`` have set, before and after the run."""
    said: list[str] = field(default_factory=list)
    files: set[str] = field(default_factory=set)
    """Files with a task that was not skipped, and those that import or include them."""
    changed: set[str] = field(default_factory=set)
    """Hosts that Ansible's recap counts as changed."""
    failed: set[str] = field(default_factory=set)
    unreachable: set[str] = field(default_factory=set)
    status: int | None = None
    """Exit code of ansible-playbook."""
    strategy: Any = None
    """That of the current play."""

    def run(self, playbook: str | Path) -> None:
        """Run a playbook of the collection, or one given by its path, to its end."""
        path = playbook if isinstance(playbook, Path) else ROOT / "playbooks" / f"{playbook}.yml"
        with TemporaryDirectory() as folder, self._without_forks(path):
            file = Path(folder, "inventory.json")
            file.write_text(json.dumps(self.inventory), encoding="utf-8")
            loader = DataLoader()
            inventory = InventoryManager(loader, [str(file)])
            inventory.subset(context.CLIARGS["subset"])
            known = VariableManager(loader, inventory)
            known._nonpersistent_fact_cache.update(self.facts)
            executor = PlaybookExecutor([str(path)], inventory, known, loader, {})
            manager = executor._tqm
            for callback in (*self.callbacks, _Said(self.said)):
                callback._init_callback_methods()
                manager._callback_plugins.append(callback)
            self.status = int(executor.run())
            self.facts = dict(known._nonpersistent_fact_cache)
            self.changed = set(manager._stats.changed)
            self.failed, self.unreachable = set(manager._stats.failures), set(manager._stats.dark)

    def _options(self, playbook: Path) -> dict[str, Any]:
        """Return the command line, as ansible-playbook has parsed it."""
        return {
            "args": (str(playbook),),
            "check": self.check,
            "connection": "ssh",
            "extra_vars": (trust_as_template(json.dumps(self.extra, default=str)),),
            "forks": int(self.extra.get("ansible_forks", 25)),
            "start_at_task": None,
            "subset": None if self.limit is None else ",".join(self.limit),
            "syntax": False,
            "verbosity": 0,
        }

    @contextmanager
    def _without_forks(self, playbook: Path) -> Iterator[None]:
        def get_connection(executor: TaskExecutor, *arguments: Any) -> Any:
            connection = _GET_CONNECTION(executor, *arguments)
            self.hosts.connect(connection, executor._task.delegate_to or executor._host.name)
            return connection

        def process_results(*arguments: Any, **options: Any) -> Any:
            self.waiting.work()
            return _PROCESS_RESULTS(*arguments, **options)

        def queue_task(current: Any, *arguments: Any) -> None:
            self.strategy = current
            _QUEUE_TASK(current, *arguments)

        with ExitStack() as stack:
            stack.enter_context(own_run(_raise_if_crashed))
            stack.enter_context(CLOCK.for_run())
            for owner, name, value in (
                (strategy, "WorkerProcess", partial(_Worker, self)),
                (strategy.StrategyBase, "_process_pending_results", process_results),
                (strategy.StrategyBase, "_queue_task", queue_task),
                (task_queue_manager, "FinalQueue", _Results),
                (TaskExecutor, "_get_connection", get_connection),
                (ActionBase, "_execute_module", _execute_module),
                (_jinja_plugins, "datetime", SimpleNamespace(datetime=CLOCK, timezone=timezone)),
                # Ansible keeps these for its whole process, and a test may start a run within another one.
                (context, "CLIARGS", CLIArgs(self._options(playbook))),
                (variables.load_extra_vars, "extra_vars", None),
                (variables.load_options_vars, "options_vars", None),
                (AnsibleCollectionConfig, "_default_collection", None),
            ):
                stack.enter_context(patch.object(owner, name, value, create=name.endswith("_vars")))
            for number in (signal.SIGINT, signal.SIGTERM):
                stack.callback(signal.signal, number, signal.getsignal(number))
            # Ansible makes these private, so that programs started by later tests would have no standard input.
            for number in range(3):
                stack.callback(os.set_inheritable, number, os.get_inheritable(number))
            yield
