# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make follow-up tasks, and put them into words. A task keeps its values until it is shown."""

from collections.abc import Iterable, Sequence
from typing import TypedDict

from ..formats.results import FollowUp, FollowUpTopic


class FollowUpKeys(TypedDict):
    """The follow-up tasks of a result or a record."""

    due: list[str]
    """As sentences, for users."""
    follow_ups: list[FollowUp]


def task_for(server: str, text: str, topic: FollowUpTopic | None = None) -> FollowUp:
    """Return a task for a server or a virtual server. ``text``: what follows its name and a colon."""
    task: FollowUp = {"servers": [server], "text": text}
    return {**task, "topic": topic} if topic else task


def as_tasks(tasks: Iterable[FollowUp | str]) -> list[FollowUp]:
    """Return tasks, with each text as a task without servers."""
    return [{"servers": [], "text": task} if isinstance(task, str) else task for task in tasks]


def backup_task(server: str, reason: str, *, unless: str = "") -> FollowUp:
    """Return the task to back up a server or a virtual server. ``reason``: whole sentences."""
    condition = f", unless {unless}" if unless else ""
    return task_for(server, f"full backup due of all Exchange databases{condition}. {reason}", "backup")


def describe_task(task: FollowUp) -> str:
    """Return a task as a sentence."""
    return f"{_describe_servers(task)}: {task['text']}" if task["servers"] else task["text"]


def follow_up_keys(tasks: Iterable[FollowUp | str]) -> FollowUpKeys:
    """Return the keys under which a result or a record has its tasks."""
    follow_ups = as_tasks(tasks)
    return {"due": [describe_task(task) for task in follow_ups], "follow_ups": follow_ups}


def merge_equal_tasks(tasks: Sequence[FollowUp]) -> list[str]:
    """Return the tasks as sentences, with one for all servers that have the same ("mbx1, mbx2: full backup due")."""
    servers_by_text: dict[str, list[str]] = {}
    for task in tasks:
        servers_by_text.setdefault(task["text"], []).append(_describe_servers(task))
    return [f"{', '.join(servers)}: {text}" if all(servers) else text for text, servers in servers_by_text.items()]


def _describe_servers(task: FollowUp) -> str:
    names = ", ".join(task["servers"])
    return f"{names} (on {task['nodes']})" if "nodes" in task else names
