# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Setup that a job on the host runs exactly once, even if runs are interrupted and started again.

What is specific to a setup, such as its proof and its messages, belongs to the caller. If an operator runs setup
instead of a job, see ``operator_call``.
"""

from collections.abc import Callable, Mapping, Sequence

from ...formats.states import ENDED_PHASES, UNSTARTED_PHASES
from ...formats.update import ExitCode
from ...hosts.computer import to_down_level_name
from ...hosts.console.job_starter import SYSTEM
from ...hosts.deadline import Deadline
from ...hosts.errors import (
    AccountRefused,
    CommandFailed,
    NotTried,
    Refused,
    refuses_password,
)
from ...hosts.jobs import Job, JobState
from ...hosts.session import Session
from ...hosts.wait import ProgressReporter
from .outcome import exit_code_text

REPORTED_FILE = "reported.txt"
"""File in the folder of a job whose failure was reported, so that the next run may start the job again."""
DEFAULT_REMEDY = "Check the server, and fix the cause."


class SetupJob:
    """One setup on one host, by a job. ``what``: its name in sentences ("the setup of Mailbox Manager")."""

    def __init__(self, session: Session, folder: str, task: str, what: str, about: str = "") -> None:
        """Create the object.

        ``folder``: the job's own on the host. ``task``: the name of its scheduled task. ``about``: a text that is
        saved with the job, for later runs.
        """
        self.session = session
        self.job = Job(session, folder, task, about)
        self.what = what
        self._folder = folder

    def path(self, name: str) -> str:
        """Return the path of a file in the job's folder."""
        return self.job.path(name)

    # ---- state ------------------------------------------------------------------------------------------

    @property
    def is_from_this_task(self) -> bool:
        """True if the task is repeated, and has started the job before. Then its result counts, whatever it is."""
        return self._folder in self.session.caller.jobs.earlier

    def resume(self) -> JobState:
        """Return the state of the job. One whose failure was reported is forgotten, so that it can start again."""
        state = self.job.observe()
        if state.phase in ENDED_PHASES and not self.is_from_this_task and self.failure_report is not None:
            # An operator who starts a run after a reported failure wants another attempt.
            self.forget()
            return JobState("none")
        if state.phase not in UNSTARTED_PHASES:
            self.session.progress(f"continuing {self.what}, which was already started ({state.phase})")
        return state

    @property
    def failure_report(self) -> str | None:
        """Text that was saved with the report of the job's failure, or None if none was reported."""
        (text,) = self.job.texts(REPORTED_FILE)
        return None if text is None else text.strip()

    def report(self, text: str) -> None:
        """Save that the job's failure has been reported."""
        self.session.write_text(self.path(REPORTED_FILE), [text])

    def forget(self) -> None:
        """Remove the job, so that it can be started again."""
        # The report goes first. Without its job, it would seem to belong to the next one.
        self.session.delete(self.path(REPORTED_FILE))
        self.job.clear()

    # ---- from its start to its end ----------------------------------------------------------------------

    def start(
        self, lines: Sequence[str], account: str | None, password: str | None, *, rights: str, log: str | None = None
    ) -> JobState:
        """Start the job as ``account``, which has to be ``rights`` ("a local administrator"). Refuse an empty account.

        Only one start can ever take the job's token, so another call after a lost response cannot start it twice.
        A repeated task that has already removed the ended job gets its last state.
        """
        jobs = self.session.caller.jobs
        if ended := jobs.earlier.pop(self._folder, None):
            return ended
        jobs.current[self._folder] = None

        check_account(account, password, f"to run {self.what}", rights)
        account = to_down_level_name(self.session, str(account))
        if account == SYSTEM:
            return self._start(lines, account, password or "", log)
        try:
            # Without an earlier test of the account, each host would query Active Directory.
            with self.session.trying(account, password or "", self.session.host):
                return self._start(lines, account, password or "", log)
        except NotTried as error:
            raise Refused(error.message, remedy=error.remedy) from None

    def _start(self, lines: Sequence[str], account: str, password: str, log: str | None) -> JobState:
        try:
            return self.job.start(lines, account, password, log)
        except CommandFailed as error:
            if not refuses_password(error.exit_code):
                raise
            raise AccountRefused(error.message, remedy=error.remedy, **error.details) from None

    def wait(
        self,
        state: JobState,
        limit: Deadline,
        watch: Callable[[], None] | None = None,
        progress: ProgressReporter | None = None,
    ) -> JobState:
        """Wait until the job has ended. Raises WaitTimeout; the job continues then.

        ``watch``: called at each check. ``progress``: reports the progress.
        """
        jobs = self.session.caller.jobs
        jobs.earlier.pop(self._folder, None)
        jobs.current[self._folder] = state if state.phase in ENDED_PHASES else None
        if state.phase in ENDED_PHASES:
            # The run that started the job may have been killed before it could do this.
            self.job.forget_account(state)
        elif progress is None:
            state = self.job.wait(limit.seconds, self.what, watch, limit.reporter(self.what))
        else:
            state = self.job.wait(limit.remaining_seconds, self.what, watch, progress)
        jobs.current[self._folder] = state
        return state

    def problems(
        self, state: JobState, exit_codes: Mapping[int, ExitCode] | None = None, remedy: str = DEFAULT_REMEDY
    ) -> list[dict[str, str]]:
        """Return the problems of a job that has ended, each with ``what`` and ``remedy``, or [] if no job was run.

        ``exit_codes``: their meanings, as in a catalogue. Without them only 0 means success.
        """
        if state.phase == "interrupted":
            interruption = "by a restart of the host" if state.restart_since else "without leaving an exit code"
            return [{"what": f"{self.what} was interrupted {interruption}", "remedy": remedy}]
        if state.exit_code is None or (exit_codes is None and not state.exit_code):
            return []
        meaning = (exit_codes or {}).get(state.exit_code & 0xFFFFFFFF)
        if meaning is not None and meaning["success"]:
            return []
        what = f"{self.what} ended with exit code {exit_code_text(state.exit_code)}"
        if meaning:
            what += f": {meaning['meaning']}"
        elif exit_codes is not None:
            what += ": its meaning is unknown"
        return [{"what": what, "remedy": remedy}]


def check_account(account: str | None, password: str | None, what_for: str, rights: str) -> None:
    """Raise Refused if there is no account, or no password, to run a job."""
    if account and account != SYSTEM and not password:
        raise Refused(
            f"the password of {account} is missing; it is needed {what_for}",
            remedy="Set it, or omit the account to use the connection's account.",
        )
    if not account:
        raise Refused(
            f"an account and its password are needed {what_for}", remedy=f"Specify an account that is {rights}."
        )
