# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run of the timer's service that is over: everything that is known about it, and how it has ended."""

import re
from dataclasses import dataclass
from enum import Enum, auto

from ..reports.data_format import ChangeRecord
from ..reports.last_lines.summary import RECORD_HEADING
from ..reports.times import timestamp_or_default
from .run_folder import SavedRun, Stage

LAST_LINES = 15
"""So many lines of the output explain a run that has no record."""
_ERROR = re.compile(r"^(?:\[ERROR\]: |ERROR: )", re.MULTILINE)
"""How Ansible begins an error of its own: after it has read its settings, and before."""


class End(Enum):
    """How a run has ended."""

    SUCCEEDED = auto()
    FAILED = auto()
    """The record has its problems."""
    NOT_STARTED = auto()
    ABORTED = auto()
    """By an error of Ansible, after the run had begun."""
    STOPPED = auto()
    """By ``systemctl stop``, or by a shutdown."""
    KILLED = auto()
    UNKNOWN = auto()
    """It has saved no result, although it may have worked."""


@dataclass(frozen=True)
class EndedRun:
    """The facts. ``exit_code``: None after a signal. ``signal``: its name without SIG, or empty."""

    playbook: str
    ended_at: float
    exit_code: int | None
    signal: str
    output: str
    saved: SavedRun | None
    may_have_started: bool

    @property
    def end(self) -> End:
        """How it has ended. Only a run that has saved its end and has exited with 0 has succeeded."""
        stage = self.saved.status.stage if self.saved else None
        if stage is Stage.INTERRUPTED or self.signal == "TERM":
            return End.STOPPED
        if self.signal:
            return End.KILLED
        if stage is Stage.ENDED:
            return End.SUCCEEDED if self.exit_code == 0 else End.FAILED
        if stage is Stage.ABORTED:
            return End.ABORTED if self.record else End.NOT_STARTED
        return End.UNKNOWN if self.may_have_started else End.NOT_STARTED

    @property
    def record(self) -> ChangeRecord | None:
        """The record, if the run has dealt with servers."""
        return self.saved.record if self.saved and self.saved.status.has_begun else None

    @property
    def left_by_earlier_run(self) -> list[str]:
        """The servers that were out of service when they were last seen, if this run has not dealt with servers."""
        return list(self.saved.record["out_of_service"]) if self.saved and not self.record else []

    @property
    def was_waiting(self) -> bool:
        """True if ``apply`` was cut off before its maintenance window."""
        return bool(self.coming_window) and self.playbook == "apply" and self.end in (End.STOPPED, End.KILLED)

    @property
    def coming_window(self) -> str:
        """The start of the maintenance window in ISO 8601, if that is still to come."""
        opens = self.saved.status.window_opens if self.saved else None
        return timestamp_or_default(opens, "") if opens and opens > self.ended_at else ""

    @property
    def possibly_out_of_service(self) -> list[str]:
        """The servers on which a killed run may have begun a step whose result it could not save."""
        record = self.record
        if self.end is not End.KILLED or self.was_waiting or not record or not record["observed"]:
            return []
        servers = record["observed"]["servers"]
        return [host for host in servers if servers[host]["next_steps"] and host not in record["out_of_service"]]

    @property
    def last_output(self) -> list[str]:
        """The last lines of the output."""
        return _filled_lines(self.output)[-LAST_LINES:]

    @property
    def error(self) -> list[str]:
        """The first lines of Ansible's last error, or else the last line of the output."""
        parts = _ERROR.split(self.output)
        if len(parts) == 1:
            return self.last_output[-1:]
        return _filled_lines(parts[-1].partition(f"\n{RECORD_HEADING}")[0])[:LAST_LINES]


def _filled_lines(text: str) -> list[str]:
    return [line.rstrip() for line in text.splitlines() if line.strip()]
