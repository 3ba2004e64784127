# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintenance of a member of a database availability group: what it needs in addition to that of a single server.

The order follows Microsoft's document [V]: block the activation of databases, pause the cluster's node, move active
databases away, and make another member the primary active manager. Afterwards the original state is restored in reverse
order.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from ...cluster.failover import DOWN, PAUSED, UP, FailoverCluster
from ...cmdlets import values
from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.activation import POOR_INDEX, lacking
from ...dag.maintenance_checks import Objection, after_maintenance, member_removal_advice, members_away, objections
from ...dag.names import quote, short
from ...dag.remedies import VOTES, end_quarantine_command
from ...dag.standby import find_standby_target, leaves_all_blocked, no_client_access
from ...dag.state import BLOCKED, HEALTHY, Dag
from ...dag.switchover import after_switchover, moving_databases, states_of
from ...formats.dag import DagFacts, MemberFacts
from ...formats.state_files import SavedMember
from ...hosts.caller import Expected
from ...hosts.computer import CLUSTER_SERVICE
from ...hosts.errors import CommandFailed, HostError, Refused, Unreadable, WaitTimeout
from ...hosts.restart import BACK
from ...hosts.session import Session
from ..catalogue.modern_exchange import REPLICATION
from . import activation_block, dags, member_view, missed_failover
from .dag_hold import RebalancingHold
from .database_moves import (
    ARRIVES,
    COMMENT,
    SKIP_PREFERRED_MAXIMUM,
    Moves,
    copy_not_ready_reason,
    reason_of,
    repair_copy_command,
    repair_index_command,
    suspended_copy_message,
)

# Checks that a member must pass itself. The others of Test-ReplicationHealth are about its group, or about copies that
# may have been suspended on purpose.
_OWN_CHECKS = frozenset({"ClusterService", "ReplayService", "ActiveManager", "TasksRpcListener", "TcpListener"})
_PASSED, _NOT_PASSED = "Passed", ("Undefined", "Warning", "Failed")
# The same values as in Exchange's own script [V].
_TRIES, _PAUSE = 2, 60.0
_MOVES = 3
"""How many moves of each database are waited for."""
_INDEX_MENDS = 900.0
"""Seconds for which a content index may be failed without a break. After a start of the search services it is failed
for some minutes, and Exchange reseeds some indexes by itself [R]. One that has failed for longer needs an
administrator."""


