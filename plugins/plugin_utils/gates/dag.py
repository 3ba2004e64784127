# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks of a DAG: its members, its quorum, the copies of its databases.

Every member of the run will have its turn. So the checks cover each of them in advance, and fail before the
first one is in maintenance mode. After an interrupted run, one member may be out of service and copies may be behind.
The plan checks the same again for the state that it finds.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from ..dag.activation import has_no_index
from ..dag.maintenance_checks import (
    Objection,
    after_maintenance,
    copy_objections,
    member_removal_advice,
    missing_member_advice,
    quorum_objections,
)
from ..dag.remedies import mount_databases, repair_copy, restore_quorum
from ..dag.state import HEALTHY, Dag
from ..dag.transient_states import TRANSIENT_STATES
from ..dag.unhealthy_copies import find_unhealthy_copies
from ..formats.rules import Name
from ..formats.states import CheckVerdict
from ..wording.lists import join_names
from ..wording.servers import short
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View

_RUN_RESUMES = "an earlier run started on it, and this run resumes"
_REBUILD_INDEX = (
    "Rebuild the index of the active copy, unless it is crawling already; a reseed would only copy it. Stop"
    " MSExchangeFastSearch and HostControllerService, delete the index folder next to the database, and start them."
    " Its users cannot search their mailboxes fully until the new index is complete."
)
"""[R, Microsoft's "Reseed the search catalog", for a database with one copy]"""


@dataclass(frozen=True)
class _DagInRun:
    """A DAG with members in the run."""

    dag: Dag
    hosts: Mapping[str, str]
    """Member -> its host."""
    members_to_update: tuple[str, ...]
    """Members that still need something."""
    cluster_was_read: bool
    """Only the cluster shows a paused node, and one without a vote."""
    in_update: tuple[str, ...]
    """Members that an earlier run has left out of service. This run returns them before any other one leaves."""

    @property
    def after_their_return(self) -> Dag:
        """The DAG as the next member's update will find it."""
        return after_maintenance(self.dag, self.in_update)

    def finding(self, result: CheckVerdict, observed: str, remedy: str = "", rule: Name | None = None) -> Finding:
        """Return a finding on the DAG, which concerns the hosts that are its members."""
        return Finding(self.dag.name, result, observed, remedy, tuple(sorted(self.hosts.values())), rule=rule)


def _dags_to_update(view: View) -> Iterator[_DagInRun]:
    """Yield the DAGs with a member that still needs something."""
    host_by_computer = {
        short(facts["exchange"]["computer_name"] or name): name for name, facts in view.readable_hosts.items()
    }
    for name, dag_facts in sorted(view.dags.items()):
        dag = Dag.read(name, dag_facts).with_host_facts(view.readable_hosts.values())
        dag = replace(dag, standby_copies=view.limits.standby_copies)
        hosts = {member: host_by_computer[member] for member in dag.members if member in host_by_computer}
        # Exchange's cmdlets do not report a paused node, but any node of the cluster does.
        reports = [view.hosts[host]["nodes"] for host in hosts.values()]
        reported_states: Mapping[str, str] = next(filter(None, reports), {})
        nodes = {short(node): state for node, state in reported_states.items()}
        for member in dag.members:
            dag = dag.change_member(member, node=nodes.get(member, dag.members[member].node), is_only_listed=False)
        members_to_update = tuple(member for member, host in sorted(hosts.items()) if host in view.hosts_to_update)
        in_update = tuple(
            member
            for member, host in sorted(hosts.items())
            if dag.members[member].why_unavailable and view.was_begun_earlier(host)
        )
        if members_to_update:
            yield _DagInRun(dag, hosts, members_to_update, cluster_was_read=bool(nodes), in_update=in_update)


