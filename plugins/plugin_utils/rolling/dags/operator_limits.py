# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restrictions that operators have set in DAGs, and how a run respects them.

These are activation blocks, suspended copies, and limits for active databases.
"""

from collections.abc import Collection, Iterator, Sequence

from ...dag.activation import activation_block_reason, is_at_database_limit
from ...dag.state import BLOCKED, UNRESTRICTED, Copy, Dag, Member
from ..model import Model
from .placement_rules import PlacementRules, Stage

_SUSPENDED = ("Suspended", "FailedAndSuspended")


def describe_operator_limits(initial: Model, units_with_work: Collection[str]) -> list[str]:
    """Return a sentence for each kind of restriction, with everything that has it.

    initial: the estate when the run begins. units_with_work: the clusters and DAGs that have work.
    """
    in_maintenance_by_dag = {host.dag: set[str]() for host in initial.hosts.values() if host.dag}
    for host in initial.hosts.values():
        if host.dag and host.node and host.has_unfinished_state:
            in_maintenance_by_dag[host.dag].add(host.node)
    subjects_by_restriction: dict[str, list[str]] = {}
    for name, dag in sorted(initial.dags.items()):
        if name in in_maintenance_by_dag and name in units_with_work:
            for subject, restriction in _restrictions_in_dag(dag, in_maintenance_by_dag[name]):
                subjects_by_restriction.setdefault(restriction, []).append(f"{subject} of {name}")
    return [f"{', '.join(subjects)}: {restriction}" for restriction, subjects in subjects_by_restriction.items()]


def describe_standby_use(rules: PlacementRules, stages: Sequence[Stage]) -> list[str]:
    """Return a sentence for each member whose standby copies serve users during the run."""
    dag = rules.dag
    if not dag.standby_copies:
        return []

    databases: dict[tuple[str, str], list[str]] = {}
    switchovers = [move for stage in stages for move in stage.moves]
    for database, target in switchovers:
        why = activation_block_reason(dag, database, target, is_named_target=target == rules.found.get(database))
        if not why and is_at_database_limit(dag.change_member(target, exceeds_preferred=False), target):
            why = "that exceeds its MaximumPreferredActiveDatabases"
        if why:
            databases.setdefault((target, why), []).append(database)
        dag = dag.move(database, target)

    lines = []
    for (target, why), names in databases.items():
        site = dag.members[target].site
        place = f"{target} in the site {site}" if site else target
        lines.append(
            f"During the update of {dag.name}, users of {', '.join(dict.fromkeys(names))} will be served from {place}, "
            f"although {why} (mailops_exchange_standby_copies)."
        )
    return lines


def _restrictions_in_dag(dag: Dag, in_maintenance: set[str]) -> Iterator[tuple[str, str]]:
    """Yield what has a restriction, and how the run respects it. The members ``in_maintenance`` are left out."""
    for name, member in dag.members.items():
        # During maintenance some of these settings are those of the run.
        if name not in in_maintenance:
            yield from (
                (name, restriction) for restriction in _restrictions_of_member(member, standby=dag.standby_copies)
            )
    for name, database in dag.databases_in_use.items():
        for member_name, copy in database.copies.items():
            if database.active != member_name:
                yield from (
                    (f"the copy of {name} on {member_name}", restriction)
                    for restriction in _restrictions_of_copy(copy, standby=dag.standby_copies)
                )


def _restrictions_of_member(member: Member, *, standby: bool) -> Iterator[str]:
    if standby and member.policy != UNRESTRICTED:
        yield f"activation policy {member.policy}. It takes databases with no other target, and keeps the setting."
    elif member.policy == BLOCKED:
        yield "blocked for activation. It gets no database that was not active there before, and stays blocked."
    elif member.policy != UNRESTRICTED:
        yield "activates databases from its own site only. The plan respects that, and keeps the setting."
    if member.move_now:
        yield "has DatabaseCopyActivationDisabledAndMoveNow set. It gets no databases, and keeps the setting."
    if standby and member.database_limit != member.max_active:
        yield (
            f"prefers at most {member.database_limit} active databases. "
            "The plan exceeds that only if there is no other way."
        )
    elif member.database_limit is not None:
        yield f"limited to {member.database_limit} active databases. The plan never exceeds that."


def _restrictions_of_copy(copy: Copy, *, standby: bool) -> Iterator[str]:
    if copy.status in _SUSPENDED:
        yield "suspended. It is not used for a switchover, and stays suspended."
    elif copy.activation_suspended and standby and not copy.lag:
        yield "suspended for activation. It is activated only if there is no other target, and stays suspended."
    elif copy.activation_suspended:
        yield "suspended for activation. It is not activated, and stays suspended."
    if copy.lag:
        yield "a lagged copy. It is not activated."
