# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decision after each call of win_updates: another call, a restart, or the end.

A call installs only what an earlier one has shown and ``Selection`` has chosen. Each result lists all offered updates.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..formats.articles import Article, Offer
from .task_updates import article_of, full_title, read_articles
from .windows_offers import EXCHANGE_TITLE_PATTERN, REJECT_SETTING, ListEntry, Selection, one_line, pattern_for

# The values of the option ``state`` of win_updates.
SEARCHED = "searched"
DOWNLOADED = "downloaded"
INSTALLED = "installed"
# What follows a call: another call at once, one after a pause, a restart, or nothing.
CALL = "call"
RETRY = "retry"
RESTART = "restart"
END = "end"
PAUSES = (30.0, 60.0, 120.0, 240.0, 480.0)
"""Seconds before each repetition of a call that has failed. Four failures in a row were reported [V,
ansible.windows#274]."""
ATTEMPTS = 2
"""How often one update is tried. A cumulative update may need a second pass [V, ansible.windows#180]."""
MAX_CALLS = 40
MAX_FAILURES = 100
"""Each call is an include, also one that fails, and Ansible ends after some 240 nested ones."""
WINDOWS_UPDATE_RESTART_REASON = "Windows Update has asked for it"
"""The reason for a pending restart during which win_updates neither downloads nor installs [V, its source]."""
_MATCHES_NOTHING = "^$"
"""A search selects nothing, because win_updates accepts the license terms of what it selects [V, its source]."""
_NOT_SELECTED = "Windows Update offers it, but win_updates has not selected it by its title"
_SEE_HISTORY = "Look for the cause in the server's Windows Update history."
_TASK_NOT_STARTED = "Failed to start new win_updates task with Task Scheduler"
"""Message of win_updates [V, its source]. With become it needs no scheduled task [V, its documentation]."""


def remedy_for_start(reason: str) -> str:
    """Return the remedy if a call has failed because win_updates cannot start its task, and otherwise ""."""
    if _TASK_NOT_STARTED not in reason:
        return ""
    return (
        "win_updates cannot start its scheduled task on the server. Repair the Task Scheduler, or let the module work"
        " without it: set ansible_become: true, ansible_become_method: runas and ansible_become_user: SYSTEM for the"
        " server."
    )


