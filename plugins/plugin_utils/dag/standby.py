# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for standby copies: healthy ones that Exchange does not choose by itself, but accepts as a named target."""

from collections.abc import Collection
from dataclasses import replace
from typing import NamedTuple

from .activation import is_at_database_limit, switchover_targets
from .maintenance_checks import Objection
from .state import BLOCKED, Dag

_EXCHANGE_2013_CU7 = (15, 0, 1044)


class StandbyTarget(NamedTuple):
    """The member to name in a switchover, and whether it is at its preferred maximum of active databases."""

    member: str
    exceeds_preferred: bool


def find_standby_target(dag: Dag, database: str, away: Collection[str]) -> StandbyTarget | None:
    """Return the standby copy for a database, or None if Exchange finds a target by itself, or if there is none."""
    if set(switchover_targets(replace(dag, standby_copies=False), database)) - set(away):
        return None
    for member in (
        *switchover_targets(dag, database),
        *switchover_targets(dag.with_preferred_limit_lifted(dag.members), database),
    ):
        if member not in away:
            return StandbyTarget(member, is_at_database_limit(dag, member))
    return None


def leaves_all_blocked(dag: Dag, member: str) -> bool:
    """Return whether standby copies serve while all members are blocked, when this one is in maintenance mode."""
    others = [other for other in dag.members.values() if other.name != member and not other.is_lost]
    return dag.standby_copies and bool(others) and all(other.policy == BLOCKED for other in others)


def client_access_objections(dag: Dag, member: str, build: str) -> list[Objection]:
    """Return an objection if clients would not find their databases [V, the reference of Set-MailboxServer]."""
    version = tuple(int(part) for part in build.split(".") if part.isdecimal())
    if not leaves_all_blocked(dag, member) or version >= _EXCHANGE_2013_CU7:
        return []
    what = (
        f"With {member} in maintenance mode, all members of {dag.name} are blocked for activation. Before Exchange "
        "2013 CU7, clients then reach no database."
    )
    remedy = "Unblock another member for this update (Set-MailboxServer -DatabaseCopyAutoActivationPolicy)."
    return [Objection(what, remedy, "last-copy")]
