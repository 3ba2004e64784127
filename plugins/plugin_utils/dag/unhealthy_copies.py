# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies that have not recovered since the update of their member. Until then no other member may leave service.

All reports use these texts, so that they agree with each other.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from ..formats.dag import DagFacts
from ..formats.host import HostFacts
from .activation import lacking
from .names import quote
from .remedies import FAILED, FAILED_AND_SUSPENDED, SUSPENDED, start_services_command
from .state import Dag, member_name

_THEN = "No update continues before that."


def find_unhealthy_copies(dag: Dag, members: Mapping[str, HostFacts]) -> tuple[str, str]:
    """Return the copies that have stopped the run, and what to do in which order. Both are empty if there are none.

    Copies that an administrator has suspended are left out. ``members``: what was read of each member's host.
    """
    said, starts, others = [], [], []
    for member, facts in members.items():
        saved = facts["unwell"].get("member") if facts["unwell"] else None
        if not saved:
            continue
        start = _start(facts)
        for name, database in dag.databases_in_use.items():
            copy = database.copies.get(member)
            if copy is None or copy.status == SUSPENDED or name in (saved.get("not_ready") or ()):
                continue
            # A lagged copy deliberately replays its logs later.
            if not (ill := lacking(replace(copy, replay_queue=0) if copy.lag else copy, name, member)):
                continue
            said.append(f"the copy of {name} on {member} has been unhealthy since its update: {ill[0]}")
            starts.append(start)
            # A copy that only waits for a service recovers when that service runs.
            if not start or copy.status in (FAILED, FAILED_AND_SUSPENDED):
                others.append(ill[1])
    if not said:
        return "", ""
    return "; ".join(said), " ".join(filter(None, dict.fromkeys([*starts, *others, _THEN])))


def next_repairs(hosts: Iterable[HostFacts], dags: Mapping[str, DagFacts]) -> str:
    """Return what has to be repaired before a run can continue, and how. The text is empty if nothing has.

    ``hosts``: what was read of each host. ``dags``: the groups as plain data.
    """
    computers = {member_name(facts): facts for facts in hosts}
    told = []
    for name, plain in sorted(dags.items()):
        dag = Dag.read(name, plain)
        words, remedy = find_unhealthy_copies(
            dag, {member: computers[member] for member in dag.members if member in computers}
        )
        told += [f"{name}: {words}. {remedy}"] if words else []
    return " ".join(told)


def _start(facts: HostFacts) -> str:
    """Return what to do about services that have not run on a member since its update, or "" if there are none."""
    services = facts["exchange"]["services"]
    down = [
        name
        for name in (facts["unwell"]["services"] if facts["unwell"] else ())
        if name in services and services[name]["state"] != "running" and services[name]["start_type"] != "disabled"
    ]
    if not down:
        return ""
    server = member_name(facts)
    has, it = ("has", "it") if len(down) == 1 else ("have", "them")
    return (
        f"{' and '.join(down)} {has} not run on {server} since its update: start {it} "
        f"({start_services_command(server, down)}), and"
        f" wait until the copies there are healthy (Get-MailboxDatabaseCopyStatus -Server {quote(server)})."
    )
