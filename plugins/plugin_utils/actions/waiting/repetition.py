# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a failed task does next: the five causes for which it waits, and is performed again.

Every action reads the state before it acts, so nothing is done twice. The causes are tried in this order:

1. The response to a possible change is lost.
   Wait: 30 seconds. How often: 12 times. Who: a ``repeatable`` action.
2. WMI does not respond, because an installer has stopped it (``wmi_recovery.py``).
   Wait: until the installer has ended, within its timeout. How often: once, and without cause 1.
   Who: every task, unless a wait for that installer has already timed out. A read-only task does not wait.
3. Windows restarts by itself after a restart by the run (``restarts.py``).
   Wait: two hours. While that keeps mail offline or a pool waiting, what is left of ``reach_timeout``, but at least
   five minutes. How often: 5 times for a host. Who: a ``repeatable`` action that is not read-only. Once a server has
   failed, a DAG member is waited for only in its update and its rescue, and no server since Exchange 2013 after its
   update.
4. The domain controller is lost that serves as DNS server or KDC (``reachability.py``).
   Wait: ``reach_timeout``. How often: once, for 4 and 5 together.
   Who: a ``repeatable`` action on a changed host. A read-only task only in a run.
5. The host is lost (``absences.py``).
   Wait: ``reach_timeout`` in all. How often: once, for 4 and 5 together.
   Who: a run's own task on a changed host, if it is ``repeatable`` or has changed nothing. Once a server has failed,
   only on servers in their update.

