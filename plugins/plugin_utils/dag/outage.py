# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what it costs a DAG if members go down now, whether or not anything has drained them.

``maintenance_checks`` keeps a reserve of votes and copies. These rules object only to the loss itself.
"""

from collections.abc import Collection, Mapping

from .maintenance_checks import Objection, copies_without
from .names import quote
from .state import BLOCKED, Dag


def is_drained(dag: Dag, name: str) -> bool:
    """Return whether a member has switched over every database that it can, and none can fail back to it."""
    member = dag.members[name]
    has_databases = any(len(dag.databases[database].copies) > 1 for database in dag.active_on(name))
    return not has_databases and bool(member.why_unavailable or member.policy == BLOCKED or member.move_now)


def has_quorum_without(voters: Mapping[str, str], members: Collection[str], *, witness_works: bool) -> bool:
    """Return whether a cluster keeps quorum if these members go down at once. ``voters``: node -> its state."""
    votes = sum(1 for name, state in voters.items() if name not in members and state in ("up", "paused"))
    return 2 * votes > len(voters) or (2 * votes == len(voters) and witness_works)


def database_loss_objections(dag: Dag, members: Collection[str], *, accepts_single_copies: bool) -> list[Objection]:
    """Return an objection for each database that is active on these members, and that no other one can take over."""
    objections = []
    for name, database in dag.databases_in_use.items():
        if database.active not in members or copies_without(dag, database, *members):
            continue
        if len(database.copies) > 1:
            remedy = f"Check its copies: Get-MailboxDatabaseCopyStatus {quote(name)}."
            objections.append(Objection(f"{name} would lose its last usable copy.", remedy, "last-copy"))
        elif not accepts_single_copies:
            remedy = "Accept the outage of such databases with mailops_exchange_copies_left: 0."
            objections.append(Objection(f"{name} has its only copy on {database.active}.", remedy, "last-copy"))
    return objections
