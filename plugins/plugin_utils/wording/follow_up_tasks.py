# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write and read the follow-up tasks that are compared with each other.

Results, plans and records have a task only as its text. So these beginnings stay as earlier releases have stored them.
"""

from __future__ import annotations

from collections.abc import Sequence

_BACKUP = "full backup due"
_OFFLINE_BY_SETUP = "Setup has taken it offline. "
_NODES = " (on "
_CONNECTOR_TO_UPGRADE = "the upgrade of the Active Directory Connector"
_CONNECTOR_LEFT = "Active Directory Connector "


def split_task(task: str) -> tuple[str, str]:
    """Return what a task says about whom it is for, and the rest. The first is empty if it begins with no server."""
    subject, colon, rest = task.partition(": ")
    if colon and not any(" " in name for name in _names_in(subject)):
        return subject, rest
    return "", task


def task_for(subjects: Sequence[str], text: str) -> str:
    """Return one task for several servers."""
    return f"{', '.join(subjects)}: {text}"


def with_nodes(virtual_server: str, nodes: str) -> str:
    """Return a virtual server as the subject of a task."""
    return f"{virtual_server}{_NODES}{nodes})"


def backup_task(subject: str, reason: str, *, unless: str = "") -> str:
    """Return the task to back up a server or a virtual server. ``reason``: whole sentences."""
    condition = f", unless {unless}" if unless else ""
    return f"{subject}: {_BACKUP} of all Exchange databases{condition}. {reason}"


def servers_to_back_up(task: str) -> list[str]:
    """Return the servers of a ``backup_task``, or its virtual server. Other tasks have none."""
    subject, is_backup, _rest = task.partition(f": {_BACKUP}")
    return _names_in(subject) if is_backup else []


def planned_connector_task(host: str) -> str:
    """Return the plan's task for a connector that the run leaves as it is."""
    return f"{host}: {_CONNECTOR_TO_UPGRADE} (the option connector is leave)."


def reported_connector_task(host: str, version: str, service_pack: str) -> str:
    """Return the same task from a module, which has read the connector."""
    return (
        f"{host}: {_CONNECTOR_LEFT}{version} was left as it is; "
        f"{service_pack} includes a newer one, with its own setup in its folder ADC\\I386."
    )


def server_with_old_connector(task: str) -> str:
    """Return the server of either task for a connector, or an empty text for another task."""
    host, text = split_task(task)
    return host if text.startswith((_CONNECTOR_TO_UPGRADE, _CONNECTOR_LEFT)) else ""


def offline_by_setup_task(host: str, remedy: str) -> str:
    """Return the task for a server that Setup has taken offline."""
    return f"{host}: {_OFFLINE_BY_SETUP}{remedy}"


def server_offline_by_setup(task: str) -> str:
    """Return the server of an ``offline_by_setup_task``, or an empty text for another task."""
    host, text = split_task(task)
    return host if text.startswith(_OFFLINE_BY_SETUP) else ""


def _names_in(subject: str) -> list[str]:
    virtual_server, has_nodes, _nodes = subject.partition(_NODES)
    return [virtual_server] if has_nodes else subject.split(", ")
