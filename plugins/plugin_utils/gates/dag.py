# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates of a database availability group: its members, its majority, the copies of its databases (D3, D12).

Every member of the run will have its turn. Therefore the gates check each of them in advance, and close before the
first one is put into maintenance. After an interrupted run, one member may be out of service and copies may be behind.
The plan checks the same again for the state that it finds.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from ..dag.activation import has_no_index
from ..dag.maintenance_checks import Objection, few_copies, member_removal_advice, missing_member_advice, no_majority
from ..dag.names import short
from ..dag.remedies import VOTES, mount_databases, repair_copy
from ..dag.state import HEALTHY, Dag
from ..dag.switchover import PASSING
from ..dag.unhealthy_copies import find_unhealthy_copies
from ..formats.rules import Name
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, join_names

_GOES_ON = "an earlier run started on it, and this run resumes"
_REBUILD_INDEX = (
    "Rebuild the index of the active copy, unless it is crawling already; a reseed would only copy it. Stop"
    " MSExchangeFastSearch and HostControllerService, delete the index folder next to the database, and start them."
)
"""[R, Microsoft's "Reseed the search catalog", for a database with one copy]"""


@dataclass(frozen=True)
class _Group:
    """An availability group with members in the run."""

    dag: Dag
    hosts: Mapping[str, str]
    """Member -> its host."""
    due: tuple[str, ...]
    """Members that still need something."""

    @property
    def members(self) -> tuple[str, ...]:
        """The hosts that are its members."""
        return tuple(sorted(self.hosts.values()))


def _open_groups(view: View) -> Iterator[_Group]:
    """Yield the groups with a member that still needs something."""
    computers = {short(facts["exchange"]["computer_name"] or name): name for name, facts in view.readable_hosts.items()}
    for name, plain in sorted(view.dags.items()):
        dag = Dag.read(name, plain).seen_by(view.readable_hosts.values())
        dag = replace(dag, standby_copies=view.limits.standby_copies)
        hosts = {member: computers[member] for member in dag.members if member in computers}
        # Exchange's cmdlets do not report a paused node, but any node of the cluster does.
        told: Mapping[str, str] = next((states for host in hosts.values() if (states := view.hosts[host]["nodes"])), {})
        nodes = {short(node): state for node, state in told.items()}
        for member in dag.members:
            dag = dag.change_member(member, node=nodes.get(member, dag.members[member].node))
        due = tuple(member for member, host in sorted(hosts.items()) if host in view.open)
        if due:
            yield _Group(dag, hosts, due)


def dag_members(view: View) -> Iterator[Finding]:
    """Check that all members are in service, so that they can take over databases while one of them is away."""
    if view.dags_error and view.organization is not None:
        # If Exchange does not respond at all, the gate `remote_shell` reports it.
        yield Finding("", FAILED, f"the DAGs could not be read: {view.dags_error}", view.dags_remedy)
    for group in _open_groups(view):
        bad: dict[str, str] = {}
        for name in sorted(group.dag.members):
            # For servers of the run, the gate `in_service` reports inactive components.
            dag = group.dag.change_member(name, held={}) if name in group.hosts else group.dag
            member = dag.members[name]
            if member.away and not member.is_lost:
                bad[f"{name} is not in service: {member.away}"] = missing_member_advice(dag, name)
        gone = sorted(name for name, member in group.dag.members.items() if member.is_lost)
        outside = sorted(set(group.dag.members) - set(group.hosts) - set(gone))
        if bad:
            yield _row(view, group, "; ".join(bad), " ".join(dict.fromkeys(bad.values())))
        elif gone:
            words = f"{join_names(gone)} declared dead: the DAG has fewer members to fall back on"
            remedy = f"{member_removal_advice(gone, group.dag.name)} Or reinstall it with setup's /Mode:RecoverServer."
            yield Finding(group.dag.name, WARNING, words, remedy, group.members)
        elif outside:
            words = f"{join_names(outside)} not part of this run: the DAG has two versions afterwards"
            yield Finding(
                group.dag.name, WARNING, words, "Update the rest of the DAG within a few days.", group.members
            )
        else:
            words = f"all {len(group.dag.members)} members are in service"
            yield Finding(group.dag.name, PASSED, words, members=group.members)


def dag_majority(view: View) -> Iterator[Finding]:
    """Check that the cluster of the group keeps its majority without any one member.

    The votes are counted by Exchange's rules and also by the cluster itself, as an administrator may have removed some.
    """

    def check(group: _Group, member: str) -> list[Objection]:
        objections = no_majority(group.dag, member)
        if not objections and len(group.dag.members) > 1 and view.hosts[group.hosts[member]]["majority"] is False:
            what = f"The cluster of {group.dag.name} reports that it would lose quorum without {member}."
            objections = [Objection(what, VOTES, "quorum")]
        return objections

    yield from _each(view, _open_groups(view), check, "the cluster keeps quorum without any one member")


