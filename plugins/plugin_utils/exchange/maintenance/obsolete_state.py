# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which entries of the state file still count. What the server says now counts more than the file.

An entry tells what to restore only while the server is as the run left it. An administrator may have taken the server
out of maintenance mode by hand, and changed it on purpose since. The registry shows that without any cmdlet.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field

from ...cluster.failover import UP, FailoverCluster
from ...dag.manual_commands import member_commands, service_commands
from ...formats.host import MaintenanceFacts
from ...formats.state_files import SavedMaintenance, ServerRecord, ServiceEntry
from ...hosts.computer import computer_name
from ...hosts.errors import Refused, Unreadable
from ...hosts.registry_fields import Key
from ...hosts.session import Session
from ..catalogue.builds import load_data
from ..catalogue.modern_exchange import EDGE, ROLES_KEY
from ..state_files.server_record import (
    GROUP,
    MAINTENANCE,
    MISSING,
    OTHER_SERVICES,
    SERVICES,
    read_record,
    removal_of,
    select_entries,
    write_entries,
)
from .components import SAVED_COMPONENTS, SETUP, TRANSPORT, WIDE
from .dags import REQUESTER
from .draining import SERVICE as TRANSPORT_SERVICE
from .incomplete_recovery import IDLE, IncompleteRecovery
from .service_snapshot import GIVEN_BACK

REQUEST_KEYS = [rf"{ROLES_KEY}\ServerComponentStates\{component}" for component in SAVED_COMPONENTS]
"""Keys with a value for each requester [V, Microsoft's post "Server Component States in Exchange 2013"]."""
OFFLINE_KEY = REQUEST_KEYS[SAVED_COMPONENTS.index(WIDE)]
_REQUEST = re.compile(r"\d+:(\d+):(\d{1,19})")
"""Version, state and time in .NET ticks [I]. Exchange's setup logs have these in the attribute msExchComponentStates,
with 1 for active [V], and public monitoring scripts read the time from the third part of the value."""
_TICKS, _EPOCH = 10_000_000, 62_135_596_800
SAME_NIGHT = 86400.0
"""Seconds for which a maintenance that has ended is still completed. A run may have been killed in its last steps."""
FORGOTTEN = 21 * 86400.0
"""Seconds after which an entry expires that the server can neither confirm nor contradict: longer than a run that is
spread over weekly maintenance windows, and shorter than the time until the next month's update."""
WITH_MAINTENANCE = (MAINTENANCE, SERVICES, OTHER_SERVICES, MISSING)
"""Entries that describe the server before a maintenance, and become obsolete with it."""


@dataclass(frozen=True)
class Judged:
    """The state file of a server, divided into the entries that count and the obsolete ones."""

    entries: ServerRecord
    obsolete: ServerRecord = field(default_factory=ServerRecord)
    ended: bool = False
    """True if the entry ``maintenance`` counts, although the server has left maintenance mode a short while ago."""
    online: bool = False
    """True if the registry shows that ``ServerWideOffline`` is active, whatever the state file says."""

    @property
    def was_taken_offline(self) -> bool:
        """True if a run has taken the server offline, and its maintenance has not ended. It may be ``online`` again."""
        return bool(self.entries.get(MAINTENANCE, {}).get("offline")) and not self.ended

    @property
    def maintenance(self) -> MaintenanceFacts | None:
        """How far a run has put the server into maintenance mode, or None if it has not."""
        state_file = self.entries.get(MAINTENANCE)
        if state_file is None:
            return None
        offline = self.was_taken_offline and not self.online
        leaving = not (offline or self.ended or state_file.get("apart"))
        policy = member["policy"] if (member := state_file.get("member")) else None
        facts = MaintenanceFacts(offline=offline, leaving=leaving, policy=policy, since=state_file.get("since"))
        if self.was_taken_offline and self.online:
            facts["partly_returned"] = True
        return facts


