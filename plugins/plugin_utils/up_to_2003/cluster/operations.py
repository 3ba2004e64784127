# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Operations on a cluster. Each is idempotent: it reads the state first, and changes only what differs.

Each one runs cluster.exe by ``run_and_wait``, which then calls the operation's ``read_status`` until its ``Reading``
says ``done``. The events of a result say when a virtual server went offline, moved and came online. If an operation
fails, the details of the error contain the events up to then.

``caller.refuse`` raises its error, unless a user's task in check mode may assume the ``Expected`` state. An
operation's ``check`` gets the last reading before the first change, and may refuse, too.
"""

from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial

from ...formats.cluster import STAY_ONLINE_TYPES, ServerEvent
from ...formats.cluster_resources import MailState, providers_of, resources_of
from ...formats.states import GroupState, ResourceState
from ...hosts.caller import Expected
from ...hosts.console.commands import command, quote, switch
from ...hosts.errors import CommandFailed, HostError, Refused, Unreadable, WaitTimeout
from ...hosts.session import Session
from ...hosts.timeouts import remainder
from ...wording.failed_groups import NO_OUTDATED_OWNER
from ...wording.names import spelled_as_in
from .configuration import INFORMATION_STORE, SYSTEM_ATTENDANT
from .model import PENDING_RESOURCE_STATES, Change, ClusterState, Group, ObservedState
from .run_and_wait import LONG_WAIT_SECONDS, STABLE_READINGS, TRANSIENT_ERRORS, Reading, run_and_wait
from .service import expect_node_up
from .state_reader import UNKNOWN_WORD_SECONDS, read_group_status, read_running_cluster, refresh_states
from .staying_online import staying_online

UNDECIDED_STATES = PENDING_RESOURCE_STATES | {"unknown"}
"""States from which nothing is concluded. An unknown word may stand for a transient state."""
_DOWN_STATES = ("offline", "failed")
_REPORT_INTERVAL_SECONDS = 600.0
_RESOURCE_FAILED_CODES = (5018, 5038)
_STORE_UPGRADE_HINT = "if the store has to upgrade its databases first, that can take hours"
_ADD_LANGUAGE = "Add the language to data/words.yml: a resource that is offline shows the word (cluster res)."
_CHECK_EVENT_LOGS = "Check the Application and System logs of the node (sources MSExchangeCluster, ClusSvc)."


def move_group(
    session: Session, group: str, node: str, timeout: float, check: Callable[[ClusterState], None] | None = None
) -> Change:
    """Move a group to a node, and wait until its state there is as before or online, and not failed.

    Raises Refused if the node is not up or may not own the group, and ``CommandFailed`` if the group stays failed on
    the target or returns to its previous node. ``timeout``: seconds.
    """
    started = session.clock.now()
    state, name, initial = read_settled_group(session, group, timeout)
    target = state.find_node(node)
    before: ObservedState = {"owner": initial.owner, "state": initial.state}
    if target is None:
        raise Refused(f"the cluster has no node {node}", remedy=f"Its nodes are {', '.join(state.nodes)}.")
    if check:
        check(state)
    if initial.owner == target:
        return {"changed": False, "before": before, "after": before, "events": []}
    if state.nodes[target].state != "up":
        error = Refused(
            f"{name} cannot move to {target}: the node is {state.nodes[target].state}",
            remedy="Make sure that the Cluster service is running on the node, and that the node is not paused.",
        )
        session.caller.refuse(error, expect_node_up(state, target))
    if target not in initial.possible_owners:
        error = Refused(
            f"{name} cannot move to {target}: the node is not a possible owner of all of its resources",
            remedy=f"Choose one of {', '.join(initial.possible_owners) or 'none'}. {NO_OUTDATED_OWNER}",
        )
        session.caller.refuse(error, Expected(f"{target} is a possible owner of {name}", "cluster_owners"))
    events = _Events(state, name, session.clock.now())
    pending_reporter = _PendingReporter(session, state, name)
    in_service_states = ("online", initial.state) if state.is_in_service(name) else ("online",)

    # A failed or stranded group arrives with those resources offline that were taken offline.
    is_down = initial.state == "failed" or state.is_stranded(name)
    arrival_states = ("online", "partially_online", "offline") if is_down else ("online", initial.state)

    last_state = ""

    def read_status() -> Reading:
        nonlocal last_state
        owner, group_state = read_group_status(session, name, state.words)
        if group_state == "failed":
            # Only the resources tell what that word means.
            current = read_running_cluster(session).groups[name]
            owner = current.owner
            group_state = current.state
        owner = spelled_as_in(owner, state.nodes)
        last_state = group_state
        snapshot = (owner, group_state)

        if group_state in UNDECIDED_STATES:
            pending_reporter.report_if_due()
            return Reading("pending", snapshot, "")
        if owner == target:
            if group_state in arrival_states:
                return Reading("done", snapshot, group_state)
            return Reading("bad", snapshot, f"{name} is {group_state} on {target}", _CHECK_EVENT_LOGS)
        if owner == initial.owner:
            return Reading(
                "unchanged",
                snapshot,
                f"{name} stayed on, or came back to, {owner} and is {group_state}",
                _CHECK_EVENT_LOGS,
            )
        return Reading("bad", snapshot, f"{name} went to {owner} and is {group_state}", _CHECK_EVENT_LOGS)

    with events.attach_to_errors():
        if initial.state in in_service_states:
            events.add("offline", session.clock.now())
        line = command("cluster", "group", quote(name), switch("moveto", target))
        seconds_left = remainder(timeout, session.clock.now() - started)
        try:
            what = f"moving {name} from {initial.owner} to {target}"
            final_reading = run_and_wait(
                session,
                line,
                read_status,
                what=what,
                awaited=f"{name} to move from {initial.owner} to {target}",
                timeout=seconds_left,
                hint=_slow_start_hint(state, name),
            )
        except CommandFailed:
            if last_state in in_service_states:
                # The group returned to its previous node, and is in service there.
                events.add("online", session.clock.now())
            raise
        now = session.clock.now()
        events.add("moved", now)
        has_recovered = is_down and read_running_cluster(session).is_in_service(name)
        if has_recovered or final_reading.detail in in_service_states:
            events.add("online", now)
    return {
        "changed": True,
        "before": before,
        "after": {"owner": target, "state": final_reading.detail},
        "events": events.recorded,
    }


def take_offline(
    session: Session,
    group: str,
    keep_types: Sequence[str] = STAY_ONLINE_TYPES,
    timeout: float = 600,
    check: Callable[[ClusterState], None] | None = None,
) -> Change:
    """Take the resources of a group offline, dependent ones first. ``keep_types``: see ``staying_online``.

    Raises Refused for the group of the quorum resource, unless it is a virtual server and that resource stays online.
    Raises it also if the word for "offline" is unknown, because this run or a later one must recognise that state
    before it can bring the group online again. ``timeout``: seconds for all resources together.
    """
    started = session.clock.now()
    state, name, initial = read_settled_group(session, group, timeout)
    kept = staying_online(state.to_dict(), name, keep_types)
    if initial.quorum and not (initial.virtual_server and state.quorum_resource in kept):
        remedy = "Specify the group of a virtual server."
        if initial.virtual_server:
            remedy = f"Use cluster_resource with its default keep_types, which leaves {state.quorum_resource} online."
        raise Refused(f"{name} holds the quorum resource; its resources are not taken offline", remedy=remedy)
    targets = [resource for resource in _dependents_first(state, name) if resource not in kept]
    if targets and not state.words.language_known:
        raise Refused(
            f"the resources of {name} are not taken offline: cluster.exe shows states in an unknown language",
            remedy=_ADD_LANGUAGE,
        )
    if check:
        check(state)
    before = _describe_group(state, name)
    already_offline = [resource for resource in targets if state.resources[resource].state == "offline"]
    taken_offline: list[str] = []
    events = _Events(state, name, session.clock.now())
    current = state

    def read_status(resource: str, previous_state: str) -> Reading:
        nonlocal current
        current = refresh_states(session, current)
        resource_state = current.resources[resource].state
        snapshot = (resource, resource_state)
        if resource_state == "offline" and previous_state != "offline":
            return Reading("done", snapshot, resource_state)
        # Of a resource that does not run, the command changes only the persistent state [V, MS-CMRP 3.1.4.1.19].
        stays_down = resource_state == previous_state and resource_state in _DOWN_STATES
        if stays_down and resource not in read_running_cluster(session).with_persistent_state(1):
            return Reading("done", snapshot, resource_state)
        if resource_state in UNDECIDED_STATES:
            return Reading("pending", snapshot, resource_state)
        return Reading(
            "unchanged" if resource_state == previous_state else "bad",
            snapshot,
            f"{resource} is {resource_state}",
            _CHECK_EVENT_LOGS,
        )

    def stop(resource: str, previous_state: str) -> None:
        if not taken_offline and state.is_in_service(name):
            events.add("offline", session.clock.now())
        try:
            run_and_wait(
                session,
                command("cluster", "res", quote(resource), switch("off")),
                partial(read_status, resource, previous_state),
                what=f"taking {resource} offline",
                awaited=f"{resource} to go offline",
                timeout=remainder(timeout, session.clock.now() - started),
            )
        except WaitTimeout as error:
            if current.resources[resource].state == "unknown":
                error.remedy = _ADD_LANGUAGE
            raise
        except CommandFailed as error:
            if previous_state == "online" and current.resources[resource].state == "failed":
                error.remedy = _advise_longer_timeout(resource)
            raise
        if resource not in taken_offline:
            taken_offline.append(resource)

    with events.attach_to_errors():
        for resource in targets:
            previous_state = current.normalized(already_offline).resources[resource].state
            if previous_state != "offline":
                stop(resource, previous_state)

        # After a failure or during a failover a resource reads offline, too, but the next move would start it.
        for _node in state.nodes:
            still_to_stop = []
            with suppress(Unreadable):
                if taken_offline:
                    current = read_settled_group(session, name, remainder(timeout, session.clock.now() - started))[0]
                still_to_stop = _running_or_meant_to_run(current, targets)
            owner = current.groups[name].owner
            for resource in still_to_stop:
                stop(resource, current.as_shown.resources[resource].state)
            # A group that has meanwhile failed over to the next node may have refused these commands.
            if current.groups[name].owner == owner:
                break
    return {
        "changed": bool(taken_offline),
        "before": before,
        "after": _describe_group(current.normalized(targets), name),
        "taken": taken_offline,
        "left": [resource for resource in already_offline if resource not in taken_offline],
        "events": events.recorded,
    }


def _running_or_meant_to_run(state: ClusterState, resources: Sequence[str]) -> list[str]:
    """Return those of the resources that run, or that the cluster would start. ``state``: with a new configuration."""
    meant_to_run = state.with_persistent_state(1)
    return [name for name in resources if name in meant_to_run or state.resources[name].state not in _DOWN_STATES]


def bring_online(
    session: Session,
    group: str,
    timeout: float,
    leave_offline: Sequence[str] = (),
    check: Callable[[ClusterState], None] | None = None,
) -> Change:
    """Bring a group online, and wait until all of its resources are online, except those in ``leave_offline``.

    ``leave_offline``: resources that were offline before the update and stay so. Raises ``CommandFailed`` with the name
    of a resource that fails, after it has started those that do not depend on it. ``timeout``: seconds.

    A state with an unknown word is no obstacle: it may mean "offline", and only the word for "online" is needed.
    """
    started = session.clock.now()
    state, name, _initial = read_settled_group(session, group, timeout, despite_unknown=True)
    if check:
        check(state)
    to_leave_offline = {resource.lower() for resource in leave_offline}
    wanted = [
        resource for resource in reversed(_dependents_first(state, name)) if resource.lower() not in to_leave_offline
    ]
    before = _describe_group(state, name)
    events = _Events(state, name, session.clock.now())
    current = state
    last_snapshot: Hashable = None
    equal_readings = 0
    pending_reporter = _PendingReporter(session, state, name)

    def read_status(resources: Sequence[str]) -> Reading:
        nonlocal current, last_snapshot, equal_readings
        current = refresh_states(session, current)
        states = {resource: current.resources[resource].state for resource in resources}
        snapshot = tuple(states.items())
        equal_readings = equal_readings + 1 if snapshot == last_snapshot else 1
        last_snapshot = snapshot

        if all(resource_state == "online" for resource_state in states.values()):
            return Reading("done", snapshot, "online")
        if any(resource_state in UNDECIDED_STATES for resource_state in states.values()):
            pending_reporter.report_if_due(current)
            return Reading("pending", snapshot, "")

        failed = [
            f"{resource} is {resource_state}"
            for resource, resource_state in states.items()
            if resource_state not in ("online", "offline")
        ]
        if failed:
            return Reading(
                "bad",
                snapshot,
                f"{name} does not come online on {current.groups[name].owner}: {', '.join(failed)}",
                _CHECK_EVENT_LOGS,
            )

        still_offline = [resource for resource, resource_state in states.items() if resource_state == "offline"]
        if len(resources) > 1 and equal_readings >= STABLE_READINGS:
            # The command for the group skips some resources. They are brought online one by one.
            return Reading("done", snapshot, "partial")
        return Reading("unchanged", snapshot, f"{', '.join(still_offline)} stay offline", _CHECK_EVENT_LOGS)

    errors: list[CommandFailed] = []
    given_up: set[str] = set()

    def try_online_command(kind: str, subject: str, resources: Sequence[str]) -> None:
        nonlocal last_snapshot, equal_readings
        last_snapshot = None
        equal_readings = 0
        try:
            run_and_wait(
                session,
                command("cluster", kind, quote(subject), switch("on")),
                partial(read_status, resources),
                what=f"bringing {subject} online",
                awaited=f"{subject} to come online",
                timeout=remainder(timeout, session.clock.now() - started),
                hint=_slow_start_hint(state, name, resources),
            )
        except CommandFailed as error:
            failed = [resource for resource in resources if current.resources[resource].state == "failed"]
            if kind == "group" and _was_refused(error, failed, state):
                # That may happen beside another virtual server [V, MS-CMRP 3.1.4.1.50], but not for one resource.
                session.progress(f"{error.message}; starting its resources one by one")
                return
            if not failed and not errors:
                raise
            errors.append(error)
            given_up.update(failed or resources)

    members = resources_of(state.to_dict(), name)
    offline = [resource for resource in wanted if state.resources[resource].state != "online"]
    with events.attach_to_errors():
        if offline and not to_leave_offline:
            try_online_command("group", name, wanted)
        for resource in wanted:
            can_start = given_up.isdisjoint({resource, *providers_of([resource], members)})
            if can_start and current.resources[resource].state != "online":
                try_online_command("res", resource, [resource])

        if errors:
            unused = members.keys() - wanted
            had_mail = state.mail_state(name, unused) is MailState.HAS_MAIL
            if not had_mail and current.mail_state(name, unused) is MailState.HAS_MAIL:
                events.add("online", session.clock.now())
            failed_types = {members[resource]["type"] for resource in given_up}
            errors[0].details["other_resource_failed"] = SYSTEM_ATTENDANT not in failed_types
            raise errors[0]
        if offline:
            events.add("online", session.clock.now())
    return {
        "changed": bool(offline),
        "before": before,
        "after": _describe_group(current.normalized(state.with_persistent_state(0)), name),
        "events": events.recorded,
    }


def _was_refused(error: CommandFailed, failed: Sequence[str], before: ClusterState) -> bool:
    """Return whether the cluster has not tried to start a group. ``failed``: its resources that are failed now."""
    if not failed:
        return True
    has_new_failure = any(before.as_shown.resources[resource].state != "failed" for resource in failed)
    return not has_new_failure and error.exit_code not in (None, *_RESOURCE_FAILED_CODES)


class _Events:
    """The events of one group. They are recorded only for virtual servers."""

    def __init__(self, state: ClusterState, group: str, read_at: float) -> None:
        self.group = group
        self.virtual_server = state.groups[group].virtual_server
        self.recorded: list[ServerEvent] = []
        self._found_without_mail = read_at if state.mail_state(group).is_outage else None

    def add(self, event: str, at: float) -> None:
        if not self.virtual_server:
            return
        self.recorded.append({"virtual_server": self.group, "event": event, "at": at})
        if self._found_without_mail is not None:
            self.recorded[0]["found_without_mail"] = self._found_without_mail

    @contextmanager
    def attach_to_errors(self) -> Iterator[None]:
        """Add the events so far to the details of an error."""
        try:
            yield
        except HostError as error:
            error.typed_details.setdefault("events", self.recorded)
            raise


class _PendingReporter:
    """Reports the resources of a group in a transient state if that lasts long. Errors while reading are ignored."""

    def __init__(self, session: Session, state: ClusterState, group: str) -> None:
        self._session = session
        self._state = state
        self._group = group
        self._next_report = session.clock.now() + LONG_WAIT_SECONDS

    def report_if_due(self, state: ClusterState | None = None) -> None:
        """Report them if it is time to. ``state``: the state of the cluster if it was just read."""
        if self._session.clock.waits_take_no_time or self._session.clock.now() < self._next_report:
            return
        self._next_report = self._session.clock.now() + _REPORT_INTERVAL_SECONDS
        try:
            members = (state or refresh_states(self._session, self._state)).resources_of(self._group)
        except HostError:
            return
        pending = {name: resource for name, resource in members.items() if resource.state in UNDECIDED_STATES}
        if not pending:
            return
        states = [f"{name} is {resource.state.replace('_', ' ')}" for name, resource in pending.items()]
        store_is_pending = any(resource.type == INFORMATION_STORE for resource in pending.values())
        reason = f"; {_STORE_UPGRADE_HINT}" if store_is_pending else ""
        self._session.progress(f"{self._group}: {', '.join(states)}{reason}")


def _advise_longer_timeout(resource: str) -> str:
    """Return the remedy for a resource that has failed while it stopped, as a busy store does [V, TechNet bb124063]."""
    return (
        "The cluster fails a resource that takes longer to stop than its PendingTimeout, by default 3 minutes. To"
        f" allow 10: cluster res {quote(resource)} /prop PendingTimeout=600000. {_CHECK_EVENT_LOGS}"
    )


def _slow_start_hint(state: ClusterState, group: str, members: Sequence[str] | None = None) -> str:
    """Return why a group, or some of its resources, may take long to come online. It is empty if no reason is known."""
    resources = state.resources_of(group)
    has_store = any(resources[name].type == INFORMATION_STORE for name in members or resources)
    return f"{group} is still coming online: {_STORE_UPGRADE_HINT}" if has_store else ""


def read_settled_group(
    session: Session, group: str, timeout: float, *, despite_unknown: bool = False
) -> tuple[ClusterState, str, Group]:
    """Return the state of the cluster, and the group in it, when no state in the group is transient any more.

    Raises Refused if a state's word stays unknown, unless ``despite_unknown``.
    """
    started = session.clock.now()

    def read_status() -> tuple[ClusterState, str, Group] | None:
        state = read_running_cluster(session)
        name = state.find_group(group)
        if name is None:
            raise Refused(f"the cluster has no group {group}", remedy=f"Its groups are {', '.join(state.groups)}.")
        states: dict[str, GroupState | ResourceState] = {name: state.groups[name].state}
        states |= {member: resource.state for member, resource in state.resources_of(name).items()}
        undecided = [member for member, member_state in states.items() if member_state in UNDECIDED_STATES]
        if not undecided:
            return state, name, state.groups[name]
        unknown = [member for member in undecided if states[member] == "unknown"]
        if unknown and session.clock.now() - started > UNKNOWN_WORD_SECONDS:
            if despite_unknown:
                return (state, name, state.groups[name]) if unknown == undecided else None
            raise Refused(
                f"the state of {', '.join(unknown)} is unknown: cluster.exe shows a word that is not in data/words.yml",
                remedy="Check it in Cluster Administrator. If only the language is missing, add it to that file.",
            )
        return None

    return session.wait(read_status, what=f"{group} to settle", timeout=timeout, tolerate=TRANSIENT_ERRORS)


def _dependents_first(state: ClusterState, group: str) -> list[str]:
    """Return the resources of a group in such an order that each comes before those on which it depends.

    The store comes last among its equals, so that users keep their mailboxes while the others stop or start.
    """
    members = state.resources_of(group)
    ordered: list[str] = []
    remaining = dict(members)
    while remaining:
        providers = {provider for resource in remaining.values() for provider in resource.depends_on}
        without_dependents = [name for name in remaining if name not in providers] or list(remaining)
        for name in without_dependents:
            del remaining[name]
        ordered += sorted(without_dependents, key=lambda name: members[name].type == INFORMATION_STORE)
    return ordered


def _describe_group(state: ClusterState, group: str) -> ObservedState:
    current = state.groups[group]
    return {
        "owner": current.owner,
        "state": current.state,
        "resources": {name: resource.state for name, resource in state.resources_of(group).items()},
    }
