# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a server with Exchange 2013 or later may go down now, for a restart or an installer.

Exchange's cmdlets may be down after an update. What only they could tell is then no reason to refuse, except for a
user's task on a member that is not drained.
"""

from collections.abc import Callable, Collection
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass
from functools import cached_property

from ...cmdlets.shell import ExchangeShell
from ...dag.dead_partner import IF_QUORUM_STAYS_LOST
from ...dag.maintenance_checks import Objection, after_maintenance, keeps_majority
from ...dag.outage import database_loss_objections, has_quorum_without, is_drained
from ...dag.state import Dag
from ...formats.components import INACTIVE, SERVER_WIDE_OFFLINE
from ...formats.host import CLUSTER_SERVICE
from ...hosts.caller import Expected
from ...hosts.computer import COMPUTER_NAME_KEY, computer_name
from ...hosts.errors import HostError, Refused, Unreadable, WaitTimeout
from ...hosts.failover import PAUSED, UP, FailoverCluster
from ...hosts.models import Service
from ...hosts.session import Session
from ..catalogue.modern_exchange import CLIENT_ACCESS, MAILBOX, REPLICATION_SERVICE
from ..catalogue.request_values import OFFLINE_KEY
from ..maintenance import dags, obsolete_state
from ..maintenance.components import Components

ROLES_WITH_USERS = (MAILBOX, CLIENT_ACCESS)
KEYS = (COMPUTER_NAME_KEY, OFFLINE_KEY)
SERVICES = (CLUSTER_SERVICE, REPLICATION_SERVICE)
"""With ``KEYS``: what the guard reads, for callers that prefetch it."""
_QUORUM_TIMEOUT = 300.0
"""Seconds for a Cluster service that an installer has just started, or for another member that is restarting."""
_QUORUM_REMEDY = "Check the cluster with Get-ClusterNode, and bring the other members and the witness back."


@dataclass
class OutageGuard:
    """The checks for one server."""

    session: Session
    open_shell: Callable[[], AbstractContextManager[ExchangeShell]]
    need: str
    """What the server needs, for messages: "a restart"."""
    cluster_node: str | None = None
    """Its name in its cluster, if the task has specified that. Then it need not have Exchange."""
    _cmdlet_problem: str = ""

    @cached_property
    def name(self) -> str:
        """The name of the server in its cluster and in Exchange."""
        return (self.cluster_node or computer_name(self.session)).upper()

    @cached_property
    def is_active_member(self) -> bool:
        """True for a DAG member whose Cluster service runs. Without that, it has neither a vote nor a database."""
        services = self._services
        runs = CLUSTER_SERVICE in services and services[CLUSTER_SERVICE].state != "stopped"
        return runs and (REPLICATION_SERVICE in services or bool(self.cluster_node))

    @cached_property
    def _services(self) -> dict[str, Service]:
        return self.session.services(SERVICES)

    def check_offline(self) -> None:
        """Raise Refused if the server accepts the connections of users."""
        if self._is_offline() is False:
            raise self._serves_users(f"{SERVER_WIDE_OFFLINE} is Active")

    def check_no_users(self) -> None:
        """Raise Refused if the server is not offline, or has an active database that another member could have."""
        self.check_offline()
        if not self.is_active_member:
            return
        active = self._ask_exchange(lambda shell: dags.active_replicated_databases(shell, self.name))
        if active:
            raise self._serves_users(f"it has the active copy of {', '.join(active)}")
        if active is None:
            self.session.progress(f"its active databases were not checked again: {self._cmdlet_problem}")

    def check_quorum(self) -> bool:
        """Raise Refused unless the other members keep quorum without this one. Return whether that needed a wait."""
        session = self.session
        why = self._find_quorum_risk() if self.is_active_member else ""
        if not why:
            return False
        has_timed_out = f"the cluster of {session.host} cannot spare it"
        if not session.read_only and not session.run_facts.knows(has_timed_out):
            with suppress(WaitTimeout):
                return session.wait(
                    lambda: None if self._find_quorum_risk() else True,
                    what="its cluster to have a vote to spare",
                    timeout=_QUORUM_TIMEOUT,
                )
            session.run_facts.remember(has_timed_out)
        remedy = f"{_QUORUM_REMEDY} {IF_QUORUM_STAYS_LOST}."
        raise Refused(f"{session.host} needs {self.need}, but its cluster {why}", remedy=remedy, rule="quorum")

    def check_unplanned(
        self, in_batch: Callable[[str], bool], *, is_conditional: bool, accepts_single_copies: bool
    ) -> None:
        """Raise Refused if a user's task would cost the quorum or a database. Warn if the member is not drained.

        ``in_batch``: whether the task runs on another member at the same time. ``is_conditional``: it may be skipped
        there.
        """
        caller = self.session.caller
        host = self.session.host
        dag = self._read_dag()
        voters = self._read_voters(dag)

        members = list(dag.members if dag else voters)
        drained = [name for name in members if (is_drained(dag, name) if dag else voters[name] == PAUSED)]
        others = [name for name in members if name != self.name and in_batch(name)]
        if self.name in drained:
            # The playbook drains its members, so the others are skipped, or are refused by their own check.
            others = [name for name in others if name in drained]

        accepted = accepts_single_copies or self.name in drained or len(members) == 1
        if objections := _find_objections(dag, voters, [self.name, *others], accepts_single_copies=accepted):
            surely_down = [self.name] if is_conditional else [self.name, *others]
            caller.refuse(self._refusal(objections, others), self._find_expectation(dag, voters, surely_down))
        elif dag is None and not accepted and REPLICATION_SERVICE in self._services:
            caller.refuse(self._copies_are_unknown(), self._find_expectation(dag, voters, [self.name]))

        if dag is None:
            caller.warnings.append(
                f"{host}: The copies of its databases were not checked: {self._cmdlet_problem.rstrip('.')}. See the "
                "setting mailops_exchange_shell."
            )
        if self.name not in drained:
            caller.warnings.append(
                f"{host} is not drained, so {self.need} disconnects its users, and its databases fail over. Use "
                "mailops.exchange.server_maintenance in an earlier task."
            )

    def _find_expectation(self, dag: Dag | None, voters: dict[str, str], members: list[str]) -> Expected | None:
        """Return what check mode may assume of the earlier tasks, or None if even that would not be enough."""
        if dag:
            dag = after_maintenance(dag, [name for name, member in dag.members.items() if member.held])
        if _find_objections(dag, voters, members, accepts_single_copies=True):
            return None
        return Expected(f"only {self.session.host} is in maintenance mode", "server_maintenance")

    def _serves_users(self, proof: str) -> Refused:
        return Refused(
            f"{self.session.host} needs {self.need}, but serves users: {proof}",
            remedy="In a maintenance window, the next run drains the server first",
            rule="in-service",
        )

    def _copies_are_unknown(self) -> Refused:
        return Refused(
            f"{self.session.host} cannot go down for {self.need} now. It is not drained, and the copies of its "
            f"databases cannot be read: {self._cmdlet_problem.rstrip('.')}",
            remedy="Check mailops_exchange_shell, or accept an outage with mailops_exchange_copies_left: 0.",
            rule="last-copy",
        )

    def _refusal(self, objections: list[Objection], others: list[str]) -> Refused:
        what = " ".join(objection.what for objection in objections)
        if others:
            what = f"The task also runs on {', '.join(others)}. {what}"
            remedy = (
                "Take one member at a time (serial: 1), and put it into maintenance mode first, with "
                "mailops.exchange.server_maintenance."
            )
        else:
            remedy = " ".join(dict.fromkeys(objection.remedy for objection in objections))
        message = f"{self.session.host} cannot go down for {self.need} now. {what}"
        return Refused(message, remedy=remedy, rule=objections[0].rule)

    def _is_offline(self) -> bool | None:
        """Return whether ``ServerWideOffline`` is inactive, or None if that is unknown."""
        in_registry = None
        with suppress(Unreadable):
            in_registry = obsolete_state.shows_offline(self.session.registry_key(OFFLINE_KEY))
        if in_registry:
            return True
        # Microsoft does not document the registry's values, so the cmdlet counts more.
        states = self._ask_exchange(lambda shell: Components(self.session, shell, self.name).read())
        return INACTIVE in states[SERVER_WIDE_OFFLINE].values() if states else in_registry

    def _find_quorum_risk(self) -> str:
        """Return why the cluster cannot spare the member, or "" if it can."""
        cluster = FailoverCluster(self.session)
        try:
            others = {state for name, state in cluster.nodes().items() if name.upper() != self.name}
            can_spare = not others or cluster.can_spare(self.name, complete=others <= {UP, PAUSED})
        except Unreadable as error:
            dag = self._read_dag()
            if dag is None:
                return f"cannot confirm that it would keep quorum ({error.message})"
            can_spare = keeps_majority(dag, self.name)
        return "" if can_spare else "would lose quorum, and dismount all databases"

    def _read_voters(self, dag: Dag | None) -> dict[str, str]:
        """Return the state of each node that has a vote."""
        cluster = FailoverCluster(self.session)
        with suppress(Unreadable):
            without_vote = cluster.without_vote()
            return {name.upper(): state for name, state in cluster.nodes().items() if name not in without_vote}
        return {name: member.node for name, member in dag.members.items()} if dag else {}

    def _read_dag(self) -> Dag | None:
        def read(shell: ExchangeShell) -> Dag:
            group = shell.one("Get-MailboxServer", Identity=self.name)["DatabaseAvailabilityGroup"]
            if not group:
                raise Unreadable(f"Exchange lists no DAG for {self.name}")
            (facts,) = dags.read_dags(shell, [group]).values()
            return Dag.read(group, facts)

        return self._ask_exchange(read)

    def _ask_exchange[T](self, read: Callable[[ExchangeShell], T]) -> T | None:
        """Return what the cmdlets say, or None if they do not work. After a failure they are not tried again."""
        if self._cmdlet_problem:
            return None
        try:
            with self.open_shell() as shell:
                return read(shell)
        except HostError as error:
            self._cmdlet_problem = error.message
            return None


def _find_objections(
    dag: Dag | None, voters: dict[str, str], members: Collection[str], *, accepts_single_copies: bool
) -> list[Objection]:
    """Return what it costs if these members go down at once. For a single one, its cluster has checked the quorum."""
    witness_works = dag is None or dag.witness_works is True
    if len(members) > 1 and not has_quorum_without(voters, members, witness_works=witness_works):
        return [Objection("The DAG would lose quorum, and dismount all databases.", _QUORUM_REMEDY, "quorum")]
    return database_loss_objections(dag, members, accepts_single_copies=accepts_single_copies) if dag else []