@dataclass
class Membership:
    """One member. ``group``: name of its database availability group; ``policy``: its current activation policy."""

    session: Session
    shell: ExchangeShell
    name: str
    group: str
    policy: str
    timeout: float
    at_once: Sequence[str] = ()
    """Other members that are out of service at the same time, because the operator allows it."""
    standby_copies: bool = False
    """See ``Dag.standby_copies``."""
    own_policy: str | None = None
    """Its policy before the run has blocked it for its switchovers, or None if the run has not."""
    _failovers: dict[str, dict[str, str]] = field(default_factory=dict)
    """Database of a member that is down -> the result of the one attempt to activate it."""
    switched_over: list[str] = field(default_factory=list)
    """Databases that ``step_back`` has found active here."""
    _members: Mapping[str, MemberFacts] = field(default_factory=dict)
    """The members at the check."""
    _asked: tuple[int | None, Sequence[str]] = (None, ())
    suspended: list[str] = field(default_factory=list)
    """Messages on copies here that were suspended while the member was away. Set by ``wait_until_healthy``."""

    _staying: list[str] = field(default_factory=list)
    """Members that must not leave while this one is away. Set by ``check``."""

    @cached_property
    def _cluster(self) -> FailoverCluster:
        return FailoverCluster(self.session)

    # ---- before ------------------------------------------------------------------------------------------------

    def check(self, copies_left: int | None, dead: Sequence[str] = (), *, brief: bool = False) -> SavedMember:
        """Return what to save of the member. Raises Refused if its absence would cost the majority or a database.

        ``dead``: other members that will not return. With any of them, the cluster itself has to confirm that it keeps
        its majority. ``brief``: the caller calls ``leaving`` afterwards, which reads the components of all members.
        """
        plain, nodes, dag = self._read_status(dead, brief=brief)
        against = self._against(dag, copies_left)
        waits = dict.fromkeys(dag.databases, _MOVES)
        # Objections that exist only while databases are moving to another member disappear within moments.
        while against and (moving := {name for name in moving_databases(states_of(dag)) if waits.get(name)}):
            if self._against(after_switchover(dag, moving), copies_left):
                break
            arrived = self._wait_for(moving)
            waits |= {name: waits[name] - 1 if arrived else 0 for name in moving}
            plain, nodes, dag = self._read_status(dead, brief=brief)
            against = self._against(dag, copies_left)
        self._members = plain["members"]
        self._asked = (copies_left, dead)
        gone = [other.name for other in dag.members.values() if other.is_lost]
        if not against and len(dag.members) > 1 and not self._cluster.can_spare(self.name, complete=not gone):
            why, remedy = "", VOTES
            if gone:
                why, remedy = f", because {', '.join(gone)} is down", member_removal_advice(gone, self.group)
            against = [Objection(f"Its cluster reports that it would lose quorum{why}.", remedy, "quorum")]
        if not against and leaves_all_blocked(dag, self.name):
            server = self.shell.one("Get-ExchangeServer", Identity=self.name)
            if build := values.version(server["AdminDisplayVersion"]):
                against = no_client_access(dag, self.name, build)
        if against:
            error = Refused(
                f"{self.name} in {self.group} cannot enter maintenance mode now: "
                f"{' '.join(each.what for each in against)}",
                remedy=" ".join(dict.fromkeys(each.remedy for each in against)),
                rule=against[0].rule,
            )
            self.session.caller.refuse(error, *self._expectations(dag, copies_left))
        self._staying = [each for each in dag.members if each not in (self.name, *self.at_once, *gone)]
        here = {name: each for name, each in dag.databases.items() if self.name in each.copies}
        lagged = {name for name, each in here.items() if each.copies[self.name].lag}
        own = {name: each.copies[self.name] for name, each in here.items()}
        ill = {
            name
            for name, copy in own.items()
            if lacking(replace(copy, replay_queue=0) if copy.lag else copy, name, self.name)
        }
        return {
            "group": self.group,
            "policy": self.own_policy or self.policy,
            "paused": nodes.get(self.name) == PAUSED,
            "active": [name for name in dag.active_on(self.name) if name in here and len(here[name].copies) > 1],
            # These are not waited for afterwards, because they were unhealthy before or serve no users.
            "not_ready": sorted(ill | {name for name, each in here.items() if each.idle}),
            # Of these only the replay of logs is not waited for. Earlier releases listed them under ``not_ready``.
            "lagged": sorted(lagged),
            # Copies with a complete index. Exchange 2013 and 2016 move no database to a copy without one.
            "indexed": sorted(name for name, copy in own.items() if copy.index == HEALTHY),
        }

    def may_leave(self, copies_left: int | None, dead: Sequence[str]) -> bool:
        """Return whether the others can do without this member. Wait for members that are down, as during a restart."""

        def able() -> bool | None:
            dag = self._read_status(dead)[2]
            if not self._against(dag, copies_left):
                return True
            # A member in maintenance mode does not return by itself.
            away = [each for each in dag.members.values() if each.name not in (self.name, *self.at_once)]
            return None if any(not (each.up or each.is_lost) for each in away) else False

        try:
            return self.session.wait(able, what=f"the other members of {self.group}", timeout=BACK, interval=15)
        except WaitTimeout:
            return False

    def leaving(self) -> list[str]:
        """Return the other members that are in maintenance mode, or entering it, although the check has passed.

        Each run first begins with its own member, and then calls this. So if two do that at once, at least one sees the
        other.
        """
        return [name for name in self._staying if dags.read_maintenance_components(self.shell, name)]

    def _read_status(self, dead: Sequence[str], *, brief: bool = False) -> tuple[DagFacts, dict[str, str], Dag]:
        """Return the group's current state as plain data, the states of its cluster's nodes, and the ``Dag``."""
        if brief:
            plain = member_view.read_for_member(self.shell, self.group, self.name, dead)
        else:
            plain = dags.read_groups(self.shell, [self.group], dead)[self.group]
        nodes = {name.upper(): state for name, state in self._cluster.read_status().nodes.items()}
        for member, each in plain["members"].items():
            each["node"] = nodes.get(member, each["node"])
            if member == self.name and self.own_policy:
                each["policy"] = self.own_policy
        return plain, nodes, replace(Dag.read(self.group, plain), standby_copies=self.standby_copies)

    def _against(self, dag: Dag, copies_left: int | None) -> list[Objection]:
        # If another member is away, all other objections follow from that.
        return members_away(dag, self.name, *self.at_once) or objections(dag, self.name, copies_left, self.at_once)

    def _expectations(self, dag: Dag, copies_left: int | None) -> list[Expected]:
        """Return what other tasks can establish so that the member may leave, or nothing if that is not enough."""
        held = [name for name, each in dag.members.items() if each.held and name not in (self.name, *self.at_once)]
        expected = [Expected(f"{name} has left maintenance mode", "server_maintenance") for name in held]
        remaining = {each.rule for each in self._against(after_maintenance(dag, held), copies_left)}
        if "limit" in remaining:
            expected.append(Expected(f"other members have room for the databases of {self.name}", "database_move"))
        return [] if remaining - {"limit"} else expected

    def _wait_for(self, moving: Collection[str]) -> bool:
        """Wait some minutes for these databases to arrive on another member, and return whether they have."""

        def have_arrived() -> bool | None:
            states = {name: {str(row["Status"]) for row in dags.copies(self.shell, database=name)} for name in moving}
            return None if moving_databases(states) else True

        what = f"{', '.join(sorted(moving))} to be activated on another member"
        try:
            return self.session.wait(have_arrived, what=what, timeout=ARRIVES, interval=5)
        except WaitTimeout:
            return False

    # ---- out of service ----------------------------------------------------------------------------------------

    def block(self) -> bool:
        """Block the activation of databases on the member. Return whether that was necessary."""
        if self.policy == BLOCKED:
            return False
        self._set_policy(BLOCKED)
        return True

    def step_back(self, nodes: Mapping[str, str] | None = None) -> bool:
        """Pause the node, and move databases and the role of the primary active manager to other members.

        ``nodes``: nodes of the cluster, read a moment ago. Returns whether there was anything to do. Raises
        CommandFailed if a database cannot be moved.
        """
        changed = self._cluster.pause(self.name, nodes)
        changed = self._give_databases() or changed
        now = self._cluster.read_if_owned(self.name, nodes)
        if now is None:
            return changed
        others = [name for name, state in now.nodes.items() if state == UP]
        # A member that is about to leave, too, would have to pass the role on.
        others.sort(key=lambda name: name.upper() in self.at_once)
        if not others:
            raise Refused(
                f"no other member of {self.group} can become the Primary Active Manager",
                remedy="check which cluster nodes are down or paused, and bring them back",
            )
        return self._cluster.move_core(others[0], now) or changed

    def wait_for_others(self) -> dict[str, str]:
        """Wait for members that were lost while this one was drained, which takes minutes: they may just be restarting.

        Returns the nodes of the cluster and their states.
        """
        nodes = self._cluster.nodes()
        there = {name for name, each in self._members.items() if each["up"] and name != self.name}
        lost = sorted(name for name, state in nodes.items() if state == DOWN and name.upper() in there)
        if lost and not self.may_leave(*self._asked):
            raise Refused(
                f"{self.name} in {self.group} cannot enter maintenance mode now: {', '.join(lost)} has gone down "
                "since the check",
                remedy=f"find out what is wrong with {lost[0]}, and bring it back",
                rule="one-away",
            )
        return self._cluster.nodes() if lost else nodes

    def mail_targets(self, planned: Sequence[str] = ()) -> Iterator[str]:
        """Yield the full names of the servers to which mail can be redirected, the best one first.

        ``planned``: the choice of a plan. Its members that were in service at the check come first, and its servers
        outside the group last. The other members, beginning with those of the same site, are only read if needed.
        """
        away = (self.name, *self.at_once)
        serving = [name for name, each in self._members.items() if each["up"] and not each["held"] and name not in away]
        yield from (each for each in planned if short(each) in serving)
        # Mail that is not redirected is delivered as usual.
        with suppress(CmdletFailed, Unreadable):
            places = member_view.with_places(self.shell, self._members)
            serving.sort(key=lambda name: places[name]["site"] != places[self.name]["site"])
            yield from (fqdn for name in serving if (fqdn := places[name]["fqdn"]) and fqdn not in planned)
        yield from (each for each in planned if short(each) not in self._members)

    def _give_databases(self) -> bool:
        """Move databases that are still active here to members that Exchange chooses. Return whether there were any."""
        rows = dags.copies(self.shell, server=self.name)
        here = dags.active_replicated_databases(self.shell, self.name, rows)
        if not here:
            return False
        self.switched_over += here
        # If the content index of the active copy is poor, a switchover cannot make search worse.
        poor = {row["DatabaseName"] for row in rows if row.value("ContentIndexState") in POOR_INDEX}
        attempts: Counter[str] = Counter()
        while here:
            self.session.progress(
                f"{', '.join(here)} {'is' if len(here) == 1 else 'are'} still active, and will be switched over"
            )
            why = ""
            # One by one, because moving all at once would include the dismounted ones.
            for name in here:
                attempts[name] += 1
                try:
                    self.shell.change(
                        "Move-ActiveMailboxDatabase",
                        Identity=name,
                        MoveComment=COMMENT,
                        **({"SkipClientExperienceChecks": True} if name in poor else {}),
                        **self._standby_parameters(name),
                    )
                except CmdletFailed as error:
                    # No other switchover begins until this one has succeeded.
                    why = reason_of(error)
                    break
            here = dags.active_replicated_databases(self.shell, self.name)
            if stuck := [name for name in here if attempts[name] >= _TRIES]:
                raise CommandFailed(
                    f"{', '.join(stuck)} did not switch over from {self.name}{f': {why}' if why else ''}",
                    remedy=f"check which other copy can take over: Get-MailboxDatabaseCopyStatus {quote(stuck[0])}",
                )
            if here:
                self.session.clock.sleep(_PAUSE)
        return True

    def _standby_parameters(self, database: str) -> dict[str, Any]:
        """Return the parameters that name a standby copy, if that is allowed and Exchange would find no target."""
        if not self.standby_copies:
            return {}
        dead = self._asked[1]
        dag = self._read_status(dead, brief=True)[2]
        target = find_standby_target(dag, database, self.at_once)
        if target is None:
            return {}
        self.session.progress(f"users of {database} will be served from its standby copy on {target.member}")
        skipped = {SKIP_PREFERRED_MAXIMUM: True} if target.exceeds_preferred else {}
        return {"ActivateOnServer": target.member, **skipped}

    # ---- back in service ---------------------------------------------------------------------------------------

    def reload_rebalancing(self, meanwhile: Callable[[], None]) -> list[str]:
        """Let the Replication service read the DAG's own rebalancing interval. Return a warning if that fails."""
        try:
            RebalancingHold(self.session, self.shell, self.group).reload(self.timeout, meanwhile)
        except (CmdletFailed, CommandFailed, Refused, Unreadable, WaitTimeout) as error:
            what = f"{self.name} may not rebalance databases until its service {REPLICATION} is restarted after the run"
            return [f"{what}: {error.message}"]
        return []

    def rejoin(self, saved: SavedMember, seconds: float) -> bool:
        """Resume the node, unless it was paused before. Return whether it takes part in its cluster.

        ``seconds``: time for the Cluster service to start.
        """
        if saved.get("paused"):
            return True

        def back() -> bool:
            self._cluster.resume(self.name)
            return True

        what = f"{self.name} to join its cluster"
        # Until the node has joined, its cluster does not respond, or reports that the node takes no part.
        try:
            return self.session.wait(back, what=what, timeout=seconds, tolerate=(Unreadable, Refused), interval=5)
        except (WaitTimeout, CommandFailed) as error:
            self.session.progress(error.message)
        try:
            # An unknown state of the cluster is no reason to leave the node paused.
            self._cluster.resume_unseen(self.name)
        except HostError:
            return False
        return True

    def is_paused(self) -> bool:
        """Return whether the node of the member is paused. Raises Unreadable."""
        return any(name.upper() == self.name and state == PAUSED for name, state in self._cluster.nodes().items())

    def why_outside(self) -> tuple[str, str]:
        """Return what is known of why the node has not joined its cluster, and what to do."""
        until, runs = "", False
        with suppress(HostError):
            until = self._cluster.quarantined_until(self.name)
        if until:
            return f", which keeps it in quarantine until {until}", f"{end_quarantine_command(self.name)} clears it"
        with suppress(HostError):
            runs = self.session.services([CLUSTER_SERVICE])[CLUSTER_SERVICE].state == "running"
        resume = f"Resume-ClusterNode {quote(self.name)}"
        if not runs:
            return "", f"start the service {CLUSTER_SERVICE} on {self.name}, then {resume}"
        return (
            ", although its Cluster service is running",
            f"if Get-ClusterNode shows it as Paused, {resume}. If it is Down, it is quarantined, by default for two "
            f"hours: {end_quarantine_command(self.name)} clears the quarantine",
        )

    def allow(self, saved: SavedMember) -> None:
        """Restore the previous activation policy, unless it was changed in the meantime."""
        if saved["policy"] != BLOCKED and self.policy == BLOCKED:
            self._set_policy(saved["policy"])

    def wait_until_healthy(self, saved: SavedMember, seconds: float) -> None:
        """Wait until the copies have caught up and replication works. Raises CommandFailed with what is unhealthy.

        Copies that were suspended in the meantime are not waited for (see ``suspended``). Nor are copies and content
        indexes that have failed for good, once everything else is healthy.
        """
        ill: dict[str, str] = {}
        lost: dict[str, str] = {}
        since: dict[str, float] = {}

        def well() -> bool | None:
            nonlocal ill, lost, since
            ill, lost = self._troubles(saved)
            now = self.session.clock.now()
            since = {line: since.get(line, now) for line in ill.values() if line}
            stays = [said for said, line in ill.items() if line and now - since[line] >= _INDEX_MENDS]
            lost |= {said: ill.pop(said) for said in stays}
            return None if ill else not lost

        with suppress(WaitTimeout):
            if self.session.wait(well, what=f"the database copies on {self.name}", timeout=seconds):
                return
        lines = filter(None, [*ill.values(), *lost.values()])
        raise CommandFailed(
            "; ".join([*ill, *lost]),
            remedy=f"run Test-ReplicationHealth {quote(self.name)} and Get-MailboxDatabaseCopyStatus -Server "
            f"{quote(self.name)}; {''.join(f'{line}; ' for line in lines)}continue only when these copies are "
            "healthy, because no other member can be updated until then",
        )

    def make_missed_failovers(self, lagged: Collection[str] = ()) -> None:
        """Activate the databases of a member that is down, as ``wait_until_healthy`` does. Raises CommandFailed."""
        rows: list[Answer] = []
        with suppress(CmdletFailed, Unreadable):
            rows = dags.copies(self.shell, server=self.name)
        if refused := self._activate_stranded(rows, lagged):
            raise CommandFailed("; ".join(refused), remedy="; ".join(refused.values()))

    def _activate_stranded(self, rows: list[Answer], lagged: Collection[str]) -> dict[str, str]:
        """Try once to activate each database whose member is down. Return problem -> remedy for the refusals."""
        refused: dict[str, str] = {}
        usable = [row for row in rows if row["DatabaseName"] not in lagged]
        for database, member in missed_failover.find_stranded(self.session, usable).items():
            if database not in self._failovers:
                self._failovers[database] = missed_failover.activate(self.session, self.shell, database, member)
            refused |= self._failovers[database]
        return refused

    def bring_back(self, saved: SavedMember) -> None:
        """Activate the databases that were active here before, even if their index was incomplete then."""
        moves = Moves(self.session, self.shell, self.timeout)
        for database in saved.get("active") or ():
            moves.move(database, self.name, indexed=saved.get("indexed") is None or database in saved["indexed"])

    def _troubles(self, saved: SavedMember) -> tuple[dict[str, str], dict[str, str]]:
        """Return problems that may end by themselves, and permanent ones, each with its repair command if known."""
        checks = self.shell.read("Test-ReplicationHealth", Identity=self.name)
        passing = {
            f"{each['Check']}: {each['Error'] or 'failed'}": ""
            for each in checks
            if each["Check"] in _OWN_CHECKS and not _has_passed(each)
        }
        lost: dict[str, str] = {}
        if not passing:
            excused, lagged, indexed = (
                each or () for each in (saved.get("not_ready"), saved.get("lagged"), saved.get("indexed"))
            )
            rows = [row for row in dags.copies(self.shell, server=self.name) if row["DatabaseName"] not in excused]
            self.suspended = [f"{why}." for row in rows if (why := suspended_copy_message(row))]
            lost = self._activate_stranded(rows, lagged)
            for row in rows:
                name = row["DatabaseName"]
                if self._failovers.get(name):
                    continue
                if not (
                    what := copy_not_ready_reason(row, lagged=name in lagged, indexed=name in indexed)
                ) or suspended_copy_message(row):
                    continue
                said = f"its copy of {name} {what}"
                if line := repair_copy_command(row):
                    lost[said] = line
                else:
                    # While the copy still lacks logs, its index is not the problem.
                    waits = copy_not_ready_reason(row, lagged=name in lagged, indexed=False)
                    passing[said] = "" if waits else repair_index_command(row)
        return passing, lost

    # ---- parts -------------------------------------------------------------------------------------------------

    def _set_policy(self, policy: str) -> None:
        activation_block.set_policy(self.shell, self.name, policy)
        self.policy = policy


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
