# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintenance mode of a DAG member: the steps that it needs in addition to those of a standalone server.

The order follows Microsoft's document [V]: block the activation of databases, pause the cluster's node, move active
databases away, and make another member the primary active manager. Afterwards the original state is restored in reverse
order.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any

from ...cmdlets import values
from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.activation import UNUSABLE_INDEX_STATES, replication_obstacle
from ...dag.dead_partner import IF_QUORUM_STAYS_LOST, StrandedDatabase
from ...dag.maintenance_checks import (
    Objection,
    after_maintenance,
    copy_objections,
    member_removal_advice,
    quorum_objections,
    unavailable_member_objections,
)
from ...dag.names import quote
from ...dag.remedies import end_quarantine_command, restore_quorum
from ...dag.standby import client_access_objections, find_standby_target, leaves_all_blocked
from ...dag.state import BLOCKED, HEALTHY, Dag
from ...dag.transient_states import after_switchover, copy_states, moving_databases
from ...formats.dag import DagFacts, MemberFacts
from ...formats.host import CLUSTER_SERVICE
from ...formats.state_files import SavedMember
from ...hosts.caller import Expected
from ...hosts.errors import CommandFailed, HostError, Refused, Unreachable, Unreadable, WaitTimeout
from ...hosts.failover import DOWN, PAUSED, UP, FailoverCluster
from ...hosts.restart import RESTART_SECONDS
from ...hosts.session import Session
from ...wording.names import is_among
from ...wording.servers import short
from ..catalogue.modern_exchange import REPLICATION_SERVICE
from . import activation_block, dags, member_view
from .dag_hold import RebalancingHold
from .missed_failover import MissedFailovers, stranded_error
from .switchovers import (
    SKIP_PREFERRED_MAXIMUM,
    SWITCHOVER_SECONDS,
    Moves,
    copy_not_ready_reason,
    find_target_remedy,
    repair_copy_advice,
    repair_index_advice,
    suspended_copy_message,
)

# Checks that a member must pass itself. The others of Test-ReplicationHealth are about its group, or about copies that
# may have been suspended on purpose.
_OWN_CHECKS = frozenset({"ClusterService", "ReplayService", "ActiveManager", "TasksRpcListener", "TcpListener"})
_PASSED = "Passed"
_NOT_PASSED = ("Undefined", "Warning", "Failed")
_MAX_WAITS_PER_DATABASE = 3
"""How many moves of each database are waited for."""
_OTHERS_DOWN = f"If other members are down, first bring them back. {IF_QUORUM_STAYS_LOST}"
_INDEX_RECOVERY_SECONDS = 900.0
"""Seconds for which a content index may be failed without a break. After a start of the search services it is failed
for some minutes, and Exchange reseeds some indexes by itself [R]. One that has failed for longer needs an
administrator."""