def judge(session: Session) -> Judged:
    """Read the state file, and compare it with the server. Raises Unreadable if the file is not valid."""
    entries: ServerRecord = {} if session.is_legacy else read_record(session)
    state_file = entries.get(MAINTENANCE)
    quiet = None
    if state_file is not None:
        keys = {} if state_file.get("role") == EDGE else _read_request_keys(session)
        quiet = _seconds_since_end(session, state_file, keys)
        if quiet is None:
            return Judged(entries, online=bool(keys) and shows_offline(keys[WIDE]) is False)
    gone = {name for name, since in _ages(entries).items() if since and session.host_time() - since > FORGOTTEN}
    if quiet is not None and quiet > SAME_NIGHT:
        gone.update(WITH_MAINTENANCE)
    elif state_file is None and OTHER_SERVICES in entries and not _still_stopped(session, entries[OTHER_SERVICES]):
        gone.add(OTHER_SERVICES)
    return Judged(
        select_entries(session, entries, entries.keys() - gone),
        select_entries(session, entries, gone),
        ended=quiet is not None and MAINTENANCE not in gone,
    )


def _ages(entries: ServerRecord) -> dict[str, float | None]:
    """Return when the entries were written that expire after ``FORGOTTEN``, or None if that is unknown.

    The health before an update expires only if no run has compared it with the health afterwards.
    """
    stopped = [(was or {}).get("since") or 0 for was in entries.get(OTHER_SERVICES, {}).values()]
    missing = IncompleteRecovery.read(entries.get(MISSING))
    before = missing.before or {}
    group = entries.get(GROUP)
    ages = {
        GROUP: (group.get("since") if group else None) or entries.get(MAINTENANCE, {}).get("since"),
        OTHER_SERVICES: max(stopped, default=None),
        MISSING: None if missing.lacks or before.get("last") or before.get(IDLE) else before.get("at"),
    }
    return {name: since for name, since in ages.items() if name in entries}


def _read_request_keys(session: Session) -> dict[str, Key]:
    """Return the registry key of each component, or none if the registry cannot be read."""
    with suppress(Refused, Unreadable):
        return dict(zip(SAVED_COMPONENTS, session.registry_keys(REQUEST_KEYS), strict=True))
    return {}


def _seconds_since_end(session: Session, state_file: SavedMaintenance, keys: Mapping[str, Key]) -> float | None:
    """Return for how long the run's maintenance has been over, or None if it lasts, or if the server does not tell."""
    with suppress(Refused, Unreadable):
        end = (
            _end_on_edge(session, state_file) if state_file.get("role") == EDGE else _end_of_requests(keys, state_file)
        )
        if end is None:
            return None
        # A server does not work with the services that a running or failed installer has disabled.
        services = session.services(load_data("services_today.yml")["never_disabled"]).values()
        if any(each.start_type == "disabled" for each in services):
            return None
        if state_file.get("apart") and not _has_joined(session, state_file.get("name") or computer_name(session)):
            return None
        return session.host_time() - end
    return None


def _end_of_requests(keys: Mapping[str, Key], state_file: SavedMaintenance) -> float | None:
    """Return when the run's requests were withdrawn, or None if one of them is still there, or may be."""
    if not keys:
        return None
    since = state_file.get("since")
    texts = {name: text for name, key in keys.items() if (text := key.value(REQUESTER))}
    requests = [*map(_parse, texts.values())]
    # Only a run that was killed right after writing the file has made no request.
    unseen = TRANSPORT not in texts and (state_file.get("drained") or state_file.get("offline") or not since)
    if unseen or (keys[WIDE].value(SETUP) and not _parse(keys[WIDE].value(SETUP))[0]):
        return None
    if lasting := [at for active, at in requests if not active]:
        # Requests that were all made long after the run belong to somebody else's maintenance.
        return float(since) if since and min(lasting) - since > SAME_NIGHT else None
    return float(max([since or 0, *(at for unused, at in requests)]))


def has_maintenance_request(session: Session) -> bool:
    """Return whether anybody has taken the server offline as the requester Maintenance. False if that is unknown."""
    with suppress(Refused, Unreadable):
        (key,) = session.registry_keys([OFFLINE_KEY])
        request = key.value(REQUESTER)
        return bool(request) and not _parse(request)[0]
    return False


def shows_drained_and_offline(session: Session) -> bool:
    """Return whether the registry proves both requests of a maintenance: for transport, and for the whole server."""
    keys = _read_request_keys(session)
    with suppress(Unreadable):
        requests = [keys[component].value(REQUESTER) for component in (TRANSPORT, WIDE) if keys]
        return bool(requests) and all(request and not _parse(request)[0] for request in requests)
    return False


