# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Witness servers that are updated in the same run as their DAGs, but never while a member is out of service.

With a member down, the witness may be what gives the cluster its majority. Without one, all databases are dismounted.
"""

from collections.abc import Iterable, Sequence

from ...dag.maintenance_checks import missing_member_advice
from ...dag.state import Dag, Member
from ...formats.states import INSTALLING_STEPS
from ...updates.problems import NoPlan, problem
from ...wording.servers import short
from ..data_format import Turn
from ..model import Host, Model


def witnesses_in_run(model: Model) -> dict[str, str]:
    """Return DAG -> its witness server, if that is a host of the run."""
    computers = {host.computer: host for host in model.hosts.values()}
    witness_hosts = {name: computers.get(short(dag.witness)) for name, dag in model.dags.items()}
    return {name: host.name for name, host in witness_hosts.items() if host and host.dag != name}


def conflicting_turns(model: Model, turns: Iterable[Turn]) -> dict[str, set[str]]:
    """Return host -> the hosts whose turns must not be at the same time."""
    conflicts: dict[str, set[str]] = {}
    hosts = {turn["host"] for turn in turns}
    for name, witness in witnesses_in_run(model).items():
        members = {host.name for host in model.hosts.values() if host.dag == name} & hosts
        if witness in hosts and members:
            conflicts.setdefault(witness, set()).update(members)
            for member in members:
                conflicts.setdefault(member, set()).add(witness)
    return conflicts


def bring_back_first(initial: Model, units: Sequence[Sequence[Turn]]) -> None:
    """Put a DAG first if a member is out of service when the run begins and its witness server has a turn, too."""
    hosts_with_turn = {turn["host"] for unit in units for turn in unit}
    dags_with_updated_witness = {
        name for name, witness in witnesses_in_run(initial).items() if witness in hosts_with_turn
    }
    for unit in units:
        for turn in unit:
            host = initial.hosts[turn["host"]]
            if host.dag in dags_with_updated_witness and _is_unavailable_member(initial, host):
                turn["down"] = True


def check_witnesses(initial: Model, turns: dict[str, Turn]) -> None:
    """Refuse to update a witness server while a member is out of service that already was before the run."""
    for name, witness in witnesses_in_run(initial).items():
        witness_turn = turns.get(witness)
        if witness_turn is None or not any(step["step"] in INSTALLING_STEPS for step in witness_turn["steps"]):
            continue
        host_of_member = {str(host.node): host.name for host in initial.hosts.values() if host.dag == name}
        dag = initial.dags[name]
        for member in dag.members.values():
            member_turn = turns.get(host_of_member.get(member.name, ""))
            returns_earlier = member_turn is not None and member_turn["wave"] < witness_turn["wave"]
            if member.why_unavailable and not _is_dispensable(dag, member) and not returns_earlier:
                what = (
                    f"{witness} is the witness server of {name}, and must not be updated while a member is out of "
                    f"service: {member.name}, because {member.why_unavailable}."
                )
                remedy = f"{missing_member_advice(dag, member.name)} Or leave {witness} out of this run."
                raise NoPlan(f"No plan can be made. {what}", remedy, [problem(witness, what, remedy, "witness")])


def _is_dispensable(dag: Dag, member: Member) -> bool:
    """Return whether a member never comes back, and the others have the majority even without the witness."""
    voters = [other for other in dag.members.values() if other.votes]
    remaining_votes = sum(not voter.is_lost for voter in voters)
    votes_with_witness = len(voters) + 1
    return member.is_lost and 2 * remaining_votes > votes_with_witness


def _is_unavailable_member(model: Model, host: Host) -> bool:
    return host.dag is not None and model.dags[host.dag].members[str(host.node)].why_unavailable is not None