def dag_members(view: View) -> Iterator[Finding]:
    """Check that all members are in service, so that they can take over databases during each one's update."""
    if view.dags_error and view.organization is not None:
        # If Exchange does not respond at all, the check `remote_shell` reports it.
        yield Finding("", FAILED, f"the DAGs could not be read: {view.dags_error}", view.dags_remedy)

    for group in _dags_to_update(view):
        remedy_by_problem: dict[str, str] = {}
        for name in sorted(group.dag.members.keys() - group.in_update):
            # For servers of the run, the check `in_service` reports inactive components.
            dag = group.dag.change_member(name, held={}) if name in group.hosts else group.dag
            if group.members_to_update == (name,):
                # No other member has to rely on it.
                dag = dag.change_member(name, inactive={})
            member = dag.members[name]
            if member.why_unavailable and not member.is_lost:
                remedy_by_problem[f"{name} is not in service: {member.why_unavailable}"] = missing_member_advice(
                    dag, name
                )

        dead_members = sorted(name for name, member in group.dag.members.items() if member.is_lost)
        not_in_run = sorted(set(group.dag.members) - set(group.hosts) - set(dead_members))
        members = view.dags[group.dag.name]["members"]
        unread = [name for name, facts in members.items() if facts.get("components_unread") and facts.get("up")]
        if unread:
            observed = f"it could not be read whether these members are in maintenance mode: {join_names(unread)}"
            yield group.finding(WARNING, observed, "Check Get-ServerComponentState for each.")

        for name in group.in_update:
            observed = f"{name} is still in its update; this run finishes it first"
            yield group.finding(WARNING, observed)

        if remedy_by_problem:
            yield _failure_or_warning(
                view, group, "; ".join(remedy_by_problem), " ".join(dict.fromkeys(remedy_by_problem.values()))
            )
        elif dead_members:
            observed = f"{join_names(dead_members)} declared dead: the DAG has fewer members to fall back on"
            remedy = (
                f"Bring it back if you can. Otherwise: {member_removal_advice(dead_members, group.dag.name)} "
                "Setup's /Mode:RecoverServer can then rebuild it."
            )
            yield group.finding(WARNING, observed, remedy)
        elif not_in_run:
            observed = f"{join_names(not_in_run)} not part of this run: the DAG has two versions afterwards"
            yield group.finding(WARNING, observed, "Update the rest of the DAG within a few days.")
        elif not group.cluster_was_read:
            observed = "its cluster could not be read, so it is unknown whether a node is paused"
            yield group.finding(WARNING, observed, "Check Get-ClusterNode on a member.")
        elif not (unread or group.in_update):
            observed = f"all {len(group.dag.members)} members are in service"
            yield group.finding(PASSED, observed)


def dag_majority(view: View) -> Iterator[Finding]:
    """Check that the cluster of the DAG keeps quorum without any one member.

    The votes are counted by Exchange's rules and also by the cluster itself, as an administrator may have removed some.
    """

    def check(group: _DagInRun, member: str) -> list[Objection]:
        objections = quorum_objections(group.after_their_return, member)
        # "majority": whether the cluster itself reports that it keeps quorum without this host.
        is_needed = view.hosts[group.hosts[member]]["majority"] is False and not group.in_update
        if not objections and len(group.dag.members) > 1 and is_needed:
            what = f"The cluster of {group.dag.name} reports that it would lose quorum without {member}."
            objections = [Objection(what, restore_quorum(group.dag), "quorum")]
        return objections

    for group in _dags_to_update(view):
        for finding in _objection_findings(view, [group], check, "the cluster keeps quorum without any one member"):
            if finding.result == PASSED and not group.cluster_was_read:
                yield replace(finding, result=INFORMATION, observed="the votes of its cluster could not be read")
            else:
                yield finding


def dag_copies(view: View) -> Iterator[Finding]:
    """Check that each database keeps enough usable copies without any one member.

    Databases without users are only named. No other member may leave while copies are unhealthy that were healthy
    before the update of their member.
    """

    def check(group: _DagInRun, member: str) -> list[Objection]:
        return copy_objections(group.after_their_return, member, view.limits.copies_left)

    dags_to_count = []
    for group in _dags_to_update(view):
        if recovery_databases := group.dag.recovery_databases:
            yield group.finding(INFORMATION, f"skipped, because they have no users: {recovery_databases}")
        if dismounted := group.dag.dismounted_databases:
            observed = f"dismounted, so that their users have no mail: {join_names(dismounted)}"
            yield group.finding(WARNING, observed, mount_databases(dismounted))
        still_unhealthy = list(_unhealthy_since_update(view, group))
        yield from still_unhealthy
        # The count of the copies would add the advice to wait or to accept fewer, and neither helps here.
        if not any(finding.result == FAILED for finding in still_unhealthy):
            dags_to_count.append(group)
        if not still_unhealthy and not any(check(group, member) for member in group.members_to_update):
            yield from _tolerated_problems(group)
    yield from _objection_findings(view, dags_to_count, check, "every database stays available without any one member")


