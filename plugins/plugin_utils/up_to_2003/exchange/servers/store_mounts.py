# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the stores of Exchange 2000 and 2003 are mounted, by the newest event that names each.

The Information Store runs although a store has not mounted [V, KB 307790]. A node's log has the events of its whole
cluster, so a store is followed from node to node. Numbers and insertion strings are used, which are not translated.
"""

import math
import re
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass

from ....formats.health import (
    DISMOUNTED_IN_LOG,
    DISMOUNTED_ITSELF,
    FAILED_IN_LOG,
    STORE_FAILURES,
    Aspect,
)
from ....hosts.dates import epoch
from ....hosts.errors import CommandFailed, Unreadable
from ....hosts.models import Event
from ....hosts.session import Session
from ....updates.service_table import DIRECTORY_55, STORE
from ....updates.store_rules import ListedStores
from ....wording.names import ByName, is_among
from . import full_log

_SOURCES = (STORE, f"{STORE} Mailbox Store", f"{STORE} Public Store")
_STOPPED = 9539
"""[R] So alone it fails no check. Nor does a recovery storage group, which stays dismounted without an error [R]."""
_MAINTAINED = 1221
"""The online defragmentation has ended. It is logged at every logging level [V, KB 186291]."""
_STARTED = 9523
"""[V for Exchange 2010, Microsoft's script CollectOverMetrics.ps1] Without it, 1221 shows a repair later."""
_STORE_FAILED = 9519
_GROUP_FAILED = 9518
"""Both are logged for a single store [V, KB 307242]. Alone, 9518 concerns a whole storage group [I, a pasted event]."""
_IDS = (_MAINTAINED, _STOPPED, _STARTED, _STORE_FAILED, _GROUP_FAILED)
"""In the order that is assumed within one second."""
_ERRORS = (1159, 1112)
"""A running store logs one of these before it dismounts itself [V, KB 905801, KB 828070]. After 1159 it may also stay
mounted [U], so neither counts alone."""
_PROBLEMS = {_MAINTAINED: "", _STOPPED: DISMOUNTED_IN_LOG, _STARTED: "", _STORE_FAILED: FAILED_IN_LOG}

_LOOKBACK_SECONDS = 7 * 86400.0
_SAME_ATTEMPT_SECONDS = 60.0
_MAX_EVENTS = 2000
_STORE_NAME = re.compile(r"(?![A-Za-z]:)[^\\\n]{1,64}\\[^\\\n]{1,64}")
_GROUP_NAME = re.compile(r"/CN=(?P<server>[^/]{1,64})/CN=InformationStore/CN=(?P<group>.{1,64})", re.IGNORECASE)


def read_stores(session: Session, listed: ListedStores, update_began: float) -> StoreLog:
    """Return the events of the stores since a week before the update. Raises HostError."""
    return StoreLog(session, listed, update_began, _read(session, _IDS, since=update_began - _LOOKBACK_SECONDS))


@dataclass
class StoreLog:
    """What a host's log says about its stores. The methods read more if they need it, and raise HostError."""

    session: Session
    listed: ListedStores
    update_began: float
    events: list[Event]

    def current_problems(self) -> Aspect:
        """Return ``store_problems`` without the stores that have stopped with their service."""
        problems = store_problems(self.events, self.listed)
        if DISMOUNTED_IN_LOG not in problems.values():
            return problems
        if not self._is_running(STORE):
            # They may run on another node now.
            return {name: problem for name, problem in problems.items() if problem != DISMOUNTED_IN_LOG}
        # These are read apart, so that a flood of them displaces no other event.
        self.events += _read(self.session, _ERRORS, since=self.update_began - _LOOKBACK_SECONDS)
        return store_problems(self.events, self.listed)

    def baseline_of_failures(self, found: Aspect, before: Aspect) -> Aspect:
        """Return what the health from ``before`` the update lacks to tell which of the failures ``found`` are new.

        A failure is new, unless the whole log shows it from before. That of a recovery storage group never is.
        """
        failures = {name: problem for name, problem in found.items() if problem in STORE_FAILURES}
        for_recovery = {name: problem for name, problem in failures.items() if self.listed.is_for_recovery(name)}
        # A dismount is no proof of a failure, and the mount after it may not be logged.
        undecided = [name for name in failures if ByName(before).get(name) in (None, DISMOUNTED_IN_LOG)]
        undecided = [name for name in undecided if name not in for_recovery]
        earlier = self._earlier_failures(undecided)
        return {name: earlier.get(name, "") for name in undecided} | for_recovery

    def hides_stores(self, *, stopped_by_update: bool) -> bool:
        """Return whether stores have had to mount here since the update began, and a full log lacks their events."""
        if self.listed.are_none() or not is_silent_since(self.events, self.listed, self.update_began):
            return False
        if full_log.read_size_if_full(self.session) is None:
            return False
        # The store of Exchange 5.5 does not run without its databases, and so needs no log.
        if not self._is_running(STORE) or self._is_running(DIRECTORY_55):
            return False
        return stopped_by_update or (epoch(self.session.boot_time()) or math.inf) >= self.update_began

    def _earlier_failures(self, stores: Collection[str]) -> ByName[str]:
        """Return the failures that lasted when the update began. The whole log is searched only for these stores."""
        events = [event for event in self.events if event.time <= self.update_began]
        problems = ByName(store_problems(events, self.listed))
        if any(problems.get(name) in (None, DISMOUNTED_IN_LOG) for name in stores):
            # A search that fails proves no earlier failure, and must not hide the present one.
            with suppress(Unreadable, CommandFailed):
                events = _read(self.session, (*_IDS, *_ERRORS), until=self.update_began)
            problems = ByName(store_problems(events, self.listed))
        return ByName({name: problem for name, problem in problems.items() if problem in STORE_FAILURES})

    def _is_running(self, name: str) -> bool:
        service = self.session.services([name]).get(name)
        return service is not None and service.state == "running"


def _read(
    session: Session, ids: Sequence[int], *, since: float | None = None, until: float | None = None
) -> list[Event]:
    return session.events("Application", source=_SOURCES, ids=ids, since=since, until=until, limit=_MAX_EVENTS)


def store_problems(events: Sequence[Event], listed: ListedStores | None = None) -> Aspect:
    r"""Return each store that the events name, as ``storage group\store``, with its problem or an empty text. Pure.

    ``listed``: the directory's stores, which the failure of their storage group concerns even if no event names them.
    """
    ordered = sorted((event for event in events if event.id in _IDS), key=lambda it: (it.time, _IDS.index(it.id)))
    failures = [event for event in ordered if event.id == _STORE_FAILED]
    errors = [event for event in events if event.id in _ERRORS]
    problems: Aspect = {}
    for event in ordered:
        if event.id == _GROUP_FAILED:
            known = _unlogged_stores(listed or ListedStores(), problems) | problems
            problems |= dict.fromkeys(_stores_of_failed_group(event, failures, known), FAILED_IN_LOG)
        elif name := _store_name(event):
            is_cleanup_after_failure = event.id == _STOPPED and problems.get(name) in STORE_FAILURES
            if not is_cleanup_after_failure:
                problems[name] = DISMOUNTED_ITSELF if _follows_own_error(event, errors) else _PROBLEMS[event.id]
    return problems


def is_silent_since(events: Sequence[Event], listed: ListedStores, moment: float) -> bool:
    """Return whether the log lacks the stores since a moment: all of them, or one that was mounted. Pure.

    A log with a failure since then is not silent, whatever else it lacks.
    """
    later = store_problems([event for event in events if event.time >= moment], listed)
    if any(problem in STORE_FAILURES and not listed.is_for_recovery(name) for name, problem in later.items()):
        return False
    known = store_problems(events, listed)
    mounted = {name for name, problem in known.items() if not problem} - set(listed.gone(known))
    return not later or not mounted <= later.keys()


def _texts(event: Event) -> list[str]:
    """Return the insertion strings of an event. Its sentence has the name of a store in quotation marks."""
    return [text.strip() for text in event.strings or event.text.split('"')[1::2]]


def _store_name(event: Event) -> str:
    """Return the store that an event names, or an empty text."""
    return next(filter(_STORE_NAME.fullmatch, _texts(event)), "")


def _follows_own_error(event: Event, errors: Iterable[Event]) -> bool:
    """Return whether an event is the dismount that an error of the same store has caused."""
    if event.id != _STOPPED:
        return False
    name = _store_name(event)
    # An error may name the store without its storage group [V, KB 828070].
    names = (name, name.partition("\\")[2])
    just_before = (error for error in errors if 0 <= event.time - error.time <= _SAME_ATTEMPT_SECONDS)
    return any(is_among(text, names) for error in just_before for text in _texts(error))


def _unlogged_stores(listed: ListedStores, logged: Aspect) -> Aspect:
    """Return the stores that should mount and have no event. Those of a cluster may be mounted on another node."""
    names = [name for name in listed.at_startup() if not is_among(name, logged)]
    return dict.fromkeys(names, "" if listed.are_clustered else DISMOUNTED_IN_LOG)


def _stores_of_failed_group(event: Event, failures: Iterable[Event], known: Aspect) -> list[str]:
    """Return the stores of a storage group that has not started, unless the failure of one store explains the event."""
    named = next(filter(None, map(_GROUP_NAME.search, event.strings)), None)
    if named is None:
        return []
    group = f"{named['group'].strip()}\\".casefold()
    at_same_time = (failure for failure in failures if abs(failure.time - event.time) <= _SAME_ATTEMPT_SECONDS)
    if any(_store_name(failure).casefold().startswith(group) for failure in at_same_time):
        return []
    # Another virtual server may have a storage group of this name, whose stores are mounted.
    server = f"({named['server']})".casefold()
    return [
        name
        for name, problem in known.items()
        if name.casefold().startswith(group) and (problem or name.casefold().endswith(server))
    ]
