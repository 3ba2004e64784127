# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks whether a plan is still the approved one, or what is left of it.

A digest shows that two plans differ, but not whether that matters. After an interruption a run has fewer steps, and
other ones in the groups that it has begun with. So the plans themselves are compared, group by group and server by
server. Units with which a run has begun may be planned again. Everything else has to be as it was approved.
"""

from collections.abc import Iterator, Mapping
from itertools import combinations

from ..formats.states import StepName
from .data_format import Plan, Step
from .digest import describe_differences, same_steps
from .model import Model
from .steps import DATABASE_MOVES

StepKey = tuple[str, ...]
"""The approved part of a step."""
_StepsByUnit = dict[str, dict[StepKey, Step]]
"""Cluster, DAG or standalone server -> its steps."""
_STEPS_WITHOUT_USER_IMPACT: frozenset[StepName] = frozenset(
    {"stage_package", "note_owners", "note_databases", "remove_note", "remove_databases_note"}
)
"""Steps without any effect for users, which an earlier run may have done."""
_SAVING_STEPS = {"note_databases": "databases", "note_owners": "owners"}
"""Steps that save the original places -> the key of their ``after`` that has these."""
_OPTIONAL_STEPS: frozenset[StepName] = frozenset({"stop_services", "start_services", "restart_host", *DATABASE_MOVES})
"""Steps that a group may no longer need. What they were for is checked by the other steps and by the end."""


def started_units(initial: Model) -> list[str]:
    """Return the units with which a run has begun: clusters, DAGs, and servers outside of these."""
    return sorted(
        {host.cluster_or_dag or host.name for host in initial.hosts.values() if host.begun or host.backup_due}
    )


def plan_differences(approved: Plan, current: Plan) -> list[str]:
    """Return how the steps have changed since a plan was approved, in words. Empty if they are the same or the rest."""
    if same_steps(approved.get("digest"), current.get("digest")):
        return []
    if reinstallations := unapproved_reinstallations(approved, current):
        return reinstallations

    approved_units = _steps_by_unit(approved)
    current_units = _steps_by_unit(current)
    started = set(current["begun"])
    finished = approved_units.keys() - current_units.keys()
    if not same_steps(approved.get("scope_digest"), current.get("scope_digest")):
        changed_places = _describe_final_place_changes(approved, current)
        # After a DAG is complete, it may move its databases itself.
        only_finished_units_differ = bool(changed_places) and changed_places.keys() <= finished
        if not only_finished_units_differ or _differ_in(approved, current, "updates", "options"):
            return [line for lines in changed_places.values() for line in lines] + describe_differences(
                approved, current
            )

    clusters_and_dags = {str(step["cluster"]) for step in [*approved["steps"], *current["steps"]] if step["cluster"]}
    relocations = _describe_relocations(approved, current)

    causes: list[str] = []
    step_changes: list[str] = []
    for unit in dict.fromkeys([*approved_units, *current_units]):
        if unit in started or unit in finished:
            continue
        approved_steps = approved_units.get(unit, {})
        added_failbacks = _failbacks_after_failover(approved, current, unit) - approved_steps.keys()
        current_steps = {key: step for key, step in current_units[unit].items() if key not in added_failbacks}
        if changes := list(
            _describe_step_changes(approved_steps, current_steps, is_cluster_or_dag=unit in clusters_and_dags)
        ):
            causes += relocations.get(unit, [])
            step_changes += changes

    if step_changes or started or finished:
        return causes + step_changes
    return list(_describe_wave_changes(approved, current))


def unapproved_reinstallations(approved: Plan, current: Plan) -> list[str]:
    """Return the second installations that the approved plan lacks, in words. Work that has begun is finished."""
    # A DAG still counts as begun after its first installation has failed a health check. So look for maintenance mode.
    leaving = {step["host"] for step in current["steps"] if step["step"] == "begin_maintenance"}
    if any(step["step"] == "end_maintenance" and step["host"] not in leaving for step in current["steps"]):
        return []
    approved_keys = {_step_key(step) for step in approved["steps"] if step.get("again")}
    unapproved = [step for step in current["steps"] if step.get("again") and _step_key(step) not in approved_keys]
    return [f"not approved: {_describe_step(step)}" for step in unapproved]


def _describe_relocations(approved: Plan, current: Plan) -> dict[str, list[str]]:
    """Return cluster or DAG -> what has moved since the plan was approved, in words."""
    approved_places = _original_places(approved)
    relocations: dict[str, list[str]] = {}
    for unit, places in _original_places(current).items():
        for name, server in places.items():
            approved_server = approved_places.get(unit, {}).get(name, server)
            if approved_server != server:
                relocations.setdefault(unit, []).append(
                    f"{name} of {unit} is on {server}, and was on {approved_server} when the plan was approved"
                )
    return relocations


def _original_places(plan: Plan) -> dict[str, dict[str, str]]:
    """Return cluster or DAG -> the original places, as the plan saves them on the servers."""
    saving = [step for step in plan["steps"] if step["step"] in _SAVING_STEPS]
    return {str(step["cluster"]): dict(step["after"][_SAVING_STEPS[step["step"]]]) for step in saving}


def _failbacks_after_failover(approved: Plan, current: Plan, dag: str) -> set[StepKey]:
    """Return the switchovers that bring databases to their final server after a failover since the approval."""
    approved_places = _original_places(approved).get(dag, {})
    current_places = _original_places(current).get(dag, {})
    failed_over = {name for name, server in approved_places.items() if server != current_places.get(name)}
    final_copies = current["final"].get("dags", {}).get(dag, {})
    final_server = {name: copy["active"] for name, copy in final_copies.items() if name in failed_over}
    switchovers = (step for step in current["steps"] if step["cluster"] == dag and step["step"] in DATABASE_MOVES)
    return {_step_key(step) for step in switchovers if final_server.get(step["object"]) == step["node"]}


def _differ_in(one: Plan, other: Plan, *keys: str) -> bool:
    return any(one.get(key) != other.get(key) for key in keys)


def _steps_by_unit(plan: Plan) -> _StepsByUnit:
    """Return cluster, DAG or single server -> its steps that have an effect for users."""
    units: dict[str, dict[StepKey, Step]] = {}
    for step in plan["steps"]:
        if step["step"] not in _STEPS_WITHOUT_USER_IMPACT:
            units.setdefault(str(step["cluster"] or step["host"]), {})[_step_key(step)] = step
    return units


def _step_key(step: Step) -> StepKey:
    """Return the approved part of a step. It does not matter which member carries out a failback."""
    host = "" if step["phase"] == "finish" else str(step["host"])
    return step["step"], str(step["object"]), str(step.get("node") or ""), *(step.get("nodes") or ()), host


def _describe_step(step: Step) -> str:
    return str(step.get("words") or f"{step['step']} {step['object']} on {step['host']}")


def _describe_step_changes(
    approved: Mapping[StepKey, Step], current: Mapping[StepKey, Step], *, is_cluster_or_dag: bool
) -> Iterator[str]:
    """Yield the differences between the steps of a cluster, DAG or standalone server with which no run has begun.

    A standalone server may have less to do, because its plan has no alternatives. Preparations, stops of services and
    switchovers that are no longer needed may be missing, too.
    """
    for key, step in current.items():
        if key not in approved:
            yield f"not approved: {_describe_step(step)}"
    if not is_cluster_or_dag:
        return
    for key, step in approved.items():
        may_be_missing = step["phase"] == "prepare" or step["step"] in _OPTIONAL_STEPS
        if key not in current and not may_be_missing:
            yield f"no longer planned: {_describe_step(step)}"
    approved_order = [key for key in approved if key in current]
    current_order = [key for key in current if key in approved]
    for approved_key, current_key in zip(approved_order, current_order, strict=True):
        if approved_key != current_key:
            yield f"in another order than approved: {_describe_step(approved[approved_key])}"
            return


def _describe_wave_changes(approved: Plan, current: Plan) -> Iterator[str]:
    """Yield hosts that are out of service at the same time, or in another order, although that was not approved.

    If hosts are updated one after the other instead of together, this is accepted. A later version may be more careful.
    """
    approved_wave = _wave_of_hosts(approved)
    current_wave = _wave_of_hosts(current)
    # The hosts are in the order of their current waves.
    common_hosts = [host for host in current_wave if host in approved_wave]
    for host, later_host in combinations(common_hosts, 2):
        if current_wave[host] == current_wave[later_host]:
            if approved_wave[host] != approved_wave[later_host]:
                yield f"{host} and {later_host} are updated at the same time, but were approved one after the other"
        elif approved_wave[host] > approved_wave[later_host]:
            yield f"{host} is updated before {later_host}, but the reverse order was approved"
    yield from (f"{host} is no longer updated" for host in approved_wave if host not in current_wave)
    yield from (f"the update of {host} was not approved" for host in current_wave if host not in approved_wave)


def _wave_of_hosts(plan: Plan) -> dict[str, int]:
    return {host: number for number, wave in enumerate(plan["waves"]) for host in wave}


def _describe_final_place_changes(approved: Plan, current: Plan) -> dict[str, list[str]]:
    """Return cluster or DAG -> what is elsewhere at the end than approved, in words."""
    changes: dict[str, list[str]] = {}
    for approved_places, current_places in zip(_final_places(approved), _final_places(current), strict=True):
        for unit in dict.fromkeys([*approved_places, *current_places]):
            approved_server = approved_places.get(unit, {})
            current_server = current_places.get(unit, {})
            lines = [f"{name} of {unit} no longer exists" for name in approved_server if name not in current_server]
            lines += [f"{name} of {unit} is new" for name in current_server if name not in approved_server]
            lines += [
                f"{name} of {unit} ends on {server} instead of the approved {approved_server[name]}"
                for name, server in current_server.items()
                if approved_server.get(name, server) != server
            ]
            if lines:
                changes[unit] = lines
    return changes


def _final_places(plan: Plan) -> Iterator[dict[str, dict[str, str | None]]]:
    """Yield where the databases of each DAG end, and then where the groups of each cluster do."""
    final = plan["final"]
    yield {
        dag: {name: place["active"] for name, place in places.items()} for dag, places in final.get("dags", {}).items()
    }
    yield {
        cluster: {name: place["owner"] for name, place in places.items()}
        for cluster, places in final["clusters"].items()
    }
