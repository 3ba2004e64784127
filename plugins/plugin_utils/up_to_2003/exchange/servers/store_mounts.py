# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the stores of Exchange 2000 and 2003 are mounted, by the newest event that names each.

The Information Store runs although a store has not mounted [V, KB 307790]. A node's log has the events of its whole
cluster, so a store is followed from node to node. Numbers and insertion strings are used, which are not translated.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from ....exchange.servers.server_health import DISMOUNTED_IN_LOG, FAILED_IN_LOG, Aspect
from ....exchange.servers.service_startup import STORE
from ....hosts.models import Event
from ....hosts.session import Session

_SOURCES = (STORE, f"{STORE} Mailbox Store", f"{STORE} Public Store")
_STOPPED = 9539
"""[R] So it never fails a check. Nor does a recovery storage group, which stays dismounted without an error [R]."""
_MAINTAINED = 1221
"""The online defragmentation has ended. It is logged at every logging level [V, KB 186291]."""
_STARTED = 9523
"""[V for Exchange 2010, Microsoft's script CollectOverMetrics.ps1] Without it, 1221 shows a repair later."""
_STORE_FAILED = 9519
_GROUP_FAILED = 9518
"""Both are logged for a single store [V, KB 307242]. Alone, 9518 concerns a whole storage group [I, a pasted event]."""
_IDS = (_MAINTAINED, _STOPPED, _STARTED, _STORE_FAILED, _GROUP_FAILED)
"""In the order that is assumed within one second."""
_PROBLEMS = {_MAINTAINED: "", _STOPPED: DISMOUNTED_IN_LOG, _STARTED: "", _STORE_FAILED: FAILED_IN_LOG}

_LOOKBACK_SECONDS = 7 * 86400.0
_SAME_ATTEMPT_SECONDS = 60.0
_MAX_EVENTS = 2000
_STORE_NAME = re.compile(r"(?![A-Za-z]:)[^\\\n]{1,64}\\[^\\\n]{1,64}")
_GROUP_NAME = re.compile(r"/CN=(?P<server>[^/]{1,64})/CN=InformationStore/CN=(?P<group>.{1,64})", re.IGNORECASE)


def read_stores(session: Session, update_began: float) -> Aspect:
    """Return ``store_problems`` for the time since a week before the update. Raises HostError."""
    return current_problems(session, read_events(session, update_began))


def read_events(session: Session, update_began: float) -> list[Event]:
    """Return the events of the stores since a week before the update. Raises HostError."""
    since = update_began - _LOOKBACK_SECONDS
    return session.events("Application", source=_SOURCES, ids=_IDS, since=since, limit=_MAX_EVENTS)


def current_problems(session: Session, events: Iterable[Event]) -> Aspect:
    """Return ``store_problems`` without the stores that have stopped with their service. Raises HostError."""
    problems = store_problems(events)
    if DISMOUNTED_IN_LOG in problems.values():
        service = session.services([STORE]).get(STORE)
        if service is None or service.state != "running":
            # They may run on another node now.
            return {name: problem for name, problem in problems.items() if problem != DISMOUNTED_IN_LOG}
    return problems


def store_problems(events: Iterable[Event]) -> Aspect:
    r"""Return each store that the events name, as ``storage group\store``, with its problem or an empty text. Pure."""
    ordered = sorted((event for event in events if event.id in _IDS), key=lambda it: (it.time, _IDS.index(it.id)))
    failures = [event for event in ordered if event.id == _STORE_FAILED]
    problems: Aspect = {}
    for event in ordered:
        if event.id == _GROUP_FAILED:
            problems |= dict.fromkeys(_stores_of_failed_group(event, failures, problems), FAILED_IN_LOG)
        elif name := _store_name(event):
            is_cleanup_after_failure = event.id == _STOPPED and problems.get(name) == FAILED_IN_LOG
            if not is_cleanup_after_failure:
                problems[name] = _PROBLEMS[event.id]
    return problems


def mounted_since(events: Sequence[Event], moment: float) -> set[str]:
    """Return the stores that were mounted at a moment, or at any time after it. Pure."""
    at_moment = store_problems(event for event in events if event.time <= moment)
    later = store_problems(event for event in events if event.time > moment and event.id in (_STARTED, _MAINTAINED))
    return {name for name, problem in (at_moment | later).items() if not problem}


def _store_name(event: Event) -> str:
    """Return the store that an event names, or an empty text. Its sentence has the name in quotation marks."""
    texts = event.strings or event.text.split('"')[1::2]
    return next((text.strip() for text in texts if _STORE_NAME.fullmatch(text.strip())), "")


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
