# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of a run that the callback of the change record does not watch.

Each task has a process of its own, so the results wait in Ansible's temporary folder until the run's last task.
"""

import fcntl
import json
from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ansible.utils.display import Display

from ..formats.states import TaskStatus
from ..reports.times import to_timestamp
from ..run.progress import RUN
from ..run.run_state import RunState
from .ansible_config import temporary_folder
from .custom_tasks.unreachable_tasks import WATCH


def save_result(action: str, task: Any, result: Mapping[str, Any], variables: Mapping[str, Any]) -> None:
    """Save a result without secrets, and warn of its follow-up tasks, because the run may never reach its end."""
    if WATCH.active or not variables.get(RUN):
        return
    for text in _unshown_follow_up_tasks(result):
        Display().warning(f"Follow-up task: {text}")

    finished_task = {
        "action": action,
        "host": variables.get("inventory_hostname", "localhost"),
        "delegate": task.delegate_to,
        "status": _status_in_successful_run(result),
        "check_mode": bool(task.check_mode),
        "received": to_timestamp(datetime.now(UTC)),
    }
    try:
        with _path(variables).open("a", encoding="utf-8") as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            file.write(f"{json.dumps([finished_task, result])}\n")
    except OSError as error:
        Display().warning(f"The summary at the end of this run will not be complete: {error}")


def load_results(variables: Mapping[str, Any]) -> list[tuple[dict[str, Any], dict[str, Any]]]:
    """Return each task of this run with its result, in their order. Raises OSError, ValueError."""
    with _path(variables).open(encoding="utf-8") as file:
        return [tuple(json.loads(line)) for line in file]


def _unshown_follow_up_tasks(result: Mapping[str, Any]) -> list[str]:
    return [text for text in result.get("due", ()) if text not in result.get("warnings", ())]


def _status_in_successful_run(result: Mapping[str, Any]) -> TaskStatus:
    return "ignored" if result.get("failed") or result.get("unreachable") else "ok"


def _path(variables: Mapping[str, Any]) -> Path:
    return temporary_folder() / f"results-{RunState.of(variables.get(RUN)).began}.jsonl"
