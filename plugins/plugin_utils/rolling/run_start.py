# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what is due on a host between the plan and its update: locks, leftovers, pending hooks, preparations."""

from __future__ import annotations

from collections.abc import Collection
from typing import TypedDict

from ..formats.host import HostFacts
from ..updates.saved_progress import is_in_maintenance
from .data_format import Plan, Step
from .progress import Glance, Hosts, is_out_of_pool, progress

_PREPARATIONS = ("prepare_directory", "stage_package", "note_databases")
_SAVINGS = ("note_owners", "export_schema_maps", "save_tuning")
"""Preparations up to Exchange 2003."""
_CHANGING = ("prepare_directory", "stage_package")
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
    leftovers: bool
    """What interrupted runs have left is deleted."""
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
    """Return what is due. ``hooks``: the places that have any. ``closed``: the maintenance window has ended."""
    plan, name = hosts.plan, hosts.name
    everybody = hosts.glances().values()
    facts, order = hosts.host_facts(name), [host for wave in plan["waves"] for host in wave]
    under_way = plan["begun"] or any(
        is_in_maintenance(each) or is_out_of_pool(each.get("rotation")) for each in everybody
    )
    to_lock = hosts.run.to_lock if plan["changes"] and not rehearsal and (under_way or not closed) else ()
    steps: dict[str, list[Step]] = {each: [] for each in _PREPARATIONS + _SAVINGS}
    for step in plan["prepare"].get(name, ()):
        if not (step["step"] in _CHANGING and hosts.own.failed_checks):
            steps[step["step"]].append(step)
    saves = name in saving_host(plan) and not rehearsal
    return {
        "locks": [
            *(Lock(host=host, only_read=True) for host in to_lock if host not in hosts.play),
            *(Lock(host=host, only_read=False) for host in to_lock),
        ],
        "leftovers": bool(facts["leftovers"]) and not rehearsal and (bool(hosts.run.locked) or not closed),
        "to_save": [place for place in ("after_run", "always") if place in hooks and saves],
        "catch_up": {} if name in plan["turns"] else _catch_up(facts, everybody),
        "keeps_plan": name in order[:1] + order[-1:],
        "steps": steps,
        "savings": [step for step in plan["prepare"].get(name, ()) if step["step"] in _SAVINGS],
        "stops": not hosts.run.in_apply and _has_failed(hosts),
    }


def saving_host(plan: Plan) -> list[str]:
    """Return a list with the server that saves the hooks of a run, if the run changes anything."""
    return [step["host"] for step in plan["steps"][:1]] if plan["changes"] else []


def _catch_up(facts: HostFacts, everybody: Collection[Glance]) -> dict[str, bool | int]:
    due: dict[str, bool | int] = {}
    for hook in facts["pending_hooks"]:
        place, _space, detail = hook.partition(" ")
        if place in ("after_installation", "after_turn"):
            due[place] = True
        # While another server is still being updated, the hook follows that wave.
        elif place == "after_wave" and not any(each.get("under_way") for each in everybody):
            due[place] = int(detail)
    return due


def _has_failed(hosts: Hosts) -> bool:
    """Return whether no server can be updated."""
    seen = progress(hosts)
    return bool(seen["unstarted"] or hosts.those(seen["broken"], lambda each: each.status == "unprepared"))