def _tolerated_problems(group: _DagInRun) -> Iterator[Finding]:
    """Yield warnings about copies and content indexes that are unhealthy, but do not prevent the update."""
    databases = group.dag.databases_in_use
    remedy_by_problem = {
        f"{name} on {member} is {copy.described_status}": repair_copy(name, member, copy.status)
        for name, database in databases.items()
        for member, copy in database.copies.items()
        if member != database.active
        and copy.status not in (HEALTHY, *TRANSIENT_STATES)
        and not group.dag.members[member].why_unavailable
    }
    if remedy_by_problem:
        observed = f"fewer copies can take over during the update: {'; '.join(remedy_by_problem)}"
        yield group.finding(WARNING, observed, " ".join(dict.fromkeys(remedy_by_problem.values())))

    if without_index := [
        name for name, database in databases.items() if has_no_index(copy.index for copy in database.copies.values())
    ]:
        observed = (
            f"no copy of {join_names(without_index)} has a healthy content index: switchovers skip the index check"
        )
        yield group.finding(WARNING, observed, _REBUILD_INDEX)


def _unhealthy_since_update(view: View, group: _DagInRun) -> Iterator[Finding]:
    """Yield the copies that have stopped an earlier run after the update of their member, if they are still unhealthy.

    Members that are already out of service are finished by this run, even if their own copies are down because of that.
    """
    # The job of a completed update remains until the whole run is complete.
    unfinished_hosts = {
        host
        for member, host in group.hosts.items()
        if view.progress(host).in_maintenance or (member in group.members_to_update and view.progress(host).installing)
    }
    unhealthy_members = {}
    for member, host in group.hosts.items():
        unhealthy = view.hosts[host]["unwell"]
        if host not in unfinished_hosts and unhealthy and unhealthy.get("member"):
            unhealthy_members[member] = view.hosts[host]
    waiting_hosts = [group.hosts[member] for member in group.members_to_update if member not in unhealthy_members]
    if not waiting_hosts:
        return
    problem, remedy = find_unhealthy_copies(group.dag, unhealthy_members)
    if problem:
        result: CheckVerdict = WARNING if unfinished_hosts.intersection(waiting_hosts) else FAILED
        observed = f"{problem}. No other member is updated until they are healthy"
        yield group.finding(result, observed, remedy)


def _objection_findings(
    view: View, groups: Iterable[_DagInRun], check: Callable[[_DagInRun, str], list[Objection]], passed_text: str
) -> Iterator[Finding]:
    """Yield the objections to the updates of a DAG's members: one finding for each rule, without repeated reasons."""
    for group in groups:
        objections = list(
            dict.fromkeys(objection for name in group.members_to_update for objection in check(group, name))
        )
        for rule in dict.fromkeys(objection.rule for objection in objections):
            remedy_by_problem = {objection.what: objection.remedy for objection in objections if objection.rule == rule}
            yield _failure_or_warning(
                view, group, " ".join(remedy_by_problem), " ".join(dict.fromkeys(remedy_by_problem.values())), rule
            )
        if not objections:
            yield group.finding(PASSED, passed_text)


def _failure_or_warning(view: View, group: _DagInRun, observed: str, remedy: str, rule: Name | None = None) -> Finding:
    """Return a failure for a DAG, or only a warning if an earlier run has begun with one of its members."""
    begun_members = {member for member, host in group.hosts.items() if view.was_begun_earlier(host)}
    if begun_members:
        if begun_members.issuperset(member for member, state in group.dag.members.items() if state.why_unavailable):
            # The run returns them to service. Removing one of them from the DAG would be wrong.
            remedy = ""
        observed = f"{observed.rstrip('.')}: {_RUN_RESUMES}"
        return group.finding(WARNING, observed, remedy, rule)
    return group.finding(FAILED, observed, remedy, rule)
