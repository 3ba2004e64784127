# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a custom task that is unreachable into a failure, so that the server is restored.

Ansible runs no ``rescue`` for a host that is unreachable, also if only the task's delegate is. So custom tasks run with
``ignore_unreachable``. Only a callback learns that one of them was unreachable. It saves that here, in the process of
ansible-playbook, whose later workers are forks and inherit it. There the filter ``unreachable_task`` reads it: the
remaining custom tasks are skipped, and the next task of the collection fails.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

FILTER = "unreachable_task"


@dataclass
class Watch:
    """The custom tasks of a run, as a callback sees them."""

    active: bool = False
    """Whether a callback is watching. Without one, ``ignore_unreachable`` would hide the problem."""
    _custom_task_names: dict[str, str] = field(default_factory=dict)
    _reasons: dict[str, str] = field(default_factory=dict)

    def task_started(self, host: str, task: Any) -> None:
        """Save the name of a task that has inherited the keyword. A task or block that sets it itself means it.

        The inherited value is a template, or its result 1 where Ansible has evaluated it with the include.
        """
        inherited = FILTER in str(task.ignore_unreachable) or str(task.ignore_unreachable) == "1"
        self._custom_task_names[host] = str(task.name or task.action) if inherited and FILTER in str(task.when) else ""

    def task_unreachable(self, host: str, result: Mapping[str, Any], delegate: Any) -> None:
        """Save the reason if the current task of a host is a custom one."""
        if name := self._custom_task_names.get(host):
            unreachable_result = next((item for item in result.get("results") or () if item.get("unreachable")), result)
            # The delegate of a loop stays a template.
            target = "its delegate" if "{" in str(delegate) else delegate or host
            self._reasons[host] = (
                f"The custom task '{name}' could not reach {target}: {unreachable_result.get('msg') or 'see above'}"
            )

    def task_failed(self, host: str) -> None:
        """Forget the reason, which has become a failure. Later custom tasks run again."""
        self._reasons.pop(host, None)

    def reason(self, host: str) -> str | None:
        """Return why a custom task of a host was unreachable, "" if none was, or None if no callback is watching."""
        return self._reasons.get(host, "") if self.active else None


WATCH = Watch()