A repetition for 3, 4 or 5 resets the counts of 1 and 2. ``MailStaysOffline`` passes every wait, so that the rescue
is not late.
"""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ...exchange.installer.preparations import MailStaysOffline
from ...exchange.installer.wmi_recovery import wait_for_wmi_recovery
from ...formats.action_results import details_of
from ...hosts.errors import ConnectionLost, HostError, Unreadable, sentence
from ...hosts.restart import NODE_LOST_SECONDS
from ...hosts.session import Session
from ...hosts.task_memory import OwnJobs
from ...legacy_loader import legacy_for_node
from ...reports.record.failure_status import PUT_BACK
from ...rolling.data_format import Plan, Step, is_modern_turn, no_step, read_plan, read_step
from ...run.progress import INSTALLED, STATE
from ...run.run_state import HostState
from ..base.results import EXPECTED_ERRORS, after_repetition
from .absences import Absence, is_given_up, is_run_stopping
from .reachability import wait_for_controller
from .restarts import forget_restart, last_start, seconds_to_come_back, wait_after_restart
lazy from ..base.action import HostAction

_MAX_RESUMPTIONS = 12
"""How often a task is resumed after a response was lost."""
_RESUME_PAUSE = 30.0
"""Seconds before a task is resumed: the change may still be going on."""

Attempt = Callable[[Session, dict[str, Any]], dict[str, Any]]


@dataclass
class Repetition:
    """The attempts of one task on its host."""

    action: HostAction
    session: Session
    options: dict[str, Any]
    address: str
    given_step: Mapping[str, Any] | None
    """The option ``step``, even if the action has removed it from ``options``."""
    has_own_timeout: bool
    """True if the task itself names ``reach_timeout``."""
    is_part_of_run: bool
    is_own_task_of_run: bool
    variables: Mapping[str, Any]
    read_variable: Callable[[str], Any]
    read_setting: Callable[[str], Any]
    say: Callable[[str], None]
    open_session_to: Callable[[str], AbstractContextManager[Session]]

    follows_change: bool = False
    """True if the task was begun again after it may have changed the host."""
    has_restarted: bool = False
    """True if the task has waited for a restart. Its result then tells the record and the roles of that start."""
    follow_up_tasks: list[str] = field(default_factory=list)

    def perform(self, attempt: Attempt) -> dict[str, Any]:
        """Return the result of the last attempt, or raise its error. ``attempt`` has to deal with causes 1 and 2."""
        result = self._perform_across_absences(attempt)
        if self.has_restarted:
            result = {**last_start(self.address), **result}
        return after_repetition(result, read_step(self.options.get("step"), "step")) if self.follows_change else result

    def perform_across_lost_responses(self) -> dict[str, Any]:
        """Perform the task, and resume it if the response to a possible change was lost (cause 1)."""
        session = self.session
        losses: list[ConnectionLost] = []
        while True:
            try:
                result = self.action.perform(session, self.options)
                break
            except ConnectionLost as error:
                if not self.action.repeatable or len(losses) == _MAX_RESUMPTIONS:
                    raise
                losses.append(error)
                session.caller.jobs.begin_repetition()
                self.follows_change = True
                self.say(f"{sentence(error.message)} Checking what was done, then continuing.")
                session.reconnect()
                session.clock.sleep(_RESUME_PAUSE)
        events = [event for loss in losses for event in loss.typed_details.get("events", [])] + result.get("events", [])
        return {**result, "events": events} if events else dict(result)

    def repeat_after_wmi_recovery(self, error: Unreadable) -> dict[str, Any]:
        """Perform the task once more if WMI was off and responds again (cause 2). Otherwise raise the error."""
        self.follows_change |= self.session.mutated
        if "fault" not in error.details or self._installer_hangs() or not wait_for_wmi_recovery(self.session):
            raise error
        return dict(self.action.perform(self.session, self.options))

    def _installer_hangs(self) -> bool:
        """Return whether this run has already waited for this host's installer without success."""
        installed = self.variables.get(INSTALLED)
        return isinstance(installed, Mapping) and bool(details_of(installed).get("goes_on"))

    def _perform_across_absences(self, attempt: Attempt) -> dict[str, Any]:
        """Make an attempt, and another one after a restart or a loss (causes 3 to 5)."""
        session = self.session
        step = read_step(self.options.get("step"), "step")
        may_wait_for_restart = self.action.repeatable and not session.read_only
        loss: HostError | None = None
        while True:
            raised: Exception | None = None
            result: dict[str, Any] = {}
            try:
                result = attempt(session, self.options)
            except MailStaysOffline:
                # No wait may delay the rescue.
                raise
            except EXPECTED_ERRORS as error:
                raised = error

            has_failed = raised is not None or result.get("failed")
            changed = session.mutated
            if has_failed and may_wait_for_restart and self._wait_after_restart(step):
                self.follows_change |= changed
                self.has_restarted = True
                # What that restart has broken off is begun again.
                session.caller.jobs = OwnJobs()
                continue

            earlier_events = loss.typed_details.get("events", []) if loss else []
            if raised is None:
                return {**result, "events": earlier_events + result.get("events", [])} if earlier_events else result
            if not isinstance(raised, HostError):
                raise raised
            if earlier_events:
                raised.typed_details["events"] = earlier_events + raised.typed_details.get("events", [])
            if loss or not self.action.may_wait_after_loss(self.options):
                raise raised
            if not (self._wait_for_controller(raised) or self._wait_for_host(raised)):
                raise raised
            loss = raised
            self.follows_change |= changed
            session.caller.jobs.begin_repetition()

    def _wait_after_restart(self, step: Step) -> bool:
        """Return whether Windows has restarted by itself, and the host is back (cause 3)."""
        plan = self.read_plan()
        turn = plan["turns"].get(self.session.host)
        is_member = self.session.host in plan["members"] and step["phase"] != PUT_BACK
        is_done = turn and is_modern_turn(turn) and HostState.of(self.variables.get(STATE)).status == "updated"
        if (is_member or is_done) and is_run_stopping(self.variables):
            return wait_after_restart(self.session, self.address, 0)

        set_failure = self.read_setting("set_failure")
        seconds_left = Absence(self.session).seconds_left(self.read_setting("reach_timeout"))
        seconds = seconds_to_come_back(step, turn, set_failure, seconds_left)
        return wait_after_restart(self.session, self.address, seconds)

    def _wait_for_controller(self, error: HostError) -> bool:
        """Return whether the task has lost DNS or a KDC, and may be repeated after a wait for them (cause 4)."""
        may_wait = self.action.repeatable and (self.is_part_of_run or not self.session.read_only)
        seconds = self.options.get("reach_timeout", self.read_setting("reach_timeout"))
        return may_wait and wait_for_controller(self.session, error, self.address, seconds)

    def _wait_for_host(self, error: HostError) -> bool:
        """Return whether the task has lost its host, and may be repeated after a wait for it (cause 5)."""
        may_be_repeated = self.action.repeatable or not self.session.mutated
        if not (self.is_own_task_of_run and may_be_repeated) or is_run_stopping(self.variables):
            return False
        setting = self.read_setting("reach_timeout")
        # The default of the option is shorter than that of the setting.
        seconds = self.options.get("reach_timeout", setting) if self.has_own_timeout else setting
        absence = Absence(self.session)
        try:
            follow_up_task = absence.wait(error, seconds)
        except MailStaysOffline as lost_node:
            lost_node.typed_details["events"] = error.typed_details.get("events", [])
            raise
        if not follow_up_task:
            return False
        self.follow_up_tasks.append(follow_up_task)
        if not self._moves_virtual_server(self.options.get("step")) and absence.has_cost_mail:
            return False
        return self.action.is_still_prepared(self.session, absence)

    def limit_waits(self) -> None:
        """Keep a run's own task from a second wait for its host, and from a long one for a dead node."""
        if not self.is_own_task_of_run:
            return
        if "reach_timeout" in self.options and is_given_up(self.session, self.session.host):
            self.options["reach_timeout"] = 0
        self.session.caller.silence.watch = self._watch_silence

    def remember_failure(self, error: Exception) -> None:
        """Keep the later tasks from the waits that this failed one has used up."""
        if isinstance(error, MailStaysOffline):
            # The task has dealt with any restart, and the rescue must not wait.
            forget_restart(self.address)
        if self.is_own_task_of_run:
            Absence(self.session).remember_failure(error, self.read_setting("reach_timeout"))

    def _watch_silence(self) -> None:
        """Raise MailStaysOffline if the host is a dead node, and mail is offline. A short silence needs no plan."""
        seconds = self.session.caller.silence.seconds(self.session.clock.now())
        if seconds > NODE_LOST_SECONDS and self._check_node:
            self._check_node()

    @cached_property
    def _check_node(self) -> Callable[[], None] | None:
        """The check for a dead node, or None if the host is not a node of a cluster up to Exchange 2003."""
        legacy = legacy_for_node(self.session.host, self.read_plan()["peers"])
        return (
            legacy.LostNodeWatch(self.session, self.read_planned_step, self.open_session_to).check if legacy else None
        )

    def _moves_virtual_server(self, step: Mapping[str, Any] | None) -> bool:
        """Return whether the task is one of those that take a virtual server to an updated node, or bring it back."""
        return self.action.moves_virtual_server or (step or {}).get("phase") == "bring_over"

    def read_planned_step(self) -> tuple[Plan, Step]:
        """Return the plan, and the task's step of a move. A task that only pages an operator has it in a variable."""
        if not self._moves_virtual_server(self.given_step):
            return self.read_plan(), no_step()
        step = self.given_step or self.read_variable("exchange_roll_step")
        return self.read_plan(), read_step(step, "step")

    def read_plan(self) -> Plan:
        """Return the plan of the run, or an empty one."""
        return read_plan(self.read_variable("exchange_roll_current"), "the plan")
