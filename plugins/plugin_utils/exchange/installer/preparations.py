# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a restart undoes while an operator is awaited, and the one mechanism that prepares the server again.

It acts once for each restart, and never at an ordinary check: an operator or Setup may start a service on purpose.
Windows responds before its services have started, so a preparation stays due over several checks of the wait.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from ...hosts.boot_times import read_uptime
from ...hosts.errors import CommandFailed, HostError, Refused, Unreadable, WaitTimeout
from ...hosts.restart import SETTLE_SECONDS
from ...hosts.session import Session

FAILURES = (CommandFailed, Refused, Unreadable, WaitTimeout)
"""The errors of a server that responds. After a lost connection, the next check continues."""


class MailStaysOffline(CommandFailed):
    """The node is lost or cannot be prepared while mail is offline for a prompt. So the rescue begins at once."""


class Work(Enum):
    """How far the work is for which a prompt asks."""

    TO_DO = auto()
    RUNS = auto()
    MAY_HAVE_SUCCEEDED = auto()


@dataclass(frozen=True)
class Preparation:
    """A state that a server has at a prompt, and loses by a restart."""

    act: str
    """What restores it, as an infinitive."""
    is_ready: Callable[[], bool]
    """Returns whether Windows has started what ``repeat`` works on."""
    repeat: Callable[[], object]
    """Restores the state. It has its own guards, and changes nothing if the state is there."""
    condition: str = ""
    """The step of the prompt that has the operator wait for this state. It is empty if he may begin without it."""


class Preparations:
    """The preparations for one prompt."""

    def __init__(
        self, session: Session, preparations: Sequence[Preparation], read_work: Callable[[], Work] = lambda: Work.TO_DO
    ) -> None:
        """Begin with a prepared server. ``read_work`` is called right before each change."""
        self._session = session
        self._preparations = preparations
        self._read_work = read_work
        self._due: list[Preparation] = []
        self._settled_at = 0.0

    @property
    def conditions(self) -> list[str]:
        """The steps that the prompt has before the work."""
        return [preparation.condition for preparation in self._preparations if preparation.condition]

    def follow_restart(self) -> None:
        """Make every preparation due."""
        self._due = list(self._preparations)
        self._settled_at = self._session.clock.now() + SETTLE_SECONDS

    def repeat_due(self, warn: Callable[[str], None]) -> None:
        """Repeat the preparations that are due, and for which Windows is ready. Raises MailStaysOffline."""
        for preparation in list(self._due):
            if not self._is_ready(preparation):
                continue
            try:
                self._repeat(preparation, warn)
            except FAILURES as error:
                if isinstance(error, MailStaysOffline) or error.typed_details.get("taken_over"):
                    raise
                # A rescue would start services under the hands of a person who may have begun.
                warn(self._describe_failure(preparation, error))
            self._due.remove(preparation)

    def _is_ready(self, preparation: Preparation) -> bool:
        if self._session.clock.now() >= self._settled_at:
            return True
        try:
            return preparation.is_ready()
        except CommandFailed, Unreadable:
            return False

    def _repeat(self, preparation: Preparation, warn: Callable[[str], None]) -> None:
        session = self._session
        work = self._read_work()
        if work is Work.TO_DO:
            session.progress(f"Windows has restarted, so the run has to {preparation.act}")
            preparation.repeat()
            session.progress("that is done; still waiting for the operator")
        elif work is Work.RUNS and preparation.condition:
            warn(
                f"{session.host} has restarted, and Setup has begun before the run could {preparation.act}. "
                "Let Setup finish, and then look for errors in its log."
            )

    def _describe_failure(self, preparation: Preparation, error: HostError) -> str:
        failure = f"{self._session.host} has restarted, and the run could not {preparation.act}: {error.message}."
        if preparation.condition:
            return f"{failure} Do not begin. Report a failure instead, as the prompt describes."
        return f"{failure} You may begin all the same."


def has_started(session: Session, name: str) -> bool:
    """Return whether the start of Windows is over for a service: it runs, or Windows does not start it."""
    service = session.services([name]).get(name)
    if service is None:
        return True
    if service.state == "stopped":
        # It may wait for the services on which it depends.
        return service.start_type != "auto"
    return service.state != "start_pending"


class RestartAfterSilence:
    """Finds restarts for a wait that does not read the boot time. It asks only a host that has been silent."""

    def __init__(self, session: Session, preparations: Preparations) -> None:
        """Begin at the prompt."""
        self._session = session
        self._preparations = preparations
        self._was_up_at = session.clock.now()
        self._was_silent = False

    def follow_silence(self) -> None:
        """Take note that the host may have been down."""
        self._was_silent = True

    def poll(self) -> None:
        """Make the preparations due if Windows has started since the last such check."""
        if not self._was_silent:
            return
        session = self._session
        try:
            uptime = read_uptime(session, session.boot_time())
        except CommandFailed, Unreadable:
            # The service that returns the boot time starts later than the logon.
            return

        # Without a clock, the preparations themselves find out whether anything has changed.
        if uptime is None or uptime < session.clock.now() - self._was_up_at:
            self._preparations.follow_restart()
        self._was_up_at = session.clock.now()
        self._was_silent = False
