# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules that decide whether a member may be put into maintenance now, alone or together with others."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from ..formats.rules import Name
from ..wording.commands import list_setting
from . import remedies
from .activation import Obstacle, activation_block_reason, activation_obstacle_reason, obstacle, switchover_targets
from .names import quote
from .state import HEALTHY, UNRESTRICTED, Copy, Dag, Database, Member


class Objection(NamedTuple):
    """A reason why a member must stay in service, the remedy, and the rule that the member would break."""

    what: str
    remedy: str
    rule: Name


def objections(dag: Dag, member: str, copies_left: int | None = None, beside: Collection[str] = ()) -> list[Objection]:
    """Return why a member must not be put into maintenance now. The list is empty if it may.

    ``beside``: other members that are out of service at the same time, as the operator allows. They count as down even
    if they are still in service, so that the order does not matter.

    ``copies_left``: how many usable copies each database keeps at least. None: one if at most two copies may be
    activated, otherwise two. 0: databases without another copy may be unavailable; all others keep one.
    """
    return [
        *unavailable_member_objections(dag, member, *beside),
        *quorum_objections(dag, member, *beside),
        *copy_objections(dag, member, copies_left, beside),
    ]


def after_maintenance(dag: Dag, members: Collection[str]) -> Dag:
    """Return the DAG as it will be when these members have left maintenance mode, and their copies have caught up."""
    for name in members:
        dag = dag.change_member(
            name, up=True, node="up", held={}, inactive={}, is_only_listed=False, policy=UNRESTRICTED, move_now=False
        )

    def caught_up(database: Database, member: str, copy: Copy) -> Copy:
        if member not in members or member == database.active or "Suspended" in copy.status:
            return copy
        return replace(copy, status=HEALTHY, copy_queue=0, replay_queue=0, index=HEALTHY)

    databases = {}
    for name, database in dag.databases.items():
        copies = {member: caught_up(database, member, copy) for member, copy in database.copies.items()}
        databases[name] = replace(database, copies=copies)
    return replace(dag, databases=databases)


def copy_objections(
    dag: Dag, member: str, copies_left: int | None = None, beside: Collection[str] = ()
) -> list[Objection]:
    """Return an objection for each database that would keep too few usable copies.

    Databases that serve no users are ignored. ``objections`` explains the arguments.
    """
    objections: list[Objection] = []
    with_standby = replace(dag, standby_copies=True).with_preferred_limit_lifted(dag.members)
    for database in dag.databases_in_use.values():
        if member not in database.copies:
            continue
        for objection in _database_objections(dag, database, member, copies_left, beside):
            if _database_objections(with_standby, database, member, copies_left, beside):
                objections.append(objection)
            elif not dag.standby_copies:
                objections.append(objection._replace(remedy=f"{objection.remedy} {remedies.USE_STANDBY}"))
    return objections


def copies_needed(dag: Dag, database: Database, copies_left: int | None) -> int:
    """Return how many usable copies a database has to keep while a member is unavailable."""
    if copies_left is not None:
        return max(1, copies_left)
    activatable = [member for member in database.copies if activation_block_reason(dag, database.name, member) is None]
    return 2 if len(activatable) > 2 else 1


def copies_without(dag: Dag, database: Database, *out: str) -> list[str]:
    """Return the members that still have a usable copy of a database when the members ``out`` are unavailable."""
    return [
        other
        for other in database.copies
        if other not in out and activation_obstacle_reason(dag, database.name, other) is None
    ]


def keeps_majority(dag: Dag, *out: str) -> bool:
    """Return whether the cluster of the DAG keeps the majority of its votes without the members ``out``.

    If several members are out, the cluster must also survive the loss of one more vote, so that a single failure does
    not stop the whole DAG.

    The witness votes if the number of members is even [V, Microsoft's "Database availability groups"]. Newer versions
    of Windows take the vote from a node that is down. That is not considered, because it does not help if two nodes go
    down at once. A lost member has no vote any more. A DAG of one member has no majority to lose.

    An administrator may have removed votes, for example those of another site, and can restore them at any moment.
    Therefore the majority must hold both with and without these votes.
    """
    if len(dag.members) == 1:
        return True
    members = [other for other in dag.members.values() if not other.is_lost]
    members_with_vote = [other for other in members if other.votes]
    return _has_majority(dag, members, out) and _has_majority(dag, members_with_vote, out)


