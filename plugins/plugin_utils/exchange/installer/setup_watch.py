# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Watch a server while an operator is awaited, to know from which moment his Setup is judged.

That is the call, or the last later moment at which the server lacked the update, and no installer ran. So a good second
try counts, and a restart before Setup does not replace the one after it.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace

from ...formats.host import Exchange
from ...hosts import logs
from ...hosts.boot_times import has_restarted_since, read_boot_stamp
from ...hosts.errors import CommandFailed
from ...hosts.process_names import running_on
from ...hosts.session import Session
from ...legacy_loader import legacy_for_host
from ...updates.service_table import STORE
from ..maintenance.running_installers import has_open_installation
from ..servers.exchange_info import read_exchange, read_version_facts
from ..servers.hotfix_keys import hotfixes_showing
from ..state_files import attempts
from ..state_files.attempts import Attempt
from . import installer_processes
from .installer import Installer
from .installer_logs import read_new_lines
from .outcome import log_problems, shows_update_before_restart
from .preparations import Work
from .setup_proof import has_left_result

_SECONDS_FOR_ANOTHER_TRY = 300.0
"""For so long after the last line of its log, an operator may start a cancelled Setup again, or delete the mark."""


class SetupWatch:
    """The checks of one wait for an operator."""

    def __init__(self, session: Session, installer: Installer, attempt: Attempt) -> None:
        """Begin at the call."""
        self.on_restart: list[Callable[[], None]] = []
        """These are called once for each restart that comes before a proof of success."""
        self._session = session
        self._installer = installer
        self._attempt = attempt
        self._quiet_positions = attempt.log_positions
        """The logs when the server last lacked the update. Saving them would lose the cause of a failure."""
        self._positions_without_failure = attempt.log_positions
        self._counted_positions = attempt.log_positions
        self._counted_stamps: list[str | None] = []
        self._last_positions = attempt.log_positions
        self._written_at: float | None = None
        """When a log has last grown."""

    def attempt_to_judge(self, *, is_shown: bool) -> Attempt:
        """Return the attempt as of that moment. Earlier lines of the log count unless a later try has the update."""
        later_try = replace(self._attempt, log_positions=self._quiet_positions)
        if is_shown and later_try != self._attempt and attempts.has_log_changed(self._session, later_try):
            return later_try
        return self._attempt

    def has_result(self) -> bool:
        """Check the server once. Return whether it has the update, or shows it after a failure."""
        session = self._session
        installer = self._installer
        exchange = self._read_version()
        if has_left_result(session, installer, self._attempt, exchange):
            return True
        self.follow_restart(unless_ended=True)
        positions = self._count_lines()
        if self._has_repetition_left_mail_offline(positions):
            return True
        # The log comes first. Over RPC, listing processes loads the performance libraries that Setup has to replace.
        if not self._has_logged_failure(positions) or installer_processes.running_programs(session, installer):
            return False
        # Setup may have ended since the first reading, and may have revoked its error.
        if shows_update_before_restart(installer.update, self._read_version()):
            return self._has_logged_failure(self._count_lines())
        # Nothing shows whether the programs of a package that returns early are still at work.
        if not installer.returns_early:
            self._quiet_positions = positions
        return False

    def follow_restart(self, *, unless_ended: bool = False) -> None:
        """Save a restart that has come before the end of Setup. ``unless_ended``: Setup may have ended just now."""
        session = self._session
        boot_time = session.boot_time()
        if not has_restarted_since(session, self._attempt.boot_stamp, boot_time):
            return
        if unless_ended and has_left_result(session, self._installer, self._attempt, self._read_version()):
            return
        attempt = self._attempt.after_restart(read_boot_stamp(session, boot_time))
        attempts.save(session, self._installer.key, attempt)
        self._attempt = attempt
        for follow in self.on_restart:
            follow()

    def read_work(self) -> Work:
        """Return how far a Setup has come whose success is not proved."""
        session = self._session
        installer = self._installer
        attempt = self._attempt
        # The package of a service pack may run long before Setup, to unpack it.
        setup_programs = installer.update["processes"] if installer.kind.is_service_pack else ()
        # The programs come first, because Setup may end between the two readings.
        if running_on(session, setup_programs or installer.programs):
            return Work.RUNS
        if installer.kind.is_security_update and has_open_installation(session):
            return Work.RUNS

        if not shows_update_before_restart(installer.update, self._read_version()):
            return Work.TO_DO
        if attempt.was_shown and attempt.log_positions and not attempts.has_log_changed(session, attempt):
            return Work.TO_DO
        return Work.MAY_HAVE_SUCCEEDED

    def _has_repetition_left_mail_offline(self, positions: Mapping[str, int]) -> bool:
        """Return whether a repeated Setup up to Exchange 2003 has ended without a proof, and users wait for the run."""
        session = self._session
        legacy = legacy_for_host(session)
        if not (legacy and self._attempt.was_shown):
            return False
        now = session.clock.now()
        if positions != self._last_positions:
            self._last_positions = positions
            self._written_at = now
        if self._written_at is None or now - self._written_at < _SECONDS_FOR_ANOTHER_TRY:
            return False

        self._written_at = now
        store = session.services([STORE]).get(STORE)
        if store is None or store.state != "stopped" or installer_processes.running_programs(session, self._installer):
            return False
        return not legacy.is_node_without_mail(session, read_exchange(session))

    def _read_version(self) -> Exchange:
        """Return as much of the server's version as can show the update."""
        return read_version_facts(self._session, hotfixes_showing(self._installer.update))

    def _has_logged_failure(self, positions: Mapping[str, int]) -> bool:
        """Return whether the logs, which have these lengths, show a failure since the server last lacked the update."""
        if positions in (self._quiet_positions, self._positions_without_failure):
            return False
        # Setup may keep others from reading its log. The next check tries again.
        with suppress(CommandFailed):
            _was_written, lines = read_new_lines(self._session, self._installer, self._quiet_positions)
            if log_problems(self._installer.update, lines):
                return True
            self._positions_without_failure = positions
        return False

    def _count_lines(self) -> Mapping[str, int]:
        """Return the length of each log. Some channels have to fetch a whole log for that, so they check it first."""
        paths = list(self._attempt.log_positions)
        # Setup may keep others from reading its log. The next check tries again.
        with suppress(CommandFailed):
            stamps = [self._session.file_stamp(path) for path in paths]
            if paths and (not all(stamps) or stamps != self._counted_stamps):
                self._counted_positions = dict(zip(paths, logs.line_counts(self._session, paths), strict=True))
                self._counted_stamps = stamps
        return self._counted_positions
