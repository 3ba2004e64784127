# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The Performance Optimizer as a task for an operator: on a cluster node (Q278464), or without the site's answers.

It appends to a log on the computer on which it runs [V]. Therefore the size of that log is saved after the service
pack, and the optimizer is due until the size has changed, in a cluster on one of the nodes.
"""

from typing import Any

from ....exchange.servers.exchange_info import WINDOWS_KEY
from ....exchange.state_files.json_files import path_of, read_json, remove_json, write_json
from ....formats.results import FollowUp
from ....formats.state_files import SavedOptimizerLog
from ....hosts.errors import Unreadable
from ....hosts.session import Session
from ....wording.follow_up_tasks import task_for
from .server import exchange55_data

STATE_FILE = "optimizer-by-hand.json"


def mark(session: Session, update: str) -> bool:
    """Save that the optimizer is due after a newly installed service pack. Return False if that is already saved."""
    state_file = _read_state_file(session)
    if state_file is not None and state_file["update"] == update:
        return False
    write_json(session, STATE_FILE, SavedOptimizerLog(update=update, log=_log_size(session)))
    return True


def observe(session: Session) -> dict[str, Any] | None:
    """Return the ``update`` after which the optimizer is due, and whether it ``ran`` here since. None: not due."""
    state_file = _read_state_file(session)
    if state_file is None:
        return None
    log_size = _log_size(session)
    return {"update": state_file["update"], "ran": log_size not in (0, state_file["log"])}


def is_due(session: Session) -> bool:
    """Return whether the optimizer still waits for an operator on this computer."""
    observed = observe(session)
    return observed is not None and not observed["ran"]


def task_without_answers(host: str) -> FollowUp:
    """Return the operator's task on a server outside a cluster."""
    return task_for(
        host,
        "run the Performance Optimizer (perfwiz.exe), which is due after the service pack. It stops Exchange,"
        " and overwrites manual tuning. It runs unattended only with users and server_type in"
        " mailops_exchange_optimizer.",
    )


def forget(session: Session) -> None:
    """Remove the state file after the optimizer was run."""
    remove_json(session, STATE_FILE)


def _read_state_file(session: Session) -> SavedOptimizerLog | None:
    state_file = read_json(session, STATE_FILE)
    if state_file is None:
        return None
    update = state_file.get("update")
    log_size = state_file.get("log")
    if not (isinstance(update, str) and isinstance(log_size, int)):
        raise Unreadable(
            f"{path_of(session, STATE_FILE)} on {session.host} does not say which service pack requires the Performance"
            " Optimizer",
            remedy="Check the file on the host; run the Performance Optimizer manually, then delete the file",
        )
    return {"update": update, "log": log_size}


def _log_size(session: Session) -> int:
    """Return the size of the optimizer's log, or 0 if there is none."""
    root = session.registry_key(WINDOWS_KEY).value("SystemRoot", "").rstrip("\\")
    return (session.file_size(f"{root}\\{exchange55_data()['optimizer']['log']}") if root else None) or 0
