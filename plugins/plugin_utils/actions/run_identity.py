# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Identity of a run of ansible-playbook, for other runs on the same servers, and whether it has ended."""

import os
import socket
from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any
from uuid import UUID

from ..exchange.state_files.lock_file import ObservedLock, Run
from ..formats.host import OtherRun
from ..wording.servers import Server
from .awx import awx_variable
from .user import user

# Each run has its own folder for temporary files. Its name is a prefix, the number of the process, and random
# characters [V, ansible-core, config/manager.py, and Python's tempfile].
_PREFIX = "ansible-local-"
_RANDOM_LENGTH = 8
_PROC = Path("/proc")
_MACHINE_ID = Path("/etc/machine-id")


def this_run(folder: Path, variables: Mapping[str, Any]) -> Run:
    """Return the identity of this run.

    ``folder``: the one for temporary files. ``variables``: in a job of AWX they name the user who started it.
    """
    number = folder.name.removeprefix(_PREFIX)[:-_RANDOM_LENGTH]
    process = _process_identity(int(number)) if number.isdecimal() else ""
    node = socket.gethostname()
    job = awx_variable(variables, "job_id")
    name = sha256(f"{node} {process} {folder}".encode()).hexdigest()[:8]
    template_id = awx_variable(variables, "job_template_id")
    template_name = awx_variable(variables, "job_template_name")
    template = f"{template_id} {template_name}".strip()[:100]
    return Run(
        run=f"run-{name}",
        user=awx_variable(variables, "user_name") or user(),
        node=node,
        job=job,
        process=process or "",
        template=template,
        machine=_machine_identity(),
        boot=_boot_identity(),
    )


def has_ended(run: Run) -> bool | None:
    """Return whether the process of a run has ended, or None if the process belongs to another system."""
    system = run.process.partition("/")[0]
    number = run.process.rpartition("/")[2]
    if not system or system != _system_identity() or not number.isdecimal():
        return None
    return _process_identity(int(number)) != run.process


def is_abandoned(observed: ObservedLock, take_over: str | None = None, own: Run | None = None) -> bool:
    """Return whether the run that locked a server has ended. ``take_over``: the run that an operator declares dead."""
    lock = observed.lock
    if own and not lock.out and _is_later_job(own, lock):
        return True
    if take_over and lock.run == take_over:
        return True
    # Manual maintenance lasts without a run.
    if lock.out:
        return False
    if _is_from_earlier_boot(observed):
        return True
    # A run cannot send a heartbeat to a server while that is restarting.
    ended = has_ended(lock)
    return observed.has_timed_out if ended is None else ended


def _is_from_earlier_boot(observed: ObservedLock) -> bool:
    """Return whether this account has written the lock on this machine, which has restarted since the last heartbeat.

    A clone of a machine has the same identity, and another boot. Its heartbeats show that this is not an earlier one.
    """
    lock = observed.lock
    if not lock.machine or lock.machine != _machine_identity() or not lock.boot or _boot_identity() in ("", lock.boot):
        return False
    try:
        uptime = float((_PROC / "uptime").read_text(encoding="ascii").partition(" ")[0])
    except OSError, ValueError:
        return False
    return observed.seconds_since_heartbeat > uptime


def _is_later_job(own: Run, other: Run) -> bool:
    """Return whether AWX has started this run after the other one has ended: it runs one job of a template at a time.

    A process that is known to be alive shows that somebody has allowed concurrent jobs.
    """
    if not own.template or own.template != other.template or not (own.job.isdecimal() and other.job.isdecimal()):
        return False
    return int(own.job) > int(other.job) and has_ended(other) is not False


def is_own_maintenance(observed: ObservedLock, own: Run, out: Server) -> bool:
    """Return whether an earlier run of the same user has locked the server for the maintenance of ``out``."""
    lock = observed.lock
    return lock.is_for(out) and lock.user == own.user and has_ended(lock) is not False


def other_run(observed: ObservedLock | None, own: Run, take_over: str | None = None) -> OtherRun | None:
    """Return the other run that is working on a server, for gates and plans, or None.

    The result is that of ``ObservedLock.plain``, and ``over``: whether the other run has ended.
    """
    if observed is None or observed.lock.run == own.run:
        return None
    return {**observed.plain(), "over": is_abandoned(observed, take_over, own)}


def _process_identity(number: int) -> str | None:
    """Return a name that no other process has, anywhere: system, start and number. None: there is no such process.

    The start is counted in ticks of the clock since the system started [V, proc(5)].
    """
    try:
        stat = (_PROC / str(number) / "stat").read_text(encoding="utf-8", errors="replace")
        # The program's name stands in brackets before the rest, and can contain anything.
        start = stat.rpartition(")")[2].split()[19]
    except OSError, IndexError:
        return None
    return f"{_system_identity()}/{start:0>12}/{number:010}"


def _machine_identity() -> str:
    """Return a text for this machine and account, or "" if the machine has no identity, as in most containers.

    The identity must not leave the machine, except as a hash for one purpose [V, machine-id(5)].
    """
    identity = _read_identifier(_MACHINE_ID)
    return _hash(f"mailops.exchange {identity} {socket.gethostname()} {os.getuid()}") if identity else ""


def _boot_identity() -> str:
    """Return a text for this start of the system, or "" if it has none."""
    identity = _read_identifier(_PROC / "sys/kernel/random/boot_id")
    return _hash(identity) if identity else ""


def _read_identifier(path: Path) -> str:
    try:
        return UUID(path.read_text(encoding="ascii").strip()).hex
    except OSError, ValueError:
        return ""


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:12]


def _system_identity() -> str:
    """Return a text for this start of the system and for the processes that can be seen here.

    A container has processes of its own, and some systems hide those of other users.
    """
    try:
        boot = (_PROC / "sys/kernel/random/boot_id").read_text(encoding="ascii").strip()
        namespace = (_PROC / "self/ns/pid").readlink()
    except OSError, ValueError:
        return ""
    return _hash(f"{boot} {namespace} {os.getuid()}")