def dag_copies(view: View) -> Iterator[Finding]:
    """Check that each database keeps enough usable copies without any one member.

    Databases without users are only named. No other member may leave while copies are unhealthy that were healthy
    before the update of their member.
    """

    def check(group: _Group, member: str) -> list[Objection]:
        return few_copies(group.dag, member, view.limits.copies_left)

    counted = []
    for group in _open_groups(view):
        if idle := group.dag.recovery_databases:
            yield Finding(
                group.dag.name, INFORMATION, f"skipped, because they have no users: {idle}", "", group.members
            )
        if down := group.dag.dismounted_databases:
            words = f"dismounted, so that their users have no mail: {join_names(down)}"
            yield Finding(group.dag.name, WARNING, words, mount_databases(down), group.members)
        since_update = list(_unhealthy_since_update(view, group))
        yield from since_update
        # The count of the copies would add the advice to wait or to accept fewer, and neither helps here.
        if not any(finding.result == FAILED for finding in since_update):
            counted.append(group)
        if not since_update and not any(check(group, member) for member in group.due):
            yield from _tolerated_problems(group)
    yield from _each(view, counted, check, "every database stays available without any one member")


def _tolerated_problems(group: _Group) -> Iterator[Finding]:
    """Yield warnings about copies and content indexes that are unhealthy, but do not prevent the update."""
    databases = group.dag.databases_in_use
    unusable = {
        f"{name} on {member} is {copy.status}": repair_copy(name, member, copy.status)
        for name, database in databases.items()
        for member, copy in database.copies.items()
        if member != database.active and copy.status not in (HEALTHY, *PASSING) and not group.dag.members[member].away
    }
    if unusable:
        words = f"fewer copies can take over during the update: {'; '.join(unusable)}"
        yield Finding(group.dag.name, WARNING, words, " ".join(dict.fromkeys(unusable.values())), group.members)
    if bare := [name for name, each in databases.items() if has_no_index(copy.index for copy in each.copies.values())]:
        words = f"no copy of {join_names(bare)} has a healthy content index: switchovers skip the index check"
        yield Finding(group.dag.name, WARNING, words, _REBUILD_INDEX, group.members)


def _unhealthy_since_update(view: View, group: _Group) -> Iterator[Finding]:
    """Yield the copies that have stopped an earlier run after the update of their member, if they are still unhealthy.

    Members that are already out of service are finished by this run, even if their own copies are down because of that.
    """
    # The job of a completed update remains until the whole run is complete.
    out = {
        host
        for member, host in group.hosts.items()
        if view.state(host).in_maintenance or (member in group.due and view.state(host).installing)
    }
    told = {
        member: view.hosts[host]
        for member, host in group.hosts.items()
        if host not in out and (unhealthy := view.hosts[host]["unwell"]) and unhealthy.get("member")
    }
    others = [group.hosts[member] for member in group.due if member not in told]
    words, remedy = find_unhealthy_copies(group.dag, told) if others else ("", "")
    if words:
        result = WARNING if out.intersection(others) else FAILED
        yield Finding(
            group.dag.name, result, f"{words}. No other member is updated until they are healthy", remedy, group.members
        )


def _each(
    view: View, groups: Iterable[_Group], check: Callable[[_Group, str], list[Objection]], well: str
) -> Iterator[Finding]:
    """Yield the objections to the turns of a group's members: one finding for each rule, without repeated reasons."""
    for group in groups:
        objections = list(dict.fromkeys(each for name in group.due for each in check(group, name)))
        for rule in dict.fromkeys(each.rule for each in objections):
            of_rule = {each.what: each.remedy for each in objections if each.rule == rule}
            yield _row(view, group, " ".join(of_rule), " ".join(dict.fromkeys(of_rule.values())), rule)
        if not objections:
            yield Finding(group.dag.name, PASSED, well, members=group.members)


def _row(view: View, group: _Group, observed: str, remedy: str, rule: Name | None = None) -> Finding:
    begun = {member for member, host in group.hosts.items() if view.under_way(host)}
    if begun:
        if begun.issuperset(member for member, state in group.dag.members.items() if state.away):
            # The run returns them to service. Removing one of them from the group would be wrong.
            remedy = ""
        observed = f"{observed.rstrip('.')}: {_GOES_ON}"
        return Finding(group.dag.name, WARNING, observed, remedy, group.members, rule=rule)
    return Finding(group.dag.name, FAILED, observed, remedy, group.members, rule=rule)
