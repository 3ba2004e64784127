# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: run one of several other actions, so that a loop can run them with one logon."""

from __future__ import annotations

import copy
from contextlib import suppress
from functools import cache
from typing import Any, cast

from ansible.plugins.loader import action_loader

from ..plugin_utils.actions.action import ControlAction
from ..plugin_utils.actions.arguments import drop_empty_strings, validate_arguments
from ..plugin_utils.actions.specification import specification

MODULES: tuple[str, ...] = tuple(specification("carry_out")["module"]["choices"])
_open_connections: list[Any] = []
"""Connection of the previous item. If a loop delegates its items to several hosts, Ansible closes only the last one."""


@cache
def _load_action(module: str) -> Any:
    return action_loader.get(f"mailops.exchange.{module}", class_only=True)


class ActionModule(ControlAction):
    """Runs the task unchanged by the other action, with a connection that keeps its session for the next item."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the other action."""
        validated, errors = validate_arguments(self.spec, drop_empty_strings(self.spec, self._task.args), self.rules)
        if errors:
            # The base class reports the mistakes, without showing options that may be passwords.
            return super().run(task_vars=task_vars)

        for earlier_connection in _open_connections:
            if earlier_connection is not self._connection:
                earlier_connection.close()
        _open_connections[:] = [self._connection]

        # Ansible would not close a connection beside its own at the end of the loop, so that one ends with each item.
        self._own_connection = (
            self._switch_to_own_connection(self._variables_of_host(task_vars or {})) or self._own_connection
        )
        connection: Any = self._connection
        connection.lasting = True

        task = copy.copy(self._task)
        task.action = f"mailops.exchange.{validated['module']}"
        task.args = {**self._module_defaults(task.action), **validated["options"]}
        action_arguments = (self._connection, self._play_context, self._loader, self._templar, self._shared_loader_obj)
        return cast(
            "dict[str, Any]", _load_action(validated["module"])(task, *action_arguments).run(task_vars=task_vars)
        )

    def _module_defaults(self, action: str) -> dict[str, Any]:
        """Return the ``module_defaults`` of a play for the other action. The innermost ones that name it apply."""
        for defaults in reversed(self._task.module_defaults or []):
            if action in defaults:
                return dict(self._templar.template(defaults[action]))
        return {}


for _module in MODULES:
    # Load them in ansible-playbook itself. The workers are forks, and inherit them.
    with suppress(Exception):
        _load_action(_module)
