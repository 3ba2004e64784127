# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide at the end of a run what is restored, checked and removed on a host, and what is open."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Literal, TypedDict

from ..dag.manual_commands import failback_command
from ..formats.checks import CheckResult
from .data_format import Plan, Step
from .places import HOOK, last_hooks
from .progress import GATES, RESUMED, Hosts, Progress, progress, unique
from .run_start import saving_host
from .run_state import ALWAYS, ended_the_play
from .server_summary import must_return, stopped_services

_RESUMES = "remove_databases_note"
"""The step that resumes the automatic failback of a DAG."""


class End(TypedDict):
    """The work that is due on one host, in the order of the end."""

    failback_waits: str
    """Why the host does not fail back now, if the plan names it for that."""
    incomplete: str
    """What to say if the run has started, and a part of its plan is open."""
    failback_paused: str
    """The follow-up task if no member could resume the automatic failback of the host's DAG."""
    restore: bool
    """The server may be out of service, because a custom task has ended the play."""
    returns: bool
    """An earlier run has left the server out of service, and this one has stopped before it got there."""
    dag_files: list[Step]
    """Steps that remove the state file of a finished DAG, also if the run has stopped elsewhere."""
    complete: bool
    """No part of the plan is open."""
    version: dict[str, Any]
    """What the server has to show. Empty if it is not checked."""
    in_directory: dict[str, int | str | None]
    """Name -> service pack, or since Exchange 2013 the build. Virtual servers were checked at their upgrade."""
    hooks: list[str]
    """The last hooks that are due."""
    saved_on: dict[str, list[str]]
    """Hook -> the servers whose state files list it."""
    outcome: Literal["done", "stopped"]
    all_problems: list[str]
    """These two are for the hook always."""
    clears: bool
    """Nothing has failed and no hook is left, so no rerun needs the progress."""
    jobs: list[str]
    """The updates whose progress is then removed."""
    release: list[str]
    """The servers whose locks this host releases: its own, and the first host those that no other one does."""
    cut_short: str
    """Which custom tasks have ended a play, on any host."""
    problems: str
    """Why this host fails."""
    still_open: str
    """Why the run fails for the other hosts: it has not started, has left servers out, or is not complete."""


def due_at_end(
    hosts: Hosts,
    hooks: Collection[str],
    *,
    closed: bool,
    rehearsal: bool,
    alone: bool = False,
) -> End:
    """Return what is due. ``alone``: no other host reaches the end. For the rest, see ``due_at_start``."""
    plan, name, seen = hosts.plan, hosts.name, progress(hosts)
    waiting = unique(seen["unprepared"], seen["unfinished"], seen["open_finish"])
    complete = not waiting and name in hosts.planned
    everybody = unique(hosts.play, hosts.planned)
    problems = unique(*(_problems(hosts, host, hooks) for host in everybody))
    stopped = bool(seen["open"] or seen["dropped"] or problems or hosts.run.refusal or "refusal" in plan)
    pending = pending_hooks({host: each.get("pending_hooks") or () for host, each in hosts.glances().items()})
    last = [place for place in _due_hooks(hosts, seen, pending["after_run"], complete=complete) if place in hooks]
    savers = {"after_wave": [wave[0] for wave in plan["waves"][-1:]]}
    clear = complete and not (stopped or "always" in last or rehearsal)
    others = dict.fromkeys(host for host in hosts.play if host in hosts.there and not alone)
    is_first = next(iter(others), name) == name
    finished = seen["held"] == "" and hosts.own.failback != "done" and not seen["unstarted"]
    failback = plan["finish"][plan["members"][name]]["steps"] if finished and name in plan["members"] else ()
    own, refusal = _problems(hosts, name, hooks), hosts.run.refusal or _left_out(plan, hosts.fact(name, GATES))
    return {
        "failback_waits": _why_no_failback(hosts, seen["finish_waits"], closed=closed),
        "incomplete": _describe(waiting, seen["updated"]) if waiting and not seen["unstarted"] else "",
        "failback_paused": _paused_failback(hosts, seen["held"]),
        # An operator who has been called may start Setup at any moment, as with an installer that is running.
        "restore": hosts.own.is_cut_short and "hook attention" not in hosts.own.custom,
        "returns": not rehearsal and _was_passed_over(hosts),
        "dag_files": [step for step in failback if (step["step"], step["host"]) == (_RESUMES, name)],
        "complete": complete,
        "version": _expected_version(hosts) if complete and not rehearsal else {},
        "in_directory": {each["name"]: each["version"] for each in plan["in_directory"].values() if complete},
        "hooks": last,
        "saved_on": {place: unique(savers.get(place, saving_host(plan)), some) for place, some in pending.items()},
        "outcome": "stopped" if stopped else "done",
        "all_problems": problems or ["The run is not complete: see its output and its change record."][:stopped],
        "clears": clear,
        "jobs": _jobs(hosts) if clear else [],
        "release": [host for host in hosts.run.locked if host == name or (host not in others and is_first)],
        "cut_short": " ".join(unique(*(_ended_plays(hosts, host, hooks) for host in everybody))),
        "problems": " ".join(filter(None, [*own, refusal])) if own else "",
        "still_open": refusal or _still_open(hosts, seen, waiting, closed=closed, explained=bool(problems)),
    }


