# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what is due on a host between the plan and its update: locks, leftovers, pending hooks, preparations."""

from collections.abc import Collection
from typing import TypedDict

from ..formats.host import HostFacts, Installation
from ..formats.states import StepName
from ..rolling.confirmations import is_unconfirmed, list_returning_servers
from ..rolling.data_format import Plan, Step
from ..updates.saved_progress import is_in_maintenance
from .progress import FACTS, GATES, LOCK, Hosts, UncheckedFacts, is_out_of_pool, progress
from .run_state import returns_if_held
from .servers_to_check import is_doubted, is_resumed_pilot

_PREPARATIONS: tuple[StepName, ...] = ("prepare_directory", "stage_package", "note_databases")
_SAVINGS: tuple[StepName, ...] = ("note_owners", "export_schema_maps", "save_tuning")
"""Preparations up to Exchange 2003."""
_CHANGING: tuple[StepName, ...] = ("prepare_directory", "stage_package")
"""A server with failed preflight checks gets none of these. It only saves where its databases or groups are."""


class Lock(TypedDict):
    """An item for the action ``run_lock``."""

    host: str
    only_read: bool


class Start(TypedDict):
    """The work that is due on one host."""

    locks: list[Lock]
    """The same for all hosts. Another run sends its heartbeats only to the server on which it is working, so the
    servers outside of this run are read before any is locked."""
    takes_mail_baseline: bool
    """Mail flow is tested on the host before the first change."""
    resumes_pilot: bool
    """The server was the pilot of the change that this run continues, so its baseline counts again."""
    is_doubted: bool
    """The preflight checks have found it less healthy than before its update, so it gets its later check now."""
    leftovers: bool
    """What interrupted runs have left is deleted."""
    attempts: list[str]
    """The updates with a Setup that no run has evaluated. That comes before any change."""
    confirms: bool
    """An earlier run has left a Setup without proof here, and no server has to return to service first."""
    delays_return: bool
    """The host may repeat a mail test, for which another server's return to service has to wait."""
    returns: bool
    """An earlier run has left the server out of service, and a failed health check keeps it from its update."""
    to_save: list[str]
    """The hooks that end this run, if this host saves them."""
    catch_up: dict[str, bool | int]
    """Hooks that an earlier run has left on this updated server: place -> true, or the wave of ``after_wave``."""
    keeps_plan: bool
    """The host is the first or the last one of the plan."""
    steps: dict[str, list[Step]]
    """Name -> the preparations of that name."""
    savings: list[Step]
    """Those of them that save something of Exchange 2003 or earlier."""
    stops: bool
    """The start or the preparations have failed in a playbook that may not reach its end."""


def due_at_start(hosts: Hosts, hooks: Collection[str], *, closed: bool, rehearsal: bool) -> Start:
    """Return what is due on a host before its update.

    ``hooks``: the places that have custom tasks. ``closed``: the maintenance window has ended. ``rehearsal``: the run
    is in check mode.
    """
    plan = hosts.plan
    name = hosts.name
    facts = hosts.host_facts(name)
    servers_in_order = [host for wave in plan["waves"] for host in wave]
    may_delete_leftovers = not rehearsal and (bool(hosts.run.locked) or not closed)
    saves_hooks = name in saving_host(plan) and not rehearsal
    checks_now = not rehearsal and is_doubted(hosts)
    repeats_checks = (
        checks_now or bool(facts["unwell"]) or any(row.get("tested_by") == name for row in hosts.fact(name, GATES))
    )
    return {
        "locks": [] if rehearsal else _locks(hosts, window_has_ended=closed),
        # It reads all servers, and many later tasks evaluate this function.
        "takes_mail_baseline": not (rehearsal or closed or hosts.run.started) and _takes_mail_baseline(hosts),
        "resumes_pilot": may_delete_leftovers and is_resumed_pilot(hosts, name),
        "is_doubted": checks_now,
        "leftovers": bool(facts["leftovers"]) and may_delete_leftovers,
        "attempts": _attempts_to_evaluate(hosts, facts) if may_delete_leftovers else [],
        "confirms": not rehearsal and is_unconfirmed(facts) and not list_returning_servers(plan, hosts.host_facts),
        "delays_return": repeats_checks and _is_another_server_down(hosts),
        "returns": not rehearsal and returns_if_held(name, hosts.fact(name, GATES)) and hosts.is_held,
        "to_save": [place for place in ("after_run", "always") if place in hooks and saves_hooks],
        "catch_up": {} if name in plan["turns"] else _hooks_to_catch_up(facts, hosts.unchecked_facts().values()),
        "keeps_plan": name in servers_in_order[:1] + servers_in_order[-1:],
        "steps": _preparations(hosts),
        "savings": [step for step in plan["prepare"].get(name, ()) if step["step"] in _SAVINGS],
        "stops": not hosts.run.in_apply and _start_has_failed(hosts),
    }