def shows_offline(key: Key) -> bool | None:
    """Return whether a maintenance or Setup keeps the server offline, or None if ``OFFLINE_KEY`` does not tell."""
    with suppress(Unreadable):
        if any(not _parse(request)[0] for requester in (REQUESTER, SETUP) if (request := key.value(requester))):
            return True
        if key.value(REQUESTER):
            return False
    return None


def _parse(text: str) -> tuple[bool, float]:
    """Return whether a request is for the state Active, and its time in epoch seconds. Raises Unreadable."""
    found = _REQUEST.fullmatch(text)
    if found is None:
        raise Unreadable(f"{text!r} is not a component state request")
    return found[1] == "1", int(found[2]) / _TICKS - _EPOCH


def _end_on_edge(session: Session, state_file: SavedMaintenance) -> float | None:
    """Return the beginning of the maintenance if transport runs again, because Windows does not tell since when.

    An installer and a restart end the pause, too. So in the first hours only a server without either is in service.
    """
    service, since = session.services([TRANSPORT_SERVICE]).get(TRANSPORT_SERVICE), state_file.get("since")
    if service is None or service.state != "running" or not since:
        return None
    recent = session.host_time() - since <= SAME_NIGHT
    return None if recent and session.find_files(session.place, "started.txt") else float(since)


def _has_joined(session: Session, name: str) -> bool:
    return any(node.upper() == name.upper() and state == UP for node, state in FailoverCluster(session).nodes().items())


def _still_stopped(session: Session, saved: Iterable[str]) -> bool:
    """Return whether one of the services that a run has stopped is still disabled, or has not been started."""
    return any(
        each.start_type == "disabled" or each.state != "running" for each in session.services(sorted(saved)).values()
    )


def describe(session: Session, obsolete: ServerRecord) -> list[str]:
    """Return sentences on the obsolete entries, with the commands for what is not restored from them."""
    told, state_file = [], obsolete.get(MAINTENANCE) or {}
    both = {**obsolete.get(SERVICES, {}), **obsolete.get(OTHER_SERVICES, {})}
    saved: dict[str, ServiceEntry] = {name: was or {} for name, was in both.items()}
    now = session.all_services() if saved else {}
    off = {name: was for name, was in saved.items() if name in now and now[name].start_type == "disabled"}
    lines = [
        *service_commands(off),
        *member_commands(state_file.get("name") or session.host, state_file.get("member")),
    ]
    if state_file or lines:
        # Either somebody has ended maintenance mode, or the run itself in its last moments.
        why = "has left maintenance mode since" if state_file else "has been in service for weeks since"
        rest = f" Unless it was changed on purpose, these commands restore the rest: {'; '.join(lines)}" * bool(lines)
        told.append(f"{session.host} {why} an interrupted run. Nothing is restored from its obsolete state file.{rest}")
    if GROUP in obsolete:
        told.append(
            f"{session.host}: a run on {obsolete[GROUP]['dag']} was not completed for weeks. The databases stay "
            "where they are now. If that run has paused the DAG's automatic failback, it is resumed."
        )
        if policy := obsolete[GROUP].get("policy"):
            told.append(
                f"{session.host}: that run had blocked the activation of its databases. Unless it is blocked on "
                f"purpose now, set its DatabaseCopyAutoActivationPolicy to {policy} (Set-MailboxServer)."
            )
    return told


def clear(session: Session) -> list[str]:
    """Delete the obsolete entries, and return ``describe`` of them. ``RebalancingHold.release`` deletes ``group``.

    If the server has only just left maintenance mode, no installer has disabled its services, so that from now on a
    disabled one stays disabled.
    """
    judged = judge(session)
    obsolete = select_entries(session, judged.obsolete, judged.obsolete.keys() - {GROUP})
    told = describe(session, obsolete)
    changes = removal_of(obsolete)
    if judged.ended and SERVICES in judged.entries:
        mark: ServiceEntry = {GIVEN_BACK: True}
        changes[SERVICES] = {name: (was or {}) | mark for name, was in judged.entries[SERVICES].items()}
    if changes:
        write_entries(session, changes)
    return told
