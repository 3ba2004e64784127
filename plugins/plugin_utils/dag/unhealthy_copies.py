# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies that have not recovered since the update of their member. Until then no other member may leave service.

All reports use these texts, so that they agree with each other.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from ..formats.dag import DagFacts
from ..formats.host import HostFacts
from ..wording.names import ByName
from .activation import replication_obstacle
from .names import quote
from .remedies import FAILED, FAILED_AND_SUSPENDED, SUSPENDED, start_services_command
from .state import Dag, member_name

_CLOSING_SENTENCE = "No update continues before that."


def find_unhealthy_copies(dag: Dag, members: Mapping[str, HostFacts]) -> tuple[str, str]:
    """Return the copies that have stopped the run, and what to do in which order. Both are empty if there are none.

    Copies that an administrator has suspended are left out. ``members``: what was read of each member's host.
    """
    problems = []
    service_remedies = []
    copy_remedies = []

    for member, facts in members.items():
        # ``unwell`` is what has not recovered since an update, and ``not_ready`` what was unhealthy before it.
        saved = facts["unwell"].get("member") if facts["unwell"] else None
        if not saved:
            continue

        service_remedy = _start_services_advice(facts)
        for name, database in dag.databases_in_use.items():
            copy = database.copies.get(member)
            if copy is None or copy.status == SUSPENDED or name in (saved.get("not_ready") or ()):
                continue
            # A lagged copy deliberately replays its logs later.
            obstacle = replication_obstacle(replace(copy, replay_queue=0) if copy.lag else copy, name, member)
            if not obstacle:
                continue

            reason, remedy = obstacle
            problems.append(f"the copy of {name} on {member} has been unhealthy since its update: {reason}")
            service_remedies.append(service_remedy)
            # A copy that only waits for a service recovers when that service runs.
            if not service_remedy or copy.status in (FAILED, FAILED_AND_SUSPENDED):
                copy_remedies.append(remedy)

    if not problems:
        return "", ""
    return "; ".join(problems), " ".join(
        filter(None, dict.fromkeys([*service_remedies, *copy_remedies, _CLOSING_SENTENCE]))
    )


def next_repairs(hosts: Iterable[HostFacts], dags: Mapping[str, DagFacts]) -> str:
    """Return what has to be repaired before a run can continue, and how. The text is empty if nothing has.

    ``hosts``: what was read of each host. ``dags``: the DAGs as plain data.
    """
    computers = {member_name(facts): facts for facts in hosts}
    sentences = []
    for name, plain in sorted(dags.items()):
        dag = Dag.read(name, plain)
        members = {member: computers[member] for member in dag.members if member in computers}
        problem, remedy = find_unhealthy_copies(dag, members)
        if problem:
            sentences.append(f"{name}: {problem}. {remedy}")
    return " ".join(sentences)


def _start_services_advice(facts: HostFacts) -> str:
    """Return what to do about services that have not run on a member since its update, or "" if there are none."""
    services = ByName(facts["exchange"]["services"])
    stopped = [
        name
        for name in (facts["unwell"]["services"] if facts["unwell"] else ())
        if name in services and services[name]["state"] != "running" and services[name]["start_type"] != "disabled"
    ]
    if not stopped:
        return ""
    server = member_name(facts)
    verb = "has" if len(stopped) == 1 else "have"
    pronoun = "it" if len(stopped) == 1 else "them"
    return (
        f"{' and '.join(stopped)} {verb} not run on {server} since its update: start {pronoun} "
        f"({start_services_command(server, stopped)}), and"
        f" wait until the copies there are healthy (Get-MailboxDatabaseCopyStatus -Server {quote(server)})."
    )
