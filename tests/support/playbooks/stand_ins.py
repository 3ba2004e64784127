# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run plays by Ansible without a lab, to test task files alone. A test answers for the collection's modules."""

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import yaml

from ansible.plugins.callback import CallbackBase
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.action import ControlAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.results import plain
from ansible_collections.mailops.exchange.tests.support.playbooks.imitated_ansible import Doer
from ansible_collections.mailops.exchange.tests.support.playbooks.in_process import InProcess

NO_HOSTS = SimpleNamespace(connect=lambda connection, host: None, working=nullcontext)


class Failures(CallbackBase):
    """Collects the messages of the failed tasks that do not ignore their errors."""

    def __init__(self, messages: list[str]) -> None:
        super().__init__()
        self._messages = messages

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        """Save the message."""
        if not ignore_errors:
            self._messages.append(result.result["msg"])


def run_plays(
    plays: Sequence[Mapping[str, Any]], inventory: Mapping[str, Any], doer: Doer | None = None, **options: Any
) -> InProcess:
    """Run plays, in which ``doer`` answers for every module of the collection. ``options``: see ``InProcess``."""

    def run(action: ControlAction, tmp: Any = None, task_vars: Any = None) -> dict[str, Any]:
        assert doer, f"nothing answers for {action._task.action}"
        task = action._task
        return doer.do(task.action, task_vars, task.delegate_to, plain(task.args), task.check_mode)

    executor = InProcess(inventory, NO_HOSTS, **options)
    with TemporaryDirectory() as folder, patch.object(ControlAction, "run", run):
        playbook = Path(folder, "plays.yml")
        # Ansible has no hostvars for the hosts of its first play.
        written = [{"gather_facts": False, **play} for play in ({"hosts": "localhost"}, *plays)]
        playbook.write_text(yaml.safe_dump(written, sort_keys=False), encoding="utf-8")
        executor.run(playbook)
    return executor
