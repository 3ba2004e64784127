# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state file of an attempt to install an update. It is saved before Setup, and is open until its verdict.

The first line has the boot stamp of Windows, and each further line is ``name: value``. Releases up to 1.8.0 have
written only the first line, which says that a restart may be due.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Literal, get_args

from ...formats.states import START_TYPES, StartType
from ...hosts import logs
from ...hosts.boot_times import boot_epoch
from ...hosts.errors import Unreadable
from ...hosts.session import Session

STATE_FILE = "by-hand.txt"
ATTENDANT = "MSExchangeSA"
Stage = Literal["command", "operator", "restart_due", "unknown"]
"""Who runs the Setup of an open attempt. ``restart_due``: only that is left. ``unknown``: the older format."""


@dataclass(frozen=True)
class Attempt:
    """A server right before its Setup: what the verdict needs, and cannot read afterwards."""

    boot_stamp: str
    """The start of Windows under which Setup runs, as far as a run has seen."""
    stage: Stage = "unknown"
    service_pack: int = 0
    was_shown: bool = False
    """True if the server showed the update already, so that its version proves nothing."""
    was_restart_pending: bool = False
    pending_files: int = 0
    """The number of files that waited for a restart."""
    terminal_services: bool = False
    """True if a restart is due unless Setup is seen in the console session."""
    stops_exchange: bool = False
    """True if the prompt has the command that stops Exchange."""
    log_positions: Mapping[str, int] = field(default_factory=dict)
    """Path of a log -> its number of lines. A job has files of its own for that."""
    scanners: Mapping[str, StartType] = field(default_factory=dict)
    """The mail scanners that the prompt stops, with their start types."""
    called_at: int = 0
    """The server's time at the call or the job's start, in epoch seconds. Release 1.9.0 does not save it."""
    about: str = ""
    """Build and KB article of a security update that the server lacked, for runs without its catalogue entry."""
    has_confirmation_file: bool = False
    """True if that file was written before Setup, so that its absence is a proof. Release 1.14.0 has written none."""
    failed_late: bool = False
    """With ``restart_due``: True if Setup of a cumulative update has failed behind its last role."""

    @property
    def is_open(self) -> bool:
        """True until a run has saved its verdict."""
        return self.stage in ("command", "operator")

    def after_restart(self, boot_stamp: str) -> Attempt:
        """Return the attempt after a restart that came before Setup, and has ended what was pending."""
        return replace(self, boot_stamp=boot_stamp, was_restart_pending=False, pending_files=0)


def path(session: Session, key: str) -> str:
    """Return the path of an update's state file."""
    return f"{session.run_path(key)}\\{STATE_FILE}"


def read(session: Session, key: str) -> Attempt | None:
    """Return the last attempt at an update, or None. Raises Unreadable."""
    return parse(session.read_text(path(session, key)), path(session, key))


def save(session: Session, key: str, attempt: Attempt) -> None:
    """Save an attempt in place of the last one."""
    if session.run_path(key) not in session.existing_folders:
        session.make_dir(session.run_path(key))
    session.write_text(path(session, key), to_lines(attempt))


def forget(session: Session, key: str) -> None:
    """Delete the state file."""
    session.delete(path(session, key))


def has_log_changed(session: Session, attempt: Attempt) -> bool:
    """Return whether a log has another number of lines than at the operator's call."""
    positions = attempt.log_positions
    return bool(positions) and logs.line_counts(session, list(positions)) != list(positions.values())


def is_unanswered(session: Session, key: str) -> bool:
    """Return whether an operator was called, and has neither written to Setup's log nor stopped Exchange since."""
    attempt = read(session, key)
    if attempt is None or attempt.stage != "operator" or has_log_changed(session, attempt):
        return False
    stopped_by_prompt = session.services([ATTENDANT]) if attempt.stops_exchange else {}
    return all(service.state == "running" for service in stopped_by_prompt.values())


def to_lines(attempt: Attempt) -> list[str]:
    """Return the lines of the state file."""
    numbers = {name: int(value) for name, value in vars(attempt).items() if value and isinstance(value, int)}
    return [
        attempt.boot_stamp,
        f"stage: {attempt.stage}",
        *(f"{name}: {number}" for name, number in numbers.items()),
        *([f"about: {attempt.about}"] if attempt.about else []),
        *(f"log: {count} {log}" for log, count in attempt.log_positions.items()),
        *(f"scanner: {start_type} {name}" for name, start_type in attempt.scanners.items()),
    ]


def parse(text: str | None, file: str) -> Attempt | None:
    """Return the attempt in the text of a state file, or None if that is missing or empty. Raises Unreadable."""
    lines = [line.strip() for line in (text or "").splitlines() if line.strip()]
    if not lines:
        return None
    try:
        boot_epoch(lines[0])
        return _from_lines(lines[0], lines[1:])
    except (KeyError, ValueError, Unreadable) as error:
        raise Unreadable(
            f"{file} is not a valid state file: {str(error)[:100]}",
            remedy="Check in the installer's log that Setup has succeeded and needs no restart, then delete the file",
        ) from None


def _from_lines(boot_stamp: str, lines: list[str]) -> Attempt:
    stages: dict[str, Stage] = {stage: stage for stage in get_args(Stage)}
    start_types: dict[str, StartType] = {start_type: start_type for start_type in START_TYPES}
    pairs = [line.split(": ", 1) for line in lines]
    values = dict(pairs)

    def number(name: str) -> int:
        return int(values.get(name, 0))

    def rows(name: str) -> list[list[str]]:
        return [value.split(" ", 1) for key, value in pairs if key == name]

    return Attempt(
        boot_stamp,
        stages[values["stage"]] if lines else "unknown",
        service_pack=number("service_pack"),
        was_shown=bool(number("was_shown")),
        was_restart_pending=bool(number("was_restart_pending")),
        pending_files=number("pending_files"),
        terminal_services=bool(number("terminal_services")),
        stops_exchange=bool(number("stops_exchange")),
        log_positions={log: int(count) for count, log in rows("log")},
        scanners={name: start_types[start_type] for start_type, name in rows("scanner")},
        called_at=number("called_at"),
        about=values.get("about", ""),
        has_confirmation_file=bool(number("has_confirmation_file")),
        failed_late=bool(number("failed_late")),
    )