def _has_majority(dag: Dag, voters: Sequence[Member], out: Sequence[str]) -> bool:
    """Return whether the remaining members have the majority, if only ``voters`` and the witness can vote."""
    votes = sum(1 for other in voters if other.name not in out and other.node in ("up", "paused"))
    possible_votes = len(voters)
    witness_may_vote = len(dag.members) % 2 == 0 and len(voters) % 2 == 0
    if witness_may_vote and dag.witness is not None:
        possible_votes += 1
    if witness_may_vote and dag.witness_works is True:
        votes += 1
    if len(out) > 1:
        # The reserve for one more failure.
        votes -= 1
    return 2 * votes > possible_votes


def unavailable_member_objections(dag: Dag, *ignored: str) -> list[Objection]:
    """Return an objection for each member that is out of service, except for ``ignored`` and for lost members.

    Each of them prevents the update of another member, and a restart of the witness server.
    """
    return [
        Objection(
            f"{other.name} is out of service: {other.why_unavailable}.",
            missing_member_advice(dag, other.name),
            "one-away",
        )
        for other in dag.members.values()
        if other.name not in ignored and other.why_unavailable and not other.is_lost
    ]


def missing_member_advice(dag: Dag, member: str) -> str:
    """Return what to do about a member that is out of service, also if it will never return."""
    missing = dag.members[member]
    if dag.work_in_progress:
        return f"Wait until that has finished: {dag.work_in_progress}."
    if missing.is_lost:
        return member_removal_advice([member], dag.name)
    remedy = remedies.back_in_service(missing)
    if missing.node != "down":
        return remedy
    dag_without_member = dag.change_member(member, dead=True)
    # Declaring the member dead only helps if the cluster can then do without each of the others.
    if all(
        keeps_majority(dag_without_member, other.name)
        for other in dag_without_member.members.values()
        if not other.is_lost
    ):
        setting = list_setting("mailops_exchange_dead_members", member)
        return f"{remedy} If it never comes back, declare it dead ({setting})."
    return f"{remedy} If it never comes back: {member_removal_advice([member], dag.name)}"


def quorum_objections(dag: Dag, member: str, *beside: str) -> list[Objection]:
    """Return an objection if the cluster would lose its majority without a member and those ``beside`` it."""
    if keeps_majority(dag, member, *beside):
        return []
    if beside:
        what = f"Without {', '.join((member, *beside))} the cluster of {dag.name} could not lose one more vote."
        return [Objection(what, "Update fewer members at once (mailops_exchange_members_at_once).", "quorum")]

    lost = [other.name for other in dag.members.values() if other.is_lost]
    down = [other.name for other in dag.members.values() if other.node not in ("up", "paused") and other.name != member]
    if lost:
        remedy = member_removal_advice(lost, dag.name)
    elif down:
        remedy = " ".join(missing_member_advice(dag, other) for other in down)
    elif not all(other.votes for other in dag.members.values()):
        remedy = remedies.RESTORE_VOTES
    elif dag.witness is None:
        remedy = (
            f"Configure a witness server for {dag.name}, outside the DAG and always online "
            f"(Set-DatabaseAvailabilityGroup {quote(dag.name)} -WitnessServer ...)."
        )
    else:
        remedy = (
            f"Repair the witness server {dag.witness}: every member must be able to reach its share "
            "(Test-ReplicationHealth, FileShareQuorum)."
        )

    what = f"Without {member} the cluster of {dag.name} loses quorum, and every database is dismounted."
    return [Objection(what, remedy, "quorum")]


