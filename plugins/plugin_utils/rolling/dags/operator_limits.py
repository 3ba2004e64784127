# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restrictions that operators have set in availability groups, and how a run respects them.

These are activation blocks, suspended copies, and limits for active databases.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ...dag.state import UNRESTRICTED, Copy, Dag, Member
from ..model import Model

_SUSPENDED = ("Suspended", "FailedAndSuspended")


def describe_operator_limits(initial: Model, working: Collection[str]) -> list[str]:
    """Return a sentence for each kind of restriction, with everything that has it.

    initial: the estate when the run begins. working: groups that have work.
    """
    own = {host.dag: set[str]() for host in initial.hosts.values() if host.dag}
    for host in initial.hosts.values():
        if host.dag and host.node and host.own_unfinished:
            own[host.dag].add(host.node)
    lines: dict[str, list[str]] = {}
    for name, dag in sorted(initial.dags.items()):
        if name in own and name in working:
            for who, how in _of_group(dag, own[name]):
                lines.setdefault(how, []).append(f"{who} of {name}")
    return [f"{', '.join(who)}: {how}" for how, who in lines.items()]


def _of_group(dag: Dag, own: set[str]) -> Iterator[tuple[str, str]]:
    """Yield what has a restriction, and how the run respects it. own: members that a run has put into maintenance."""
    for name, member in dag.members.items():
        # During maintenance some of these settings are those of the run.
        if name not in own:
            yield from ((name, how) for how in _of_member(member))
    for name, database in dag.databases_in_use.items():
        for where, copy in database.copies.items():
            if database.active != where:
                yield from ((f"the copy of {name} on {where}", how) for how in _of_copy(copy))


def _of_member(member: Member) -> Iterator[str]:
    if member.policy == "Blocked":
        yield "blocked for activation. It gets no database that was not active there before, and stays blocked."
    elif member.policy != UNRESTRICTED:
        yield "activates databases from its own site only. The plan respects that, and keeps the setting."
    if member.move_now:
        yield "has DatabaseCopyActivationDisabledAndMoveNow set. It gets no databases, and keeps the setting."
    if member.most is not None:
        yield f"limited to {member.most} active databases. The plan never exceeds that."


def _of_copy(copy: Copy) -> Iterator[str]:
    if copy.status in _SUSPENDED:
        yield "suspended. It is not used for a switchover, and stays suspended."
    elif copy.activation_suspended:
        yield "suspended for activation. It is not activated, and stays suspended."
    if copy.lag:
        yield "a lagged copy. It is not activated."