@dataclass
class Calls:
    """The calls of one step on one server, across its restarts. All fields are plain values.

    The role passes them from call to call, so their names are keys of a result and of an option.
    """

    goal: str
    """The state that the updates should reach: searched, downloaded or installed."""
    state: str = SEARCHED
    """Argument of the call that is made next, or whose result is taken."""
    asked: list[Article] = field(default_factory=list)
    """Updates that this call selects."""
    made: int = 0
    """Calls that have had a result."""
    failures: int = 0
    """Calls that have failed in a row."""
    all_failures: int = 0
    attempts: dict[str, int] = field(default_factory=dict)
    """Title -> how often the update was installed or has failed."""
    errors: dict[str, str] = field(default_factory=dict)
    """Title -> why its last attempt has failed."""
    installed: list[Article] = field(default_factory=list)
    unconfirmed: list[Article] = field(default_factory=list)
    """Updates whose call has had no result. Windows may have installed them."""
    changed: bool = False
    """True if anything may have been installed since the last restart."""
    restarted: bool = False
    """True from a restart until the next result."""
    may_restart_again: bool = False
    """True if the last restart followed an installation, which may need a further one."""
    survived: list[str] = field(default_factory=list)
    """Reasons for a pending restart that a restart has not removed."""
    offers: list[Offer] = field(default_factory=list)
    """Updates that the last result has listed."""
    over: bool = False
    """True if the calls have ended with a problem that a result has shown. So Windows installs nothing more."""
    problem: str = ""
    remedy: str = ""

    @property
    def to_install(self) -> list[Article]:
        """Offered updates that are to be installed."""
        return read_articles([offer for offer in self.offers if not offer["reason"]])

    def begin(self, planned: Sequence[Article], selection: Selection) -> None:
        """Let the first call select what the plan lists, unless only a search can tell what to install with it."""
        rejects_by_title = any(not ListEntry(text).numbers for text in selection.reject)
        must_search_first = self.goal == INSTALLED and rejects_by_title and selection.defender_updates()
        self.select([] if must_search_first else selection.still_selected(planned))

    def select(self, articles: Sequence[Article]) -> None:
        """Let the next call download or install these updates. Without any, it searches."""
        self.asked = list(articles)
        self.state = self.goal if articles else SEARCHED

    def arguments(self, selection: Selection) -> dict[str, Any]:
        """Return the arguments of the next call."""
        defender_updates = (
            selection.defender_updates(self.offers) if self.state == INSTALLED and not self.attempts else []
        )
        accepted = [*map(pattern_for, self.asked), *defender_updates] or [_MATCHES_NOTHING]
        return {
            "state": self.state,
            "category_names": ["*"],
            "accept_list": accepted,
            "reject_list": [EXCHANGE_TITLE_PATTERN],
        }

    def fail(self, problem: str, remedy: str) -> str:
        """End with a problem."""
        self.problem = problem
        self.remedy = remedy
        return END

    def has_failed(self, result: Mapping[str, Any]) -> bool:
        """Return whether the call itself has failed: not one of its updates, and not because of a pending restart."""
        rows = (result.get("updates") or {}).values()
        has_other_cause = any("failure_hresult_code" in row for row in rows) or (rows and result.get("reboot_required"))
        return bool(result.get("unreachable") or (result.get("failed") and not has_other_cause))

    def count_failure(self, reason: str) -> str:
        """Count a call that has failed, and return what follows."""
        self.failures += 1
        self.all_failures += 1
        if self.state == INSTALLED:
            self.unconfirmed = read_articles([*self.unconfirmed, *self.asked])
            self.changed = True
        if self.failures <= len(PAUSES) and self.all_failures <= MAX_FAILURES:
            return RETRY
        remedy = remedy_for_start(reason) or (
            "Check the connection: mailops.exchange.doctor also finds a proxy on the control node that is in the way."
            " Check the server's update source and its Windows Update service."
        )
        how_often = f"{self.failures} times in a row" if self.failures > len(PAUSES) else f"{self.all_failures} times"
        return self.fail(f"Windows Update has failed {how_often}: {reason}", remedy)

    def evaluate_result(self, result: Mapping[str, Any], selection: Selection, marks: Sequence[str] = ()) -> str:
        """Evaluate a result, and return what follows. ``marks``: the registry's reasons for a pending restart."""
        self.made += 1
        self.failures = 0
        self.offers = selection.offers(result)
        for setting, text in selection.unmatched_entries(self.offers):
            if setting == REJECT_SETTING and ListEntry(text).pattern is None:
                problem = f"{text!r} in {setting} is no KB number, title or regular expression"
                return self.fail(problem, "Correct it. A part of a title needs no * around it.")
        if self.goal == SEARCHED:
            return END

        done, failed = self._count_attempts(result)
        missing = [article for article in self.to_install if article not in done]
        to_try = [article for article in missing if self.attempts.get(article["title"], 0) < ATTEMPTS]
        if self.goal == DOWNLOADED:
            # Whatever else is missing, the installation downloads it.
            if failed and all(article in to_try for article in failed):
                return RETRY
            return self._end(failed)

        is_blocked = bool(result.get("reboot_required"))
        restart_reasons = [*marks, WINDOWS_UPDATE_RESTART_REASON] if is_blocked else marks
        if self._needs_restart(restart_reasons, is_blocked=is_blocked, has_more_to_try=bool(to_try)):
            self.may_restart_again = self.changed
            self.changed = False
            self.restarted = True
            self.select([])
            return RESTART
        if to_try and is_blocked:
            problem = "Windows Update installs nothing while it waits for a restart, and a restart has not changed that"
            return self.fail(problem, _SEE_HISTORY)

        if not (to_try or done):
            return self._end(missing)
        if self.made >= MAX_CALLS:
            return self.fail(f"Windows Update is not finished after {MAX_CALLS} calls", _SEE_HISTORY)
        # Some updates are offered only when others have taken effect. So the last call is one that installs nothing.
        self.select(to_try)
        return RETRY if failed and to_try else CALL

    def _count_attempts(self, result: Mapping[str, Any]) -> tuple[list[Article], list[Article]]:
        """Count the attempts of a call. Return the wanted updates that it has installed, and those that have failed."""
        rows = list((result.get("updates") or {}).values())
        with_error = (row for row in rows if "failure_hresult_code" in row)
        errors = {article_of(row)["title"]: one_line(row.get("failure_msg") or "") for row in with_error}
        installed = read_articles([row for row in rows if row.get("installed")])
        offered = read_articles(self.offers)
        done = [article for article in self.to_install if article in installed]
        if self.state == INSTALLED:
            selected = read_articles(rows)
            errors |= {article["title"]: _NOT_SELECTED for article in self.asked if article not in selected}
        failed = [article for article in self.to_install if article["title"] in errors]
        for article in (*done, *failed):
            title = article["title"]
            self.attempts[title] = self.attempts.get(title, 0) + 1
            self.errors[title] = errors.get(title, "")
        no_longer_offered = [article for article in self.unconfirmed if article not in offered]
        self.installed = read_articles([*self.installed, *no_longer_offered, *installed])
        self.changed |= bool(done)
        return done, failed

    def _needs_restart(self, marks: Sequence[str], *, is_blocked: bool, has_more_to_try: bool) -> bool:
        """Return whether to restart. A mark that has survived a restart counts only if Windows Update cannot go on."""
        if self.restarted:
            self.survived = sorted(set(marks))
            self.restarted = False
        if set(marks) - set(self.survived):
            return True
        return is_blocked and (self.changed or (has_more_to_try and self.may_restart_again))

    def _end(self, missing: Sequence[Article]) -> str:
        """End, with a problem if updates are missing."""
        if not missing:
            return END
        self.installed = [article for article in self.installed if article not in missing]
        offered_again = "it was installed twice, and is offered again: Windows may have rolled it back"
        problem = "; ".join(
            f"{full_title(article)}: {self.errors.get(article['title']) or offered_again}" for article in missing
        )
        return self.fail(problem, f"{_SEE_HISTORY} To go on without an update, add its KB number to {REJECT_SETTING}.")
