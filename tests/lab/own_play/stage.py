# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab in the state right before one task of an example, on which that task is tried in many ways.

The real actions are called without a playbook. The lab is arranged anew only after a task has changed it.
"""

import errno
import os
import shutil
import socket
from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, chdir, contextmanager
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any
from unittest.mock import patch

from jinja2 import Environment, StrictUndefined

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.results import plain
from ansible_collections.mailops.exchange.tests.lab.own_play.examples import (
    WHERE,
    at_site,
    examples,
    provide_files_and_vault,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.imitated_ansible import variables_of
from ansible_collections.mailops.exchange.tests.support.playbooks.real_actions import Actions
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import site
from ansible_collections.mailops.exchange.tests.support.sessions.direct_calls import DirectCalls

OURS = "mailops.exchange."
Vary = Callable[[dict[str, Any]], dict[str, Any]]


@dataclass
class Outcome:
    result: dict[str, Any]
    changes: list[str]
    """The calls that have changed the lab."""
    seconds: float
    """By the lab's clock."""
    final: dict[str, Any]
    """The servers, groups and databases afterwards, as the referee sees them."""


class _HostVars(dict[str, Any]):
    """Ansible's ``hostvars``, for an inventory without templates."""

    raw_get = dict.get


class Stage:
    """The task at ``position`` in the example ``number`` of a module."""

    def __init__(self, module: str, number: int, position: int, folder: Path) -> None:
        self.module = module
        self._estate, self._host = WHERE[module][number]
        self._text = examples(module)[number]
        self._position = position
        self._folders = (folder / str(index) for index in count())
        self._stack = ExitStack()
        self._is_arranged = False

    def close(self) -> None:
        self._stack.close()
        self._is_arranged = False

    @property
    def servers(self) -> Collection[str]:
        return self._estate["hosts"].keys()

    @property
    def arguments(self) -> dict[str, Any]:
        self._arrange()
        return self._arguments

    def options(self, vary: Vary = dict, without: Collection[str] = ()) -> dict[str, Any] | None:
        """Return the options with which the module would begin its work, or None if it refuses the arguments.

        ``without``: variables that the inventory is to lack.
        """
        arguments = vary(self.arguments)
        variables = {name: value for name, value in self._variables.items() if name not in without}
        return self._options_of(self._make(self._task, arguments), variables)

    def delegated_options(self, **of_server: Any) -> dict[str, Any] | None:
        """Return the same if localhost, which has no settings, delegates the task. ``of_server``: more variables."""
        arguments = self.arguments
        server = self._task.get("delegate_to", self._host)
        delegated = {**self._variables, **of_server}
        hostvars = _HostVars({**delegated.pop("hostvars"), server: delegated})
        variables = {
            "inventory_hostname": "localhost",
            "groups": delegated["groups"],
            "hostvars": hostvars,
            "ansible_delegated_vars": {server: delegated},
        }
        return self._options_of(self._make({**self._task, "delegate_to": server}, arguments), variables)

    @staticmethod
    def _options_of(action: Any, variables: dict[str, Any]) -> dict[str, Any] | None:
        reached = []
        action._attempt = lambda options: reached.append(options) or {}
        action.run(task_vars=variables)
        return reached[0] if reached else None

    def run(self, vary: Vary = dict, *, check: bool = False) -> Outcome:
        return self._observe(vary(self.arguments), check=check)

    def run_again(self) -> Outcome:
        """Run the task on the lab as the last run has left it."""
        return self._observe(self._arguments)

    def run_unreachable(self, *, check: bool) -> Outcome:
        """Run the task once more: its server is switched off, and nobody has changed it recently."""
        self._is_arranged = False
        for marks in ("home", "changed-hosts"):
            shutil.rmtree(self._folder / marks, ignore_errors=True)
        world = self._site.lab.world
        with world.clock.lock:
            world.hosts[self._task.get("delegate_to", self._host)].crash(comes_back=False)
        return self._observe(self._arguments, check=check)

    def _observe(self, arguments: dict[str, Any], *, check: bool = False) -> Outcome:
        world = self._site.lab.world
        calls = len(world.journal.entries)
        began = world.clock.now()
        was_arranged, self._is_arranged = self._is_arranged, False
        result = self._call(self._task, arguments, check=check)
        changes = [str(call) for call in world.journal.entries[calls:] if call["changes"]]
        self._is_arranged = was_arranged and not changes and (check or not result["changed"])
        return Outcome(result, changes, world.clock.now() - began, world.referee.report()["final"])

    def _arrange(self) -> None:
        if self._is_arranged:
            return
        self.close()
        self._start_lab()
        *earlier, self._task = at_site(self._text, self._site, self._folder)[: self._position + 1]
        for task in earlier:
            if "ansible.builtin.import_role" in task:
                self._arguments = self._render_by_ansible(earlier)
                break
            for item in task.get("loop", [None]) if _module_of(task) else ():
                self._variables["item"] = item
                result = self._call(task, self._arguments_of(task))
                assert not result["failed"], result
                self._variables[task.get("register", "_")] = result
        else:
            self._arguments = self._arguments_of(self._task)
        self._is_arranged = True

    def _start_lab(self) -> None:
        folder = self._folder = next(self._folders)
        folder.mkdir()
        # Kerberos must not look for the KDC of the lab's realm.
        (folder / "krb5.conf").write_text("[libdefaults]\ndns_lookup_kdc = false\ndns_canonicalize_hostname = false\n")
        enter = self._stack.enter_context
        enter(chdir(folder))
        enter(patch.dict(os.environ, ANSIBLE_HOME=str(folder / "home"), KRB5_CONFIG=str(folder / "krb5.conf")))
        self._site = enter(site(self._estate, folder))
        if "host_restart:" in self._text and "update_install:" not in self._text:
            self._site.bench.may_break(8, because="the example restarts the server without an update")

        enter(_reaching_only({listener.getsockname() for listener in self._site.lab._loopback._listeners}))
        hostvars = variables_of(self._site.bench._inventory)
        self._hosts = Actions(self._site.lab, name="ansible-local-1")
        self._calls = DirectCalls(self._hosts, hostvars)
        self._variables = {
            **hostvars[self._host],
            **provide_files_and_vault(self._site, folder),
            "inventory_hostname": self._host,
            "hostvars": _HostVars(hostvars),
            "groups": {"all": list(hostvars), "exchange_servers": list(self.servers)},
        }

    def _arguments_of(self, task: dict[str, Any]) -> dict[str, Any]:
        arguments = _render(task[_module_of(task)] or {}, self._variables)
        if "servers" in arguments and "user" in arguments:
            # The setting does not count for such a task, and the lab has neither port 80 nor Kerberos.
            return {**self._site.shell, **arguments}
        return arguments

    def _render_by_ansible(self, earlier: list[dict[str, Any]]) -> dict[str, Any]:
        keep = {"ansible.builtin.set_fact": {"arguments": self._task[OURS + self.module]}}
        return plain(self._site.run(self._host, [*earlier, keep]).succeeded().last["ansible_facts"]["arguments"])

    def _make(self, task: dict[str, Any], arguments: dict[str, Any], *, check: bool = False) -> Any:
        delegate = task.get("delegate_to")
        action = self._calls.make(_module_of(task), delegate or self._host, delegate, arguments, check)
        vars(action._task).update(diff=True, when=[], get_path=lambda: f"{self._folder}/site.yml:1")
        return action

    def _call(self, task: dict[str, Any], arguments: dict[str, Any], *, check: bool = False) -> dict[str, Any]:
        action = self._make(task, arguments, check=check)
        with self._hosts.working():
            return action.run(task_vars=self._variables)


def _module_of(task: dict[str, Any]) -> str:
    return next((key for key in task if key.startswith(OURS)), "")


def _render(value: Any, variables: dict[str, Any]) -> Any:
    if isinstance(value, dict):
        return {key: _render(item, variables) for key, item in value.items()}
    if isinstance(value, list):
        return [_render(item, variables) for item in value]
    if isinstance(value, str) and value.startswith("{{"):
        return Environment(undefined=StrictUndefined).compile_expression(value[2:-2])(variables)
    return value


@contextmanager
def _reaching_only(listeners: Collection[tuple[str, int]]) -> Iterator[None]:
    """Keep every connection within the lab. Without its address or port, a task would try the default one."""
    real_connect = socket.socket.connect
    real_resolve = socket.getaddrinfo

    def connect(link: socket.socket, address: Any) -> None:
        if tuple(address[:2]) not in listeners:
            raise ConnectionRefusedError(errno.ECONNREFUSED, "Connection refused")
        real_connect(link, address)

    def resolve(host: str, *arguments: Any, **options: Any) -> Any:
        if host not in dict(listeners):
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return real_resolve(host, *arguments, **options)

    with patch.object(socket.socket, "connect", connect), patch.object(socket, "getaddrinfo", resolve):
        yield