def _was_passed_over(hosts: Hosts) -> bool:
    """Return whether the host has to return to service, and neither its update nor its rescue has tried that."""
    state = hosts.own
    if hosts.name not in hosts.plan["turns"] or state.status in ("updating", "updated", "failed"):
        return False
    if state.has_turn and state.put_back:
        return False
    return must_return(hosts.name, hosts.host_facts(hosts.name))


class Stop(TypedDict):
    """The end of a host's turn in a playbook of a user, where it fails at once."""

    why: str
    """Why it fails, if it does."""
    ends_run: bool
    """Its whole batch fails, so that Ansible runs no further play, and this host has to end the run."""


def stop_in_wave(hosts: Hosts, batch: Sequence[str], refusal: str = "") -> Stop:
    """Return what follows the turn of a host. ``refusal``: why its play cannot follow the plan."""
    if refusal:
        return {"why": refusal, "ends_run": hosts.run.started and hosts.name in batch[:1]}
    broken, own = progress(hosts)["broken"], hosts.own
    if own.status == "failed":
        last = len(hosts.those(batch, lambda each: each.status == "failed")) == len(batch)
        return {"why": " ".join(own.problems), "ends_run": last and hosts.run.started}
    # Only a later play can restore a server that was cut short.
    waits = hosts.name in hosts.plan["turns"] and not own.has_turn
    if not (waits and broken) or hosts.those(broken, lambda each: each.is_cut_short):
        return {"why": "", "ends_run": False}
    why = (
        f"{hosts.name} is skipped, because {', '.join(broken)} is not prepared or has to be updated first. Import"
        " mailops.exchange.start_run, which prepares all servers, and update them in the order of the plan's waves: see"
        " docs/own-playbooks.md."
    )
    return {"why": why, "ends_run": hosts.run.started and hosts.name in batch[:1]}


def _ended_plays(hosts: Hosts, host: str, hooks: Collection[str]) -> list[str]:
    """Return a problem for the custom tasks that have ended a play on a host, unless nothing follows them in it."""
    state, last = hosts.state(host), [ALWAYS]
    if state.status in ("planned", "updated"):
        last += [f"{HOOK} {name}" for name in last_hooks(hooks)]
    return [ended_the_play(place, host) for place in state.custom if place not in last]


def _problems(hosts: Hosts, host: str, hooks: Collection[str]) -> list[str]:
    """Return why a host fails."""
    state, ended = hosts.state(host), _ended_plays(hosts, host, hooks)
    if state.status == "updating" and not ended:
        ended = [f"The update of {host} was cut short, because the play was ended."]
    return [*ended, *state.problems]


def _why_no_failback(hosts: Hosts, waits: Sequence[str], *, closed: bool) -> str:
    if waits:
        return f"The failback is postponed. Not done: {', '.join(waits)}. Fix what failed."
    if closed:
        return f"The failback is postponed: the maintenance window ended at {hosts.run.stop_after}."
    return ""


