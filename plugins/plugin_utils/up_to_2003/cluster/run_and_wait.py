# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a command of cluster.exe, and reads the cluster until the command has taken effect."""

import math
from collections.abc import Callable, Hashable
from dataclasses import dataclass
from typing import Literal

from ...hosts.console.commands import switch
from ...hosts.errors import CommandFailed, ConnectionLost, NotAnswering, Unreachable, WaitTimeout
from ...hosts.session import Output, Session
from ...hosts.wait import ProgressReporter
from .exit_codes import command_error, explain_code
from .state_reader import InconsistentReading

GRACE_SECONDS = 105.0
"""Seconds that cluster.exe may take beyond its own wait before the run stops waiting for it."""
STABLE_READINGS = 3
"""Number of equal readings in a row after which an unwanted state counts as final."""
MAX_LOST_CONNECTIONS = 3
"""Number of times that a command is repeated after a lost connection."""
LONG_WAIT_SECONDS = 120.0
"""Seconds after which a transient state is read less often, because it can last for hours."""
SLOW_POLL_SECONDS = 30.0
"""Seconds between two readings after that time."""
TRANSIENT_ERRORS: tuple[type[Exception], ...] = (NotAnswering, InconsistentReading, Unreachable)
"""Errors of a reading that do not end the wait."""


@dataclass(frozen=True)
class Reading:
    """Result of one reading."""

    verdict: Literal["done", "pending", "unchanged", "bad"]
    """``unchanged``: as before the command."""
    snapshot: Hashable
    """What has to be equal in two readings for them to count as the same."""
    detail: str
    """The state in words."""
    remedy: str = ""
    """What the operator can do about a bad reading."""


def run_and_wait(
    session: Session,
    line: str,
    read_status: Callable[[], Reading],
    *,
    what: str,
    awaited: str,
    timeout: float,
    with_wait_switch: bool = True,
    hint: str = "",
) -> Reading:
    """Run the command ``line``, and read the cluster with ``read_status`` until that returns ``done``.

    ``what``: the work, as in "bringing EVS1 online". ``awaited``: its result, as in "waiting for EVS1 to come online".

    ``with_wait_switch``: let cluster.exe wait for the end of its work, with all the time that is left. When its wait is
    over it cancels the command [V, cc783967, cc785087], and no document says whether the cluster then interrupts the
    work. ``hint``: an explanation that is shown if this takes long.

    The exit code after such a wait is not documented either, so only readings count. A command is repeated only if no
    state is transient and the state is the same as before, either after an exit code for a temporary problem or after
    the connection was lost during the command.

    Raises ``CommandFailed`` if cluster.exe refuses the command or another state than the wanted one persists, and
    ``WaitTimeout`` after the timeout. A transient state is never a failure, however long it lasts: when a virtual
    server comes online on a new version, its store first upgrades the databases.
    """
    lost_connections = 0
    failed_output: Output | None = None
    done_despite_failure: Reading | None = None
    reporter = ProgressReporter(awaited, timeout, session.clock, session.progress)
    # A simulated wait takes no time, and needs no explanation.
    pending_hints = [hint] if hint and not session.clock.waits_take_no_time else []

    def report_progress() -> None:
        reporter.report_if_due()
        if pending_hints and session.clock.now() - reporter.start > LONG_WAIT_SECONDS:
            session.progress(pending_hints.pop())

    def run_command() -> str:
        """Run the command. Return the kind of its exit code (done, pending, retry, failed), or ``lost``."""
        nonlocal lost_connections, failed_output, done_despite_failure
        seconds_left = max(math.ceil(timeout - (session.clock.now() - reporter.start)), 1)
        try:
            output = session.run(
                f"{line} {switch('wait', seconds_left)}" if with_wait_switch else line,
                changes=True,
                timeout=(seconds_left if with_wait_switch else 0) + GRACE_SECONDS,
                meanwhile=report_progress,
            )
        except ConnectionLost:
            session.reconnect()
            lost_connections += 1
            session.progress(f"the connection was lost while {what}; checking its result")
            return "lost"
        except WaitTimeout:
            # The command hangs, but may have done its work all the same.
            return "pending"

        code = explain_code(output)
        if code.kind == "failed":
            # The work may have been done before, or the state may still be transient. A reading decides.
            failed_output = output
            try:
                reading = read_status()
            except TRANSIENT_ERRORS:
                return "failed"
            if reading.verdict == "unchanged":
                raise command_error(f"{what}: {reading.detail}", output)
            if reading.verdict == "done":
                done_despite_failure = reading
        if code.kind == "retry":
            session.progress(f"{what}: {code.meaning}; trying again")
        return code.kind

    outcome = run_command()
    if done_despite_failure:
        return done_despite_failure
    last_snapshot: Hashable = None
    equal_readings = 0

    def poll() -> Reading | None:
        nonlocal outcome, last_snapshot, equal_readings
        reading = read_status()
        equal_readings = equal_readings + 1 if reading.snapshot == last_snapshot else 1
        last_snapshot = reading.snapshot
        if reading.verdict == "done":
            return reading

        may_repeat = outcome == "retry" or (outcome == "lost" and equal_readings > 1)
        if reading.verdict == "unchanged" and may_repeat:
            if outcome == "lost" and lost_connections > MAX_LOST_CONNECTIONS:
                raise CommandFailed(
                    f"{what}: the connection was lost each time; {reading.detail}", remedy=reading.remedy
                )
            outcome = run_command()
            equal_readings = 0
        elif reading.verdict != "pending" and equal_readings >= STABLE_READINGS:
            if failed_output is not None:
                raise command_error(f"{what}: {reading.detail}", failed_output)
            raise CommandFailed(f"{what}: {reading.detail}", remedy=reading.remedy)
        elif reading.verdict == "pending" and session.clock.now() - reporter.start > LONG_WAIT_SECONDS:
            session.clock.sleep(max(SLOW_POLL_SECONDS - session.poll_interval, 0.0))
        return None

    return session.wait(poll, what=awaited, timeout=timeout, tolerate=TRANSIENT_ERRORS, reporter=reporter)