def member_removal_advice(gone: Sequence[str], dag: str = "") -> str:
    """Return how to remove lost members from their DAG, so that their votes no longer count.

    Their copies have to be removed first [V]. It is unsure whether the last command also evicts the node from the
    cluster while the cluster has its majority: one of Microsoft's pages says so, another one says that it has to be
    evicted by hand [U].
    """
    commands = []
    for name in gone:
        dag_argument = quote(dag) if dag else f"(Get-MailboxServer {quote(name)}).DatabaseAvailabilityGroup"
        copy = f'"$($each.Name)\\{name}"'
        # A remote shell runs one cmdlet at a time [R]: `foreach` waits for the first, ForEach-Object does not.
        commands += [
            f"foreach ($each in Get-MailboxDatabase -Server {quote(name)}) "
            f"{{ Remove-MailboxDatabaseCopy {copy} -Confirm:$false }}",
            f"Remove-DatabaseAvailabilityGroupServer {dag_argument} -MailboxServer {quote(name)} -ConfigurationOnly",
        ]
    evictions = "; ".join(f"Remove-ClusterNode {quote(name)}" for name in gone)
    return (
        "Check that each database is mounted on another member, and keep the old disks, which may hold mail that no "
        f"other copy has. Remove {', '.join(gone)} from the DAG, which gives up all copies there "
        f"({'; '.join(commands)}). If Get-ClusterNode still shows one afterwards: {evictions}."
    )


def _database_objections(
    dag: Dag, database: Database, member: str, copies_left: int | None, beside: Collection[str]
) -> list[Objection]:
    """Return an objection if a database with a copy on the member would keep too few usable copies."""
    others = [other for other in database.copies if other != member]
    if not others:
        return [] if copies_left == 0 else [_single_copy_objection(dag, database, member)]

    usable = copies_without(dag, database, member, *beside)
    needed = copies_needed(dag, database, copies_left)
    if len(usable) < needed:
        obstacles = {other: why for other in others if (why := obstacle(dag, database.name, other))}
        updated_at_once = (
            "it is updated at the same time",
            "Update fewer members at once (mailops_exchange_members_at_once).",
        )
        obstacles = {other: updated_at_once for other in others if other in beside} | obstacles
        reasons = "; ".join(f"{other}: {why}" for other, (why, unused_remedy) in obstacles.items())
        kept = f"{len(usable)} of the {needed} required copies" if usable else "no copy that can be activated"
        what = f"{database.name} would keep {kept} ({reasons})." if reasons else f"{database.name} would keep {kept}."
        return [Objection(what, _too_few_copies_advice(dag, database, obstacles, len(usable)), "last-copy")]

    if database.active == member and not set(switchover_targets(dag, database.name)) - set(beside):
        what = f"{database.name} is active on {member}, and {', '.join(usable)} cannot take more active databases."
        return [Objection(what, remedies.raise_database_limit(dag, usable), "limit")]
    return []


def _too_few_copies_advice(dag: Dag, database: Database, obstacles: Mapping[str, Obstacle], usable_count: int) -> str:
    """Return what to do about too few usable copies. ``obstacles``: the obstacle of each other copy."""
    if dag.work_in_progress:
        return f"Wait until that has finished: {dag.work_in_progress}."
    advice = []
    for member, (unused_why, remedy) in obstacles.items():
        # A copy on a lost member never becomes usable: either it is removed, or it needs a substitute.
        alternative = member_removal_advice([member], dag.name) if usable_count else remedies.add_copy(dag, database)
        if dag.members[member].is_lost:
            advice.append(alternative)
        elif dag.members[member].node == "down" and alternative:
            advice.append(f"{remedy} If it never comes back: {alternative}")
        else:
            advice.append(remedy)
    if not obstacles:
        advice.append(remedies.add_copy(dag, database))
    if usable_count:
        advice.append(f"Or accept fewer copies this time (mailops_exchange_copies_left: {usable_count}).")
    return " ".join(dict.fromkeys(filter(None, advice)))


def _single_copy_objection(dag: Dag, database: Database, member: str) -> Objection:
    """Return the objection for a database without another copy, which is unavailable as on a single server.

    Microsoft's own maintenance script also refuses such a member, unless the database has no mailboxes [V].
    """
    what = f"{database.name} has its only copy on {member}: its users have no mail while {member} is down."
    options = [
        "Accept that, as with a single server (mailops_exchange_copies_left: 0); all other databases keep a copy."
        " In the inventory, that line goes under vars, indented like mailops_exchange_update.",
        remedies.add_copy(dag, database),
        remedies.move_mailboxes(dag, database),
    ]
    return Objection(what, f"Any of these: {' '.join(filter(None, options))}", "last-copy")
