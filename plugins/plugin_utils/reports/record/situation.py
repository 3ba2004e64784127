# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect from a run and its record what the next step depends on."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ...formats.health import WebCure
from ...rolling.data_format import Plan
from ...updates.server_state import ServerState
from ...wording.advice import APPLY, READY, REINSTALL
from ..data_format import ChangeRecord
from ..gate_summary import summarise_gates
from ..next_step import FOLLOW_REMEDIES, LIMITED_PLAYBOOKS, Cause, DigestSource, Situation, next_step
from ..next_step_text import describe, describe_for_awx
from ..server_states import ServerStates, recorded_states
from ..unconfirmed import find_unconfirmed
from .excluded_servers import EarlierKnowledge
from .final_state import missing_updates_by_host


@dataclass
class Invocation:
    """The facts about a playbook that the callback has, and the record does not contain."""

    playbook: str = ""
    hosts: set[str] = field(default_factory=set)
    """The hosts for which a task has started, so that --limit has not excluded them."""
    stop_cause: Cause | None = None
    """The cause that a failing task has named in its variable ``stop_cause``."""
    window_has_ended: bool = False
    checks_have_passed: bool = True
    """False if the preflight checks before a plan have failed, or have not run."""
    to_confirm: Sequence[str] = ()
    stated: Sequence[str] = ()
    left_out: Mapping[str, str] = field(default_factory=dict)
    """Each server of the inventory that the limit excludes -> its pool, or an empty text."""
    update_first: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """As in the result of the preflight checks."""
    web_cures: dict[str, WebCure] = field(default_factory=dict)
    """For each server whose client access has failed a task."""
    earlier_web_cures: dict[str, WebCure | None] = field(default_factory=dict)
    """For each server that the preflight checks have read again after an earlier update."""
    unfinished_elsewhere: set[str] = field(default_factory=set)
    """Those of them that the limit excludes, and whose installation is unfinished."""
    digest_sources: Mapping[str, DigestSource] = field(default_factory=dict)
    lacks_approval: bool = False
    names_servers: bool = True
    approved_limit: Sequence[str] | None = None
    waits_for_window: bool = False
    backups_count_from: str = ""
    variables_to_resume: Mapping[str, str] = field(default_factory=dict)
    """For these seven, see ``Situation``."""


def units_of(
    record: ChangeRecord, servers: ServerStates, invocation: Invocation, earlier: EarlierKnowledge
) -> dict[str, list[str]]:
    """Return the key ``updated_together`` of a record."""
    units = {}
    for host, state in recorded_states(record).items():
        if not state.is_alarming:
            continue
        unit = servers.units.of(host, invocation.left_out)
        if not unit and invocation.left_out:
            unit = earlier.units.get(host, unit)
        if unit is not None:
            units[host] = unit
    return units


def situation_of(
    record: ChangeRecord, servers: ServerStates, invocation: Invocation, plan: Plan, earlier: EarlierKnowledge
) -> Situation:
    """Return the situation if the run ended now."""
    states = recorded_states(record)
    unreachable = [host for host, state in states.items() if state is ServerState.UNREACHABLE]
    without_task = states.keys() - invocation.hosts if invocation.hosts else set()
    due = sorted(missing_updates_by_host(plan, () if record["check_mode"] else record["steps"]))
    is_reinstall = invocation.playbook == REINSTALL
    names_excluded = invocation.left_out and invocation.playbook in LIMITED_PLAYBOOKS
    has_digest = any(source is not DigestSource.BLANKED for source in invocation.digest_sources.values())
    is_first_update = invocation.playbook == READY and not earlier.has_updates
    web_cures = _web_cures(record, invocation)
    unconfirmed = find_unconfirmed(record)
    unfinished = sorted(invocation.unfinished_elsewhere & {problem["host"] for problem in record["problems"]})
    units = {host: earlier.units.get(host) or _with_excluded_pool(host, invocation.left_out) for host in unfinished}
    earlier_outcomes = [run.get("outcome") for run in record["earlier_runs"]]
    failed_groups = _remedies_for_groups(record, servers)

    return Situation(
        playbook=invocation.playbook,
        cause=_cause(record, servers, invocation),
        states=states,
        check_mode=record["check_mode"],
        excluded={*without_task, *invocation.left_out},
        due=due if record["digest"] else None,
        due_elsewhere=sorted(earlier.due & invocation.left_out.keys()) if names_excluded else (),
        units=units | record.get("updated_together", {}),
        excluded_nodes=_excluded_nodes(record, servers, invocation),
        halted_nodes=servers.units.halted_nodes(unreachable),
        unfinished_elsewhere=unfinished,
        digest_sources=invocation.digest_sources,
        digest=record["digest"] or "",
        lacks_approval=invocation.lacks_approval,
        names_servers=invocation.names_servers,
        pilot=_pilot(plan, due, servers) if is_first_update else "",
        is_approved=has_digest or bool(record["approved_digest"]),
        # The servers of an approved update are no reason to install one again.
        approved_limit=None if is_reinstall else invocation.approved_limit,
        in_awx=bool(record["job"]),
        waits_for_window=invocation.waits_for_window,
        variables_to_resume=invocation.variables_to_resume,
        logon_refused=record["logon_refused"],
        unsigned=sorted(servers.unsigned),
        has_interrupted_update=bool(record["out_of_service"]) or "stopped" in earlier_outcomes,
        to_upgrade=[host for host in servers.owners_of_offline(_upgrades(plan)) if host not in due],
        update_first=_partners_to_update_first(record, invocation, due),
        has_remedies=any(problem["remedy"] for problem in record["problems"]),
        backups_count_from=invocation.backups_count_from,
        locking_job=servers.locking_job,
        tried_to_return=servers.tried_to_return,
        locked_for={server.name for server in servers.locked_for},
        locking_run=servers.locking_run,
        failed_groups=failed_groups,
        commands=_commands_beside_remedies(record, servers) if failed_groups else servers.commands,
        returnable=servers.returnable,
        other_run_is_active=bool(record["other_runs"]),
        plan_has_steps=bool(record["plan"].get("changes", True)),
        checks_have_passed=invocation.checks_have_passed,
        to_confirm=invocation.to_confirm,
        stated=invocation.stated,
        unconfirmed_updates=unconfirmed.updates,
        unconfirmed_in_window=unconfirmed.checks if "readiness" in record else (),
        failing_web=list(web_cures),
        to_reinstall=[host for host, cure in web_cures.items() if cure == "reinstall"],
    )