@dataclass
class Membership:
    """One member. ``dag_name``: name of its DAG; ``policy``: its current activation policy."""

    session: Session
    shell: ExchangeShell
    name: str
    dag_name: str
    policy: str
    timeout: float
    at_once: Sequence[str] = ()
    """Other members that are out of service at the same time, because the operator allows it."""
    standby_copies: bool = False
    """Whether the operator allows switchovers to healthy copies that Exchange would not choose by itself."""
    own_policy: str | None = None
    """Its policy before the run has blocked it for its switchovers, or None if the run has not."""
    switched_over: list[str] = field(default_factory=list)
    """Databases that ``hand_over_duties`` has found active here."""
    _members_at_check: Mapping[str, MemberFacts] = field(default_factory=dict)
    """The members at the check."""
    _copies_left: int | None = None
    """How many copies of each database have to remain on other members. Set by ``check``."""
    _dead_members: Sequence[str] = ()
    """Other members that will not return. Set by ``check``."""
    suspended_copies: list[str] = field(default_factory=list)
    """A follow-up task for each suspended copy that ``wait_until_healthy`` has found."""

    _must_stay: list[str] = field(default_factory=list)
    """Members that must not leave while this one is in maintenance mode. Set by ``check``."""

    @cached_property
    def _cluster(self) -> FailoverCluster:
        return FailoverCluster(self.session)

    @cached_property
    def failovers(self) -> MissedFailovers:
        """The databases of members that are down, as far as this one has a copy of them."""
        return MissedFailovers(self.session, self.shell, self.name)

    # ---- before ------------------------------------------------------------------------------------------------

    def check(self, copies_left: int | None, dead: Sequence[str] = (), *, brief: bool = False) -> SavedMember:
        """Return what to save of the member. Raises Refused if its absence would cost the majority or a database.

        ``dead``: other members that will not return. With any of them, the cluster itself has to confirm that it keeps
        its majority. ``brief``: the caller calls ``members_in_maintenance`` afterwards, which reads the components of
        all members.
        """
        facts, nodes, dag = self._read_status(dead, brief=brief)
        objections_found = self._objections(dag, copies_left)
        waits_left = dict.fromkeys(dag.databases, _MAX_WAITS_PER_DATABASE)
        # Objections that exist only while databases are moving to another member disappear within moments.
        while objections_found:
            moving = {name for name in moving_databases(copy_states(dag)) if waits_left.get(name)}
            if not moving or self._objections(after_switchover(dag, moving), copies_left):
                break
            have_arrived = self._wait_for_switchovers(moving)
            for name in moving:
                waits_left[name] = waits_left[name] - 1 if have_arrived else 0
            facts, nodes, dag = self._read_status(dead, brief=brief)
            objections_found = self._objections(dag, copies_left)
        self._members_at_check = facts["members"]
        self._copies_left = copies_left
        self._dead_members = dead

        lost_members = [other.name for other in dag.members.values() if other.is_lost]
        if not objections_found:
            objections_found = self._quorum_objections(dag, lost_members)
        if not objections_found:
            objections_found = self._client_access_objections(dag)
        if objections_found:
            error = Refused(
                f"{self.name} in {self.dag_name} cannot enter maintenance mode now: "
                f"{' '.join(objection.what for objection in objections_found)}",
                remedy=" ".join(dict.fromkeys(objection.remedy for objection in objections_found)),
                rule=objections_found[0].rule,
            )
            self.session.caller.refuse(error, *self._expectations(dag, copies_left))
        self._must_stay = [name for name in dag.members if name not in (self.name, *self.at_once, *lost_members)]
        return self._state_to_save(dag, nodes)

    def _quorum_objections(self, dag: Dag, lost_members: list[str]) -> list[Objection]:
        """Return an objection if the cluster itself reports that it cannot do without this member."""
        if len(dag.members) <= 1 or self._cluster.can_spare(self.name, complete=not lost_members):
            return []
        cause = ""
        remedy = restore_quorum(dag)
        if lost_members:
            cause = f", because {', '.join(lost_members)} is down"
            remedy = member_removal_advice(lost_members, self.dag_name)
        return [Objection(f"Its cluster reports that it would lose quorum{cause}.", remedy, "quorum")]

    def _client_access_objections(self, dag: Dag) -> list[Objection]:
        """Return an objection if all remaining members are blocked, and clients would lose access in this build."""
        if not leaves_all_blocked(dag, self.name):
            return []
        server = self.shell.one("Get-ExchangeServer", Identity=self.name)
        build = values.version(server["AdminDisplayVersion"])
        return client_access_objections(dag, self.name, build) if build else []

    def _state_to_save(self, dag: Dag, nodes: Mapping[str, str]) -> SavedMember:
        """Return the state of the member before its maintenance, for the state file."""
        databases = {name: database for name, database in dag.databases.items() if self.name in database.copies}
        replicated = {name for name, database in databases.items() if len(database.copies) > 1}
        without_users = {name for name, database in databases.items() if database.why_unused}
        own_copies = {name: database.copies[self.name] for name, database in databases.items()}

        unhealthy = set()
        for name, copy in own_copies.items():
            # A lagged copy has a long replay queue on purpose.
            without_lag = replace(copy, replay_queue=0) if copy.lag else copy
            if replication_obstacle(without_lag, name, self.name):
                unhealthy.add(name)

        return {
            "group": self.dag_name,
            "policy": self.own_policy or self.policy,
            "paused": nodes.get(self.name) == PAUSED,
            "active": [name for name in dag.active_on(self.name) if name in replicated],
            # These are not waited for afterwards, because they were unhealthy before or serve no users.
            "not_ready": sorted(unhealthy | without_users),
            # Of these only the replay of logs is not waited for. Earlier releases listed them under ``not_ready``.
            "lagged": sorted(name for name, copy in own_copies.items() if copy.lag),
            # Copies with a complete index. Exchange 2013 and 2016 move no database to a copy without one.
            "indexed": sorted(name for name, copy in own_copies.items() if copy.index == HEALTHY),
        }

    def may_leave(self, copies_left: int | None, dead: Sequence[str]) -> bool:
        """Return whether the others can do without this member. Wait for members that are down, as during a restart.

        The wait ends early if it keeps the users of a stranded database from their mail.
        """

        def others_can_take_over() -> bool | None:
            _facts, _nodes, dag = self._read_status(dead)
            if not self._objections(dag, copies_left):
                return True
            # A member in maintenance mode does not return by itself.
            others = [member for member in dag.members.values() if member.name not in (self.name, *self.at_once)]
            may_be_restarting = any(not member.up and not member.is_lost for member in others)
            return None if may_be_restarting and not self.failovers.are_overdue() else False

        try:
            return self.session.wait(
                others_can_take_over, what=f"the other members of {self.dag_name}", timeout=RESTART_SECONDS, interval=15
            )
        except WaitTimeout:
            return False

    def wait_for_cluster(self, dead: Sequence[str], seconds: float) -> None:
        """Raise Refused if ``check`` objects to another member or to the quorum, unless that ends in ``seconds``."""

        def has_recovered() -> bool | None:
            if cluster_can_do_without(self.session, self.name, [*self.at_once, *dead]):
                return True
            return False if self.failovers.are_overdue() else None

        try:
            self.check(None, dead)
        except Refused as refusal:
            if refusal.details.get("rule") not in ("one-away", "quorum"):
                return
            # A paused node does not return by itself.
            others = [facts for name, facts in self._members_at_check.items() if name not in (self.name, *self.at_once)]
            is_held = any(facts["node"] == PAUSED for facts in others)
            with suppress(WaitTimeout):
                what = f"the cluster of {self.dag_name} to be complete"
                if not is_held and self.session.wait(has_recovered, what=what, timeout=seconds, interval=15):
                    return
            raise

    def members_in_maintenance(self) -> list[str]:
        """Return the other members that are in maintenance mode, or entering it, although the check has passed.

        Each run first begins with its own member, and then calls this. So if two do that at once, at least one sees the
        other.
        """
        components = {name: dags.read_maintenance_components(self.shell, name) for name in self._must_stay}
        if unread := [name for name, of_member in components.items() if of_member is None]:
            self.session.caller.warnings.append(
                f"{self.name}: Maintenance mode was not checked on {', '.join(unread)}, because "
                "Get-ServerComponentState has failed."
            )
        return [name for name, of_member in components.items() if of_member]

    def _read_status(self, dead: Sequence[str], *, brief: bool = False) -> tuple[DagFacts, dict[str, str], Dag]:
        """Return the DAG's current state as facts, the states of its cluster's nodes, and the ``Dag``."""
        if brief:
            facts = member_view.read_for_member(self.shell, self.dag_name, self.name, dead)
        else:
            (facts,) = dags.read_dags(self.shell, [self.dag_name], dead).values()
        nodes = {node.upper(): state for node, state in self._cluster.read_status().nodes.items()}
        for name, member in facts["members"].items():
            member["node"] = nodes.get(name, member["node"])
            if name == self.name and self.own_policy:
                member["policy"] = self.own_policy
        return facts, nodes, replace(Dag.read(self.dag_name, facts), standby_copies=self.standby_copies)

    def _objections(self, dag: Dag, copies_left: int | None) -> list[Objection]:
        # A site may keep a spare offline for months. It has its vote, but none of its copies counts.
        spares = [
            name
            for name, other in dag.members.items()
            if other.inactive and not replace(other, inactive={}).why_unavailable
        ]
        # If another member is unavailable, all other objections follow from that.
        return unavailable_member_objections(dag, self.name, *self.at_once, *spares) or [
            *quorum_objections(dag, self.name, *self.at_once),
            *copy_objections(dag, self.name, copies_left, self.at_once),
        ]

    def _expectations(self, dag: Dag, copies_left: int | None) -> list[Expected]:
        """Return what other tasks can establish so that the member may leave, or nothing if that is not enough."""
        in_maintenance = [
            name for name, item in dag.members.items() if item.held and name not in (self.name, *self.at_once)
        ]
        expected = [Expected(f"{name} has left maintenance mode", "server_maintenance") for name in in_maintenance]
        remaining_rules = {item.rule for item in self._objections(after_maintenance(dag, in_maintenance), copies_left)}
        if "limit" in remaining_rules:
            expected.append(Expected(f"other members have room for the databases of {self.name}", "database_move"))
        return [] if remaining_rules - {"limit"} else expected

    def _wait_for_switchovers(self, moving: Collection[str]) -> bool:
        """Wait some minutes for these databases to arrive on another member, and return whether they have."""

        def have_arrived() -> bool | None:
            states = {name: {str(row["Status"]) for row in dags.copies(self.shell, database=name)} for name in moving}
            return None if moving_databases(states) else True

        what = f"{', '.join(sorted(moving))} to be activated on another member"
        try:
            return self.session.wait(have_arrived, what=what, timeout=SWITCHOVER_SECONDS, interval=5)
        except WaitTimeout:
            return False

    # ---- out of service ----------------------------------------------------------------------------------------

    def block(self) -> bool:
        """Block the activation of databases on the member. Return whether that was necessary."""
        if self.policy == BLOCKED:
            return False
        activation_block.set_policy(self.shell, self.name, BLOCKED)
        self.policy = BLOCKED
        return True

    def hand_over_duties(self, nodes: Mapping[str, str] | None = None) -> bool:
        """Pause the node, and move databases and the role of the primary active manager to other members.

        ``nodes``: nodes of the cluster, read a moment ago. Returns whether there was anything to do. Raises
        CommandFailed if a database cannot be moved. The only member of a DAG keeps the role.
        """
        has_paused = self._cluster.pause(self.name, nodes)
        has_switched_over = self._switch_over_databases()
        changed = has_paused or has_switched_over
        # The owner of the cluster's core group is the Primary Active Manager.
        cluster_status = self._cluster.read_if_owned(self.name, nodes)
        if cluster_status is None:
            return changed
        others = [name for name, state in cluster_status.nodes.items() if state == UP]
        # A member that is about to leave, too, would have to pass the role on.
        others.sort(key=lambda name: name.upper() in self.at_once)
        if not others and self._is_only_member():
            return changed
        if not others:
            raise Refused(
                f"no other member of {self.dag_name} can become the Primary Active Manager",
                remedy="check which cluster nodes are down or paused, and bring them back",
            )
        has_moved_manager = self._cluster.move_core(others[0], cluster_status)
        return changed or has_moved_manager

    def _is_only_member(self) -> bool:
        """Return whether the DAG has no other member. Its cluster cannot tell: it lacks those that were evicted."""
        (group,) = dags.read_dag_rows(self.shell, [self.dag_name]).values()
        return len(group["Servers"]) == 1

    def wait_for_others(self, needs_repair: Callable[[], bool]) -> dict[str, str]:
        """Wait for members that were lost while this one was drained, which takes minutes: they may just be restarting.

        Returns the nodes of the cluster and their states. ``needs_repair``: whether its installation has broken off.
        """
        nodes = self._cluster.nodes()
        if DOWN in nodes.values() and not self._members_at_check:
            self._check_has_no_stranded_copy(needs_repair)
        up_at_check = {name for name, member in self._members_at_check.items() if member["up"] and name != self.name}
        gone_down = sorted(name for name, state in nodes.items() if state == DOWN and name.upper() in up_at_check)
        if gone_down and not self.may_leave(self._copies_left, self._dead_members):
            raise Refused(
                f"{self.name} in {self.dag_name} cannot enter maintenance mode now: "
                f"{', '.join(gone_down)} has gone down since the check",
                remedy=f"find out what is wrong with {gone_down[0]}, and bring it back",
                rule="one-away",
            )
        return self._cluster.nodes() if gone_down else nodes

    def _check_has_no_stranded_copy(self, needs_repair: Callable[[], bool]) -> None:
        """Raise Refused if an installer would stop a copy that users need. A broken installation may be repaired."""
        stranded = self.failovers.find_lasting()
        if not stranded or needs_repair():
            return
        down_members = ", ".join(sorted({short(row["ActiveDatabaseCopy"]) for row in stranded.values()}))
        raise Refused(
            f"{self.name} in {self.dag_name} was needed to take over {', '.join(stranded)} from {down_members}, "
            "which is down, so its update has not begun",
            remedy=f"find out what is wrong with {down_members}, and bring it back",
            rule="last-copy",
        )

    def mail_targets(self, planned: Sequence[str] = ()) -> Iterator[str]:
        """Yield the full names of the servers to which mail can be redirected, the best one first.

        ``planned``: the choice of a plan. Its members that were in service at the check come first, and its servers
        outside the DAG last. The other members, beginning with those of the same site, are only read if needed.
        """
        leaving = (self.name, *self.at_once)
        # ``held`` are the components of a member that are in maintenance mode.
        in_service = [
            name
            for name, member in self._members_at_check.items()
            if member["up"] and not (member["held"] or member.get("inactive")) and name not in leaving
        ]
        yield from (target for target in planned if short(target) in in_service)
        # Mail that is not redirected is delivered as usual.
        with suppress(CmdletFailed, Unreadable):
            members = member_view.with_sites_and_fqdns(self.shell, self._members_at_check)
            in_service.sort(key=lambda name: members[name]["site"] != members[self.name]["site"])
            for name in in_service:
                fqdn = members[name]["fqdn"]
                if fqdn and fqdn not in planned:
                    yield fqdn
        yield from (target for target in planned if short(target) not in self._members_at_check)

    def _switch_over_databases(self) -> bool:
        """Move databases that are still active here to members that Exchange chooses. Return whether there were any."""
        rows = dags.copies(self.shell, server=self.name)
        still_active = dags.active_replicated_databases(self.shell, self.name, rows)
        if not still_active:
            return False
        self.switched_over += still_active
        # If the content index of the active copy is poor, a switchover cannot make search worse.
        with_poor_index = {
            row["DatabaseName"] for row in rows if row.value("ContentIndexState") in UNUSABLE_INDEX_STATES
        }

        def read_parameters(database: str) -> dict[str, Any]:
            skipped_checks = {"SkipClientExperienceChecks": True} if database in with_poor_index else {}
            return {**skipped_checks, **self._standby_parameters(database)}

        moves = Moves(self.session, self.shell, self.timeout)
        requested: set[str] = set()
        # Another database may arrive in the meantime.
        while still_active:
            verb = "is" if len(still_active) == 1 else "are"
            self.session.progress(f"{', '.join(still_active)} {verb} still active, and will be switched over")
            # One by one, because moving all at once would include the dismounted ones.
            for name in still_active:
                moves.move_away(name, self.name, partial(read_parameters, name))
            requested.update(still_active)
            still_active = dags.active_replicated_databases(self.shell, self.name)
            if stuck := [name for name in still_active if name in requested]:
                raise CommandFailed(
                    f"{', '.join(stuck)} did not switch over from {self.name}", remedy=find_target_remedy(stuck[0])
                )
        return True

    def _standby_parameters(self, database: str) -> dict[str, Any]:
        """Return the parameters that name a standby copy, if that is allowed and Exchange would find no target."""
        if not self.standby_copies:
            return {}
        _facts, _nodes, dag = self._read_status(self._dead_members, brief=True)
        target = find_standby_target(dag, database, self.at_once)
        if target is None:
            return {}
        self.session.progress(f"users of {database} will be served from its standby copy on {target.member}")
        skipped_checks = {SKIP_PREFERRED_MAXIMUM: True} if target.exceeds_preferred else {}
        return {"ActivateOnServer": target.member, **skipped_checks}

    # ---- back in service ---------------------------------------------------------------------------------------

    def reload_rebalancing(self, meanwhile: Callable[[], None]) -> list[str]:
        """Let the Replication service read the DAG's own rebalancing interval. Return a warning if that fails."""
        try:
            RebalancingHold(self.session, self.shell, self.dag_name).reload(self.timeout, meanwhile)
        except (CmdletFailed, CommandFailed, Refused, Unreadable, WaitTimeout) as error:
            warning = (
                f"{self.name} may not rebalance databases until its service {REPLICATION_SERVICE} "
                "is restarted after the run"
            )
            return [f"{warning}: {error.message}"]
        return []

    def rejoin(self, saved: SavedMember, seconds: float) -> bool:
        """Resume the node, unless it was paused before. Return whether it takes part in its cluster.

        ``seconds``: time for the Cluster service to start.
        """
        if saved.get("paused"):
            return True

        def resume_node() -> bool:
            self._cluster.resume(self.name)
            return True

        what = f"{self.name} to join its cluster"
        # Until the node has joined, its cluster does not respond, or reports that the node takes no part.
        try:
            return self.session.wait(
                resume_node, what=what, timeout=seconds, tolerate=(Unreadable, Refused), interval=5
            )
        except (WaitTimeout, CommandFailed) as error:
            self.session.progress(error.message)
        except Unreachable as error:
            if "fault" not in error.details:
                raise
            # The server has responded, and has refused only this request.
            self.session.progress(error.message)
        try:
            # An unknown state of the cluster is no reason to leave the node paused.
            self._cluster.resume_without_reading(self.name)
        except HostError:
            return False
        return True

    def is_paused(self) -> bool:
        """Return whether the node of the member is paused. Raises Unreadable."""
        return any(name.upper() == self.name and state == PAUSED for name, state in self._cluster.nodes().items())

    def why_not_in_cluster(self) -> tuple[str, str]:
        """Return what is known of why the node has not joined its cluster, and what to do."""
        quarantine_end = ""
        with suppress(HostError):
            quarantine_end = self._cluster.quarantined_until(self.name)
        if quarantine_end:
            remedy = f"{end_quarantine_command(self.name)} clears it"
            return f", which keeps it in quarantine until {quarantine_end}", remedy
        service_is_running = False
        with suppress(HostError):
            service_is_running = self.session.services([CLUSTER_SERVICE])[CLUSTER_SERVICE].state == "running"
        resume_command = f"Resume-ClusterNode {quote(self.name)}"
        if not service_is_running:
            return "", f"start the service {CLUSTER_SERVICE} on {self.name}, then {resume_command}. {_OTHERS_DOWN}"
        return (
            ", although its Cluster service is running",
            f"if Get-ClusterNode shows it as Paused, {resume_command}. If it is Down, it is quarantined, by default "
            f"for two hours: {end_quarantine_command(self.name)} clears the quarantine. {_OTHERS_DOWN}",
        )

    def restore_policy(self, saved: SavedMember) -> None:
        """Restore the previous activation policy, unless it was changed in the meantime."""
        activation_block.restore_policy(self.shell, self.name, self.policy, saved["policy"])

    def wait_until_healthy(self, saved: SavedMember, seconds: float) -> None:
        """Wait until the copies have caught up and replication works. Raises CommandFailed with what is unhealthy.

        Copies that were suspended in the meantime are not waited for (see ``suspended_copies``). Nor are copies
        and content indexes that have failed for good, once everything else is healthy.
        """
        # Each of these two is problem -> how to repair it, or "" if none is known.
        temporary: dict[str, str] = {}
        permanent: dict[str, str] = {}
        # Of the temporary problems, only a failed content index has a repair. That is the key here.
        index_failed_since: dict[str, float] = {}

        def is_healthy() -> bool | None:
            nonlocal temporary, permanent, index_failed_since
            temporary, permanent = self._find_problems(saved)
            now = self.session.clock.now()
            index_failed_since = {
                repair: index_failed_since.get(repair, now) for repair in temporary.values() if repair
            }
            for problem, repair in list(temporary.items()):
                if repair and now - index_failed_since[repair] >= _INDEX_RECOVERY_SECONDS:
                    permanent[problem] = temporary.pop(problem)
            if temporary:
                return None
            return not permanent

        with suppress(WaitTimeout):
            if self.session.wait(is_healthy, what=f"the database copies on {self.name}", timeout=seconds):
                return
        stranded = [database for database in self.failovers.refused.values() if database.problem in permanent]
        if stranded:
            # Users without mail come before the health of the other copies.
            raise stranded_error(stranded, [*permanent, *temporary])
        repairs = "".join(f"{repair}. " for repair in [*temporary.values(), *permanent.values()] if repair)
        raise CommandFailed(
            "; ".join([*temporary, *permanent]),
            remedy=f"run Test-ReplicationHealth {quote(self.name)} and Get-MailboxDatabaseCopyStatus -Server "
            f"{quote(self.name)}. {repairs}Continue only when these copies are "
            "healthy, because no other member can be updated until then",
        )

    def make_missed_failovers(self, lagged: Collection[str] = ()) -> None:
        """Activate the databases of a member that is down, as ``wait_until_healthy`` does. Raises CommandFailed."""
        if refused := self._activate_stranded(self.failovers.read_copies(), lagged):
            raise stranded_error(refused, [database.problem for database in refused])

    def _activate_stranded(self, rows: list[Answer], lagged: Collection[str]) -> list[StrandedDatabase]:
        return self.failovers.make([row for row in rows if not is_among(row["DatabaseName"], lagged)])

    def fail_back_databases(self, saved: SavedMember) -> list[str]:
        """Activate the databases that were active here before, even if their index was incomplete then.

        Returns a follow-up task for each failback that Exchange has suppressed.
        """
        tasks = []
        moves = Moves(self.session, self.shell, self.timeout)
        for database in saved.get("active") or ():
            # A state file without the key ``indexed`` counts every index as complete.
            had_complete_index = saved.get("indexed") is None or database in saved["indexed"]
            try:
                moves.move(database, self.name, indexed=had_complete_index)
            except CommandFailed as error:
                task = moves.postponed_failback(database, error)
                if not task:
                    raise
                tasks.append(task)
        return tasks

    def _find_problems(self, saved: SavedMember) -> tuple[dict[str, str], dict[str, str]]:
        """Return problems that may end by themselves, and permanent ones, each with its repair if known."""
        checks = self.shell.read("Test-ReplicationHealth", Identity=self.name)
        failed_checks = [check for check in checks if check["Check"] in _OWN_CHECKS and not _has_passed(check)]
        if failed_checks:
            return {f"{check['Check']}: {check['Error'] or 'failed'}": "" for check in failed_checks}, {}

        not_waited_for = saved.get("not_ready") or ()
        lagged = saved.get("lagged") or ()
        indexed = saved.get("indexed") or ()
        own_copies = dags.copies(self.shell, server=self.name)
        rows = [row for row in own_copies if not is_among(row["DatabaseName"], not_waited_for)]
        self.suspended_copies = [f"{message}." for row in rows if (message := suspended_copy_message(row))]
        temporary: dict[str, str] = {}
        permanent = {database.problem: "" for database in self._activate_stranded(rows, lagged)}
        for row in rows:
            name = row["DatabaseName"]
            if name in self.failovers.refused:
                continue
            reason = copy_not_ready_reason(row, lagged=is_among(name, lagged), indexed=is_among(name, indexed))
            if not reason or suspended_copy_message(row):
                continue
            problem = f"its copy of {name} {reason}"
            if repair := repair_copy_advice(row):
                permanent[problem] = repair
            elif copy_not_ready_reason(row, lagged=is_among(name, lagged), indexed=False):
                # While the copy still lacks logs, its index is not the problem.
                temporary[problem] = ""
            else:
                temporary[problem] = repair_index_advice(row)
        return temporary, permanent


def cluster_can_do_without(session: Session, member: str, ignored: Collection[str]) -> bool:
    """Return whether the other nodes, but for the ``ignored`` ones, are up and keep quorum. Raises Unreadable."""
    cluster = FailoverCluster(session)
    ignored_names = {member, *map(short, ignored)}
    are_up = all(state == UP or short(name) in ignored_names for name, state in cluster.nodes().items())
    return are_up and cluster.can_spare(member, complete=True)


def _has_passed(check: Answer) -> bool:
    """Return whether a check has passed. Its result is the name of a value, or only a text in the server's language.

    A German server writes "Prüfung bestanden", and leaves ``Error`` empty [V, Checkmk's check msexch_replhealth]. The
    texts of other results are between asterisks: ``*FAILED*`` [V in English].
    """
    result = check["Result"]
    name = result.get("Value") if isinstance(result, Mapping) else result
    if not name or not isinstance(name, str) or name in _NOT_PASSED:
        return False
    return name == _PASSED or not (name.startswith("*") or check["Error"])
