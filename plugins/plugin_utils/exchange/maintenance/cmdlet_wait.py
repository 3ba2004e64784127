# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The wait for the cmdlets that end a maintenance.

After a restart, IIS may need minutes until it serves remote PowerShell, and a domain controller may restart in the same
night. Giving up restores nothing, because the rescue needs the same cmdlets.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from ...cmdlets.cmdlet_errors import NoAnswer, may_be_temporary
from ...hosts.errors import HostError, WaitTimeout, sentence
from ...hosts.session import Session
from ...wording.durations import format_wait

TIMEOUT = 1800.0
"""Seconds for each server, which all tasks of a run share."""
_INTERVAL = 20.0


@dataclass
class CmdletWait:
    """The wait of one server that returns to service."""

    session: Session
    manual_commands: Sequence[str] = ()
    """The commands that end the maintenance of our state file. Without any, nothing waits."""
    has_snap_in: bool = False
    """True if the snap-in replaces a shell that does not answer, so that this is not waited for."""
    before_retry: Callable[[], object] = lambda: None
    has_waited: bool = False

    def run[T](self, cmdlets: Callable[[], T]) -> T:
        """Return the result of repeatable ``cmdlets``, and retry them after an error that may be temporary.

        Raises their last error when the time is over.
        """
        try:
            return cmdlets()
        except HostError as error:
            if not self._may_retry(error):
                raise
            if self._used_seconds() >= TIMEOUT:
                raise _after_timeout(error) from None
            return self._retry(cmdlets, error)

    def _retry[T](self, cmdlets: Callable[[], T], last_error: HostError) -> T:
        session = self.session
        used_seconds = self._used_seconds()
        seconds_left = TIMEOUT - used_seconds
        self._announce(last_error, seconds_left)
        self.has_waited = True

        def attempt() -> tuple[T] | None:
            nonlocal last_error
            self.before_retry()
            try:
                return (cmdlets(),)
            except HostError as error:
                if not self._may_retry(error):
                    raise
                last_error = error
                return None

        began_at = session.clock.now()
        try:
            return session.wait(attempt, what="Exchange's cmdlets to work", timeout=seconds_left, interval=_INTERVAL)[0]
        except WaitTimeout:
            raise _after_timeout(last_error) from None
        finally:
            session.run_facts.save(self._fact, str(used_seconds + session.clock.now() - began_at).encode())

    def _announce(self, error: HostError, seconds: float) -> None:
        lines = [
            f"maintenance mode cannot end yet: {sentence(error.message)} Retrying for up to {format_wait(seconds)}."
        ]
        if not self.has_waited:
            lines.append("  To end maintenance mode manually, run in the Exchange Management Shell:")
            lines += [f"    {command}" for command in self.manual_commands]
        self.session.progress("\n".join(lines))

    def _may_retry(self, error: HostError) -> bool:
        if self.session.read_only or not self.manual_commands:
            return False
        return may_be_temporary(error) and not (self.has_snap_in and isinstance(error, NoAnswer))

    def _used_seconds(self) -> float:
        return float(self.session.run_facts.load(self._fact) or 0)

    @property
    def _fact(self) -> str:
        return f"seconds that {self.session.host} has waited for cmdlets"


def _after_timeout(error: HostError) -> HostError:
    """Return the error with the length of the wait. A step and its rescue get the same text, which is listed once."""
    error.message = f"{error.message.rstrip('.')} (tried for {format_wait(TIMEOUT)})"
    return error
