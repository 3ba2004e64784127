# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: choose each call of win_updates, and evaluate its result."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict
from typing import Any

from ..plugin_utils.actions.base.action import HostAction, Session
from ..plugin_utils.actions.waiting.restarts import wait_after_restart
from ..plugin_utils.exchange.installer.install_timeouts import windows_update_timeout
from ..plugin_utils.exchange.installer.task_update_progress import save_answer, wait_for_windows
from ..plugin_utils.exchange.state_files import restart_marks
from ..plugin_utils.facts.preflight import read_restart_reasons
from ..plugin_utils.hosts.errors import HostError
from ..plugin_utils.hosts.restart import SETTLE_SECONDS, settle
from ..plugin_utils.updates import windows_notices
from ..plugin_utils.updates.task_updates import read_articles
from ..plugin_utils.updates.windows_calls import (
    CALL,
    END,
    INSTALLED,
    PAUSES,
    RESTART,
    RETRY,
    SEARCHED,
    Calls,
    remedy_for_start,
)
from ..plugin_utils.updates.windows_offers import Selection, one_line
from ..plugin_utils.wording.durations import format_wait
from ..plugin_utils.wording.follow_up_tasks import task_for


class ActionModule(HostAction):
    """Returns the ``next`` call, or else the ``report`` for the role. A problem is a part of that report."""

    def perform(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        """Begin the calls, continue them after a restart, or take a result."""
        selection = Selection(options["categories"], options["accept"], options["reject"])
        calls = Calls(**(options["calls"] or {"goal": options["goal"]}))
        try:
            if options["result"] is not None:
                next_action = self._evaluate_result(session, calls, selection, options)
            else:
                next_action = CALL if options["calls"] else _begin(session, calls, selection, options["articles"])
            if next_action in (CALL, RETRY):
                timeout = _call_timeout(session, calls, options["timeout"])
                if session.heartbeat and calls.goal != SEARCHED:
                    # The call sends no heartbeat. The role renews the lock as usual after the last one.
                    session.heartbeat(lasts=True, seconds=timeout)
                next_call = {"arguments": calls.arguments(selection), "timeout": timeout}
                return {"calls": asdict(calls), "next": next_call, "msg": "Windows Update is called."}
        except HostError as error:
            next_action = calls.fail(error.message, error.remedy)
        report = _report(session.host, calls, selection, restart=next_action == RESTART)
        return {"report": report, "msg": calls.problem or "Windows Update has answered."}

    def _evaluate_result(self, session: Session, calls: Calls, selection: Selection, options: dict[str, Any]) -> str:
        """Evaluate a result, wait for what has to end first, and return what follows."""
        result = options["result"]
        is_installing = calls.goal == INSTALLED
        restarted = calls.restarted
        if options["timed_out"]:
            seconds = _call_timeout(session, calls, options["timeout"])
            calls.fail(
                f"Windows Update has not finished within {format_wait(seconds)}",
                "Check the server's Windows Update page. If it is only slow, raise "
                "mailops_exchange_install_timeout. While Windows installs, the server stays in maintenance mode.",
            )
            if is_installing:
                with suppress(HostError):
                    wait_for_windows(session, SETTLE_SECONDS)
            return END

        answered = not calls.has_failed(result)
        if not answered:
            reason = one_line(result.get("msg") or "no reason is given").rstrip(".")
            problem = f"Windows Update has failed: {reason}"
            next_action = (
                calls.count_failure(reason) if options["repeat"] else calls.fail(problem, remedy_for_start(reason))
            )
        else:
            marks = self._read_marks(session, restarted=restarted) if is_installing else []
            reason = "an update has failed"
            next_action = calls.evaluate_result(result, selection, marks)
            if restarted:
                restart_marks.save(session, calls.survived)

        if next_action == RETRY:
            pause = PAUSES[max(calls.failures - 1, 0)]
            self._say(f"Windows Update is called again in {format_wait(pause)}: {reason}")
            session.clock.sleep(pause)

        if is_installing and not answered:
            # Windows may go on with what the call has begun.
            wait_after_restart(session, self._address)
            with windows_update_timeout(session, options["timeout"]) as timeout:
                wait_for_windows(session, timeout)
        elif is_installing and calls.problem:
            calls.over = True
            # Otherwise the registry is asked.
            with suppress(HostError):
                save_answer(session)
        return next_action

    def _read_marks(self, session: Session, *, restarted: bool) -> list[str]:
        """Return why a restart is pending. The search after a restart has run while the services started."""
        while True:
            try:
                if restarted and session.pending_services():
                    settle(session, SETTLE_SECONDS)
                return read_restart_reasons(session)
            except HostError:
                if not wait_after_restart(session, self._address):
                    return self.read_with_retries(
                        session, lambda: read_restart_reasons(session), SETTLE_SECONDS, starting=True
                    )


def _call_timeout(session: Session, calls: Calls, usual: float) -> int:
    """Return the seconds for the current call."""
    with windows_update_timeout(session, usual) as of_installation:
        return int(of_installation if calls.state == INSTALLED else usual)


def _begin(session: Session, calls: Calls, selection: Selection, articles: Any) -> str:
    """Select what the plan lists."""
    calls.begin(read_articles(articles), selection)
    if calls.goal == INSTALLED:
        calls.survived = restart_marks.read(session)
    return CALL


def _report(host: str, calls: Calls, selection: Selection, *, restart: bool) -> Mapping[str, Any]:
    """Return the results of a task file, and ``details``, which only Windows Update has."""
    left_out = [offer for offer in calls.offers if offer["reason"]]
    details: dict[str, Any] = {"left_out": left_out, "remedy": calls.remedy, "over": calls.over}
    if calls.goal == SEARCHED:
        details["unmatched"] = list(selection.unmatched_entries(calls.offers))
    elif restart:
        details["calls"] = asdict(calls)
    elif calls.goal == INSTALLED:
        doubt = windows_notices.doubtful_offers_problem(left_out)
        due = [" ".join(doubt)] if doubt else []
        due += [". ".join(windows_notices.still_pending_problem(calls.survived))] if calls.survived else []
        details["due"] = [task_for(host, text) for text in due]
    articles = calls.to_install if calls.goal == SEARCHED else calls.installed
    return {"articles": articles, "restart": restart, "problem": calls.problem, "details": details}