def _with_excluded_pool(host: str, left_out: Mapping[str, str]) -> list[str]:
    """Return an excluded server with the other members of its pool. ``left_out``: as in ``Invocation``."""
    pool = left_out.get(host)
    return sorted(name for name in left_out if left_out[name] == pool) if pool else [host]


def _remedies_for_groups(record: ChangeRecord, servers: ServerStates) -> list[str]:
    """Return the key ``failed_groups`` of a situation. A run that was refused for a group shows the remedy itself."""
    refusing = [problem["host"] for problem in record["problems"] if problem.get("rule") == "group-state"]
    if not record["no_mail"].keys().isdisjoint(refusing):
        return [FOLLOW_REMEDIES]
    return servers.clusters.remedies_for_failed(record["standing"])


def _commands_beside_remedies(record: ChangeRecord, servers: ServerStates) -> dict[str, list[str]]:
    """Leave out the nodes of a half-updated cluster without mail. Its virtual server may not run where it is."""
    clusters = {name.partition("/")[0] for name in record["half_updated"] if name in record["no_mail"]}
    return {host: its for host, its in servers.commands.items() if servers.units.cluster_of.get(host) not in clusters}


def _excluded_nodes(record: ChangeRecord, servers: ServerStates, invocation: Invocation) -> list[str]:
    """Return the nodes that the limit has cut off from a cluster for which the run was refused."""
    # The subject of a problem is a cluster, or CLUSTER/NODE.
    subjects = {problem["host"].partition("/")[0] for problem in record["problems"] if problem.get("rule")}
    hosts = [host for host, cluster in servers.units.cluster_of.items() if cluster in subjects]
    nodes = {node for host in hosts for node in servers.units.of(host, invocation.left_out) or ()}
    return sorted(nodes & invocation.left_out.keys())


def _pilot(plan: Plan, due: Sequence[str], servers: ServerStates) -> str:
    """Return the first DAG member that is due, because its users keep their mail. Empty if it is the only server."""
    members = [host for wave in plan["waves"] for host in wave if host in due and host in servers.mail.members]
    return members[0] if members and len(due) > 1 else ""


def _partners_to_update_first(record: ChangeRecord, invocation: Invocation, due: Sequence[str]) -> list[str]:
    held_up = {problem["host"] for problem in record["problems"]}
    return [host for host in due if any(host in invocation.update_first.get(other, ()) for other in held_up)]


def _upgrades(plan: Plan) -> set[str]:
    return {step["object"] for step in plan["steps"] if step["step"] == "upgrade_virtual_server"}


def _web_cures(record: ChangeRecord, invocation: Invocation) -> dict[str, WebCure]:
    """Return the servers whose client access is a problem of this run, each with what is advised first."""
    refusing = summarise_gates([check for check in record["gates"] if check["id"] == "earlier_health"], None)["closed"]
    # Nothing but that reading is the cause of a failure in the playbook verify.
    judged_by_reading = [*(row["host"] for row in refusing), *record["verdicts"]]
    cures = {host: invocation.earlier_web_cures.get(host) for host in judged_by_reading} | invocation.web_cures
    with_problem = sorted({problem["host"] for problem in record["problems"]})
    return {host: cure for host in with_problem if (cure := cures.get(host))}


def describe_next_step(record: ChangeRecord, situation: Situation) -> str | None:
    """Return the key ``next_step`` of a record."""
    step = next_step(situation)
    if step is None:
        return None
    if step.is_routine:
        return step.preface or None
    if record["job"]:
        return describe_for_awx(step, situation, has_begun=record["outcome"] == "stopped" and not record["check_mode"])
    return describe(step)


def _cause(record: ChangeRecord, servers: ServerStates, invocation: Invocation) -> Cause:
    if not record["ended"]:
        return Cause.CUT_OFF
    if record["outcome"] not in ("refused", "stopped"):
        return Cause.SUCCESS
    if invocation.stop_cause:
        return invocation.stop_cause
    if record["logon_refused"]:
        return Cause.LOGON_REFUSED
    if not record["hosts"] and record["server_states"].keys() <= servers.remembered:
        return Cause.BEFORE_READING
    if (record["other_runs"] or servers.locked_for) and not record["changed"]:
        return Cause.LOCKED
    if any(verdict["verdict"] == "missing" for verdict in record["verdicts"].values()):
        return Cause.NOT_PATCHED
    if invocation.playbook == "verify" and record["plan"].get("changes"):
        return Cause.NOT_PATCHED
    if invocation.playbook in (APPLY, REINSTALL, "") and invocation.window_has_ended and not record["check_mode"]:
        return Cause.WINDOW_ENDED
    return Cause.PROBLEM
