# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Call the collection's real actions for the conductor, which has no task objects of Ansible."""

import importlib
from collections.abc import Mapping
from contextlib import closing
from functools import cache
from types import SimpleNamespace
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.playbook_starts import PLAYBOOKS
from ansible_collections.mailops.exchange.tests.support.playbooks.real_actions import Actions


@cache
def _action(name: str) -> type[Any]:
    module = name.removeprefix("mailops.exchange.")
    found = importlib.import_module(f"ansible_collections.mailops.exchange.plugins.action.{module}")
    return found.ActionModule


_LOADER = DataLoader()


class _Templated:
    """A templar for variables that are already evaluated."""

    def copy_with_new_env(self, **unused: Any) -> _Templated:
        """Return the same templar for other variables."""
        return self

    def template(self, value: Any) -> Any:
        """Return the value unchanged."""
        return value


class DirectCalls:
    """Calls actions for the hosts of a lab. ``inventory``: host -> variables."""

    def __init__(self, hosts: Actions, inventory: Mapping[str, dict[str, Any]]) -> None:
        self._hosts, self._inventory = hosts, inventory
        self._connections: dict[str, Any] = {}

    def do(
        self, action: str, seen: Mapping[str, Any], delegated: str | None, arguments: dict[str, Any], check: bool
    ) -> dict[str, Any]:
        """See ``conductor.Doer``."""
        host = delegated or seen["inventory_hostname"]
        if action == "raw":
            return {"changed": False, "skipped": True} if check else self._raw(host, seen, arguments["line"])
        made = self.make(action, host, delegated, arguments, check)
        with self._hosts.working():
            return dict(made.run(task_vars=seen))

    def make(self, action: str, host: str, delegated: str | None, arguments: dict[str, Any], check: bool) -> Any:
        """Return the action for a task of the collection's own playbooks."""
        task = SimpleNamespace(
            args=arguments,
            async_val=0,
            check_mode=check,
            diff=False,
            action=action,
            delegate_to=delegated,
            module_defaults=[],
            get_search_path=lambda: [],
            get_path=lambda: f"{PLAYBOOKS}/apply.yml:1",
        )
        if host not in self._connections:
            self._connections[host] = self._connection(host)
        return _action(action)(task, self._connections[host], PlayContext(), _LOADER, _Templated(), None)

    def _raw(self, host: str, seen: Mapping[str, Any], line: str) -> dict[str, Any]:
        """Run a command line as ansible.builtin.raw does, with the task's own timeout."""
        timeout = seen.get("mailops_exchange_command_timeout", 7200)
        with self._hosts.working(), closing(self._connection(host, mailops_exchange_command_timeout=timeout)) as link:
            code, output, _errors = link.exec_command(line)
        failure = {"failed": True, "msg": "non-zero return code"} if code else {}
        return {"changed": True, "rc": code, "stdout": output.decode(), **failure}

    def _connection(self, host: str, **more: Any) -> Any:
        """Return the real connection plugin, with the options that Ansible would set."""
        variables = {**self._inventory[host], **more, "inventory_hostname": host}
        if "ansible_connection" not in variables:
            return SimpleNamespace(transport="local", become=None, _shell=SimpleNamespace(tmpdir=None))
        connection = connection_loader.get(variables["ansible_connection"], PlayContext())
        connection.set_options(var_options=variables)
        self._hosts.connect(connection, host)
        return connection