def _paused_failback(hosts: Hosts, dag: str) -> str:
    """Return what to do if the host has failed to resume the automatic failback of its DAG, and so have the others."""
    if not hosts.fact(hosts.name, RESUMED).get("failed"):
        return ""
    results = [hosts.fact(host, RESUMED) for host, own in hosts.plan["members"].items() if own == dag]
    # A member that has saved no interval has resumed nothing.
    results = [each for each in results if (each.get("before") or {}).get("moves_home_every", True)]
    steps = hosts.plan["finish"][dag]["steps"]
    intervals = (step["before"].get("moves_home_every") for step in steps if step["step"] == _RESUMES)
    every = next(filter(None, intervals), None)
    if every is None or any(each and not (each.get("failed") or each.get("skipped")) for each in results):
        return ""
    return (
        f"{dag}: The automatic failback could not be resumed, so the databases stay put until the next run. To"
        f" resume it now, run: {failback_command(dag, every)}"
    )


def _describe(waiting: Sequence[str], unhealthy: Sequence[str]) -> str:
    not_done = [host for host in waiting if host not in unhealthy]
    lists = {"Not done yet": not_done, "Updated, but unhealthy": unhealthy}
    told = "".join(f" {words}: {', '.join(some)}." for words, some in lists.items() if some)
    return f"The state files stay on the servers, so that the next run can continue.{told}"


def _own_steps(hosts: Hosts) -> list[Step]:
    return hosts.plan["turns"][hosts.name]["steps"] if hosts.name in hosts.plan["turns"] else []


def _expected_version(hosts: Hosts) -> dict[str, Any]:
    plan, name = hosts.plan, hosts.name
    # Even without changes, an earlier run may have stopped because of a service that still does not run.
    if not plan["changes"] and (hosts.own.problems or not stopped_services(hosts.host_facts(name))):
        return {}
    expected = dict(plan["predicted"]["hosts"][name])
    for step in _own_steps(hosts):
        expected |= step["after"] if step["step"] == "verify_host" else {}
    return expected


def _due_hooks(hosts: Hosts, seen: Progress, caught_up: Collection[str], *, complete: bool) -> list[str]:
    """Return the places that are due. ``caught_up``: the servers on which an earlier run has left ``after_run``."""
    left = hosts.planned and any(each.get("pending_hooks") for each in hosts.glances().values())
    begun = hosts.those(unique(hosts.play, hosts.planned), lambda each: each.always_begun)
    due = {
        "after_wave": hosts.plan["waves"] and not seen["unfinished"],
        "after_run": complete and (hosts.plan["changes"] or caught_up),
        "always": (hosts.plan["changes"] or left) and not (begun or hosts.run.refusal),
    }
    return [place for place in due if due[place]]


def pending_hooks(hosts: Mapping[str, Collection[str]]) -> dict[str, list[str]]:
    """Return place -> the hosts on which that hook of a wave or run is pending. ``hosts``: the hooks of each host."""
    places = {host: {name.split()[0] for name in each} for host, each in hosts.items()}
    return {place: [host for host in hosts if place in places[host]] for place in ("after_wave", "after_run", "always")}


def _jobs(hosts: Hosts) -> list[str]:
    facts, steps = hosts.host_facts(hosts.name), _own_steps(hosts)
    # An installer that has ended while no run was watching is in no plan.
    jobs = facts["installations"] if (facts.get("at_work") or {}).get("over", True) else {}
    ended = (key for key, job in jobs.items() if job["phase"] not in ("none", "running"))
    return unique((step["object"] for step in steps if step["step"] == "install_update"), ended)


def _left_out(plan: Plan, gates: Sequence[CheckResult]) -> str:
    """Return why a run has only finished the work of an earlier one."""
    if "refusal" in plan:
        return str(plan["refusal"]["msg"])
    if "set_aside" not in plan:
        return ""
    silent = [gate for gate in gates if "leaves_out" in gate and gate["id"] == "channel"]
    return (
        f"{', '.join(gate['host'] for gate in silent)} could not be read, so this run has only finished the work of an"
        f" interrupted run. {' '.join(gate['remedy'] for gate in silent)}"
    )


def _still_open(hosts: Hosts, seen: Progress, waiting: Sequence[str], *, closed: bool, explained: bool) -> str:
    """Return what is open, unless the failure of a host explains it. So exit code 0 means that nothing is."""
    if seen["left"] or (closed and seen["open_finish"]):
        return (
            f"The maintenance window ended at {hosts.run.stop_after}, and the update is not complete. Remaining:"
            f" {', '.join(unique(seen['left'], seen['open_finish']))}."
        )
    if waiting and not explained:
        return f"The run is not complete. Not done: {', '.join(waiting)}."
    return ""