def _is_another_server_down(hosts: Hosts) -> bool:
    """Return whether the run begins with the return of another server to service."""
    first_wave = hosts.plan["waves"][0] if hosts.plan["waves"] else []
    returning = [*list_returning_servers(hosts.plan, hosts.host_facts), *filter(hosts.is_left_down, first_wave)]
    return any(host != hosts.name for host in returning)


def _takes_mail_baseline(hosts: Hosts) -> bool:
    """Return whether the host's mail flow is tested now. No server that has to return to service waits for that."""
    plan = hosts.plan
    fails_back = plan["clusters"].get(hosts.name) in plan["finish"]
    has_work = fails_back or any(host in plan["turns"] for host in hosts.mail_hosts)
    locks = hosts.fact(hosts.name, LOCK).get("results", ())
    is_refused = "refusal" in plan or any(lock.get("refusal") for lock in locks)
    if not (plan["changes"] and has_work) or is_refused:
        return False
    return not any(hosts.is_interrupted(host) or _has_not_recovered(hosts, host) for host in hosts.planned)


def _has_not_recovered(hosts: Hosts, host: str) -> bool:
    """Return whether services or databases are still down after an earlier update."""
    unrecovered = hosts.fact(host, FACTS).get("unwell") or {}
    return bool(unrecovered.get("services") or unrecovered.get("databases"))


def _attempts_to_evaluate(hosts: Hosts, facts: HostFacts) -> list[str]:
    """Return the updates with an open attempt, unless that belongs to a living run."""
    if not (facts.get("at_work") or {}).get("over", True):
        return []
    return [
        key
        for key, installation in facts["installations"].items()
        if "attempt" in installation and not _fails_in_first_wave(hosts, key, installation)
    ]


def _fails_in_first_wave(hosts: Hosts, key: str, installation: Installation) -> bool:
    """Return whether the run only continues an interrupted wave, whose first step here evaluates this failed Setup.

    The other servers of that wave, such as the members of a pool, are then finished as if no run had been interrupted.
    """
    turn = hosts.plan["turns"].get(hosts.name)
    if installation["attempt"] != "failed" or not turn or turn["wave"] > 0 or hosts.own_state.failed_checks:
        return False
    is_drained = is_out_of_pool(hosts.host_facts(hosts.name)["rotation"])
    steps = [step for step in turn["steps"] if not (is_drained and step["step"] == "stop_services")]
    begins_with_it = [(step["step"], step["object"]) for step in steps[:1]] == [("install_update", key)]
    is_interrupted = all(hosts.state(host).in_progress for host in hosts.plan["waves"][0])
    return begins_with_it and is_interrupted and "scanners" not in installation


def _locks(hosts: Hosts, *, window_has_ended: bool) -> list[Lock]:
    """Return the locks to read and to acquire. After the maintenance window, only an interrupted update needs any."""
    if not hosts.plan["changes"]:
        return []
    if window_has_ended and not _is_update_in_progress(hosts):
        return []
    to_read = [Lock(host=host, only_read=True) for host in hosts.run.to_lock if host not in hosts.play]
    to_acquire = [Lock(host=host, only_read=False) for host in hosts.run.to_lock]
    return to_read + to_acquire


def _is_update_in_progress(hosts: Hosts) -> bool:
    """Return whether an earlier run has begun the update, or a server is out of service."""
    if hosts.plan["begun"]:
        return True
    return any(
        is_in_maintenance(facts) or is_out_of_pool(facts.get("rotation")) for facts in hosts.unchecked_facts().values()
    )


def _preparations(hosts: Hosts) -> dict[str, list[Step]]:
    """Return the preparations that the host gets, by the name of their step."""
    steps: dict[str, list[Step]] = {name: [] for name in _PREPARATIONS + _SAVINGS}
    for step in hosts.plan["prepare"].get(hosts.name, ()):
        if step["step"] in _CHANGING and hosts.own_state.failed_checks:
            continue
        steps[step["step"]].append(step)
    return steps


def saving_host(plan: Plan) -> list[str]:
    """Return a list with the server that saves the hooks of a run, if the run changes anything."""
    return [step["host"] for step in plan["steps"][:1]] if plan["changes"] else []


def _hooks_to_catch_up(facts: HostFacts, all_servers: Collection[UncheckedFacts]) -> dict[str, bool | int]:
    """Return the hooks that an earlier run has left pending on an updated server. Each has true, or its wave."""
    due: dict[str, bool | int] = {}
    for hook in facts["pending_hooks"]:
        place, _space, detail = hook.partition(" ")
        if place in ("after_installation", "after_turn"):
            due[place] = True
        # While another server is still being updated, the hook follows that wave.
        elif place == "after_wave" and not any(server.get("under_way") for server in all_servers):
            due[place] = int(detail)
    return due


def _start_has_failed(hosts: Hosts) -> bool:
    """Return whether no server can be updated, because the start or the preparations have failed."""
    run_progress = progress(hosts)
    unprepared = hosts.select_by_state(run_progress["failed_earlier"], lambda state: state.status == "unprepared")
    return bool(run_progress["not_started"] or unprepared)
