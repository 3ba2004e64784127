# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that gates and plan need from a host, read in few round trips. Nothing is changed.

The result combines those of the single actions, each in its own form.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any, TypeVar

from ..cluster.failover import PAUSED, FailoverCluster
from ..exchange.catalogue.modern_exchange import EDGE, TOOLS
from ..exchange.installer import ended_jobs
from ..exchange.maintenance import nlb, obsolete_state
from ..exchange.maintenance.draining import SERVICE as TRANSPORT_SERVICE
from ..exchange.maintenance.incomplete_recovery import observe
from ..exchange.servers import certificates, setup_prerequisites
from ..exchange.servers.exchange_info import read_exchange
from ..exchange.servers.other_roles import other_work
from ..exchange.state_files import backups_due, lock_file, pending_hooks, restart_marks
from ..exchange.state_files.json_files import question
from ..exchange.state_files.server_record import GROUP, MAINTENANCE, MISSING, OTHER_SERVICES, TRACKS_HOOKS, questions
from ..formats.host import Exchange, HostFacts, Installation, Rotation, TaskUpdate, no_facts
from ..formats.update import Update
from ..gates.concurrent_work import LEFT_OVER
from ..hosts.console import machine
from ..hosts.errors import HostError, Refused, Unreachable, Unreadable, sentence
from ..hosts.session import Session
from ..legacy_loader import legacy_for_host
from ..updates import security, task_updates
from ..updates.kinds import kind_of
from ..updates.procedures import procedure_of
from ..updates.saved_progress import is_in_maintenance, saved_progress
from ..updates.waiting_restart import MARKS_OF_UPDATES, may_wait_for_restart
from ..updates.windows_notices import SURVIVED
from . import drives, unfinished_work
from .facts import (
    AUTOMATIC_KEY,
    RPC_KEY,
    SOURCES_KEY,
    read_facts,
    read_restart_reasons,
    uses_microsoft_update,
    workarounds,
)
from .facts import questions as questions_of_facts
from .leftovers import without_leftovers
from .shared_reads import read_backup_due, read_interfering, read_updates

NOT_SAID = "It is a node of an Exchange 2000 or 2003 cluster, but the inventory does not say so."
SAY_IT = "Specify an update for it in mailops_exchange_update, or put it into the group exchange_2003."


T = TypeVar("T")
Reach = Callable[[Callable[[], T]], T]
"""Calls a function that reads, and retries for a while if the host does not respond."""


@dataclass(frozen=True)
class Wanted:
    """The purpose of reading a host."""

    known: Mapping[str, Update]
    """The catalogue."""
    keys: Sequence[str]
    """The updates of the run, in their order."""
    updates: Mapping[str, Update]
    """Their entries, and those of the updates that they require."""
    settle: float = 0
    """Seconds for the cluster to come to rest."""
    database_timeout: float = 0
    """Seconds for a virtual server of Exchange 2000 to come online, because its store may upgrade its databases."""
    set_name: str | None = None
    """The load-balanced set of a front-end, or None."""
    method: str = "auto"
    """The method that switches the front-end in its set."""
    hook_state: str | None = None
    """The state of the front-end, as tasks of the operator have determined it (method hook)."""
    extra: Sequence[str] = ()
    """Additional services to stop."""
    keep: Sequence[str] = ()
    """Services to keep running."""
    shipped_maps: Sequence[str] = ()
    """See ``read_connector``, as for ``maps``."""
    maps: Mapping[str, str | None] = field(default_factory=dict)
    lookback: float | None = None
    """Hours of the event log to search for backups, or None if no gates are judged."""

    @property
    def newest(self) -> bool:
        """True if the newest updates of Exchange are specified, instead of a certain release."""
        return security.asks_for_newest(self.known[key] for key in self.keys)


def read_host(session: Session, wanted: Wanted, reach: Reach[Any]) -> tuple[HostFacts, lock_file.ObservedLock | None]:
    """Return the facts of a host, and its lock. ``at_work`` is None, because only the caller knows its own run.

    Raises HostError if the host cannot be evaluated at all.
    """
    exchange = reach(lambda: read_exchange(session))
    facts: HostFacts = {**no_facts(), "exchange": exchange, **read_updates(session, exchange, wanted.updates, None)}
    modern = security.parts(exchange["build"])
    saved = obsolete_state.judge(session) if modern else obsolete_state.Judged({})
    facts["maintenance"] = saved.maintenance
    facts["dag_note"] = saved.entries.get(GROUP) if exchange["member"] else None
    facts[task_updates.KEY] = _without_package(session, wanted, facts["installations"])
    if exchange["member"]:
        _add_membership(session, facts, exchange["computer_name"])
    elif exchange["clustered"]:
        _add_cluster(session, facts, wanted, reach)
    facts, lock, jobs = reach(partial(_with_the_rest, session, facts, wanted))
    if not modern:
        return {**facts, "in_service": False, "leftovers": None}, lock
    _discount_survived_marks(session, facts)
    # For a server that a run has taken offline, ``unfinished_work`` has every pending restart.
    if not saved.was_taken_offline and may_wait_for_restart(wanted.updates.values(), exchange):
        facts["windows_restart"] = reach(partial(_windows_waits_for_restart, session, facts))
    if jobs.broken:
        facts["broken_updates"] = list(jobs.broken)
    if saved.was_taken_offline:
        facts["unfinished_work"] = unfinished_work.read(session, exchange, wanted.known, facts["installations"])
    if saved.was_taken_offline and not saved.entries[MAINTENANCE].get(TRACKS_HOOKS):
        # Nothing shows whether these have run.
        begun = [key for key, row in facts["installations"].items() if row["phase"] in ("running", "finished")]
        facts["pending_hooks"] = [*facts["pending_hooks"], *(f"after_installation {key}" for key in begun)]
    facts = without_leftovers(facts, list(wanted.updates.values()), list(saved.obsolete), jobs)
    if facts["leftovers"]:
        facts["leftovers"]["told"] = obsolete_state.describe(session, saved.obsolete)
        facts["leftovers"]["dag"] = saved.obsolete.get(GROUP, {}).get("dag", "")
    return facts, lock


def _without_package(
    session: Session, wanted: Wanted, installations: Mapping[str, Installation]
) -> dict[str, TaskUpdate]:
    """Return the rows of the updates that are task files or a restart. The roles add the answers of the checks."""
    rows: dict[str, TaskUpdate] = {}
    for key, installation in installations.items():
        entry, kind = wanted.updates[key], kind_of(wanted.updates[key])
        if kind.by_tasks:
            rows[key] = {
                "state": installation["state"],
                "articles": installation["articles"],
                "left_out": installation["left_out"],
                "saved": installation["saved"],
                "check": entry["check"],
                "prepare": entry["prepare"],
                "tasks": entry["tasks"],
                "client": entry["client"],
            }
        elif kind.only_restarts:
            reasons = read_restart_reasons(session)
            rows[key] = {"state": "none", "check": None, "answer": {"needed": bool(reasons)}, "reasons": reasons}
    return rows


def _discount_survived_marks(session: Session, facts: HostFacts) -> None:
    """Add the reasons for a pending restart that the last restart has not removed. They need no further one."""
    rows = [row for row in facts[task_updates.KEY].values() if "reasons" in row]
    checked = facts["gate_facts"]
    pending = [*(row["reasons"] for row in rows), (checked.get("pending_restart") if checked else None) or ()]
    if reasons := {each for some in pending for each in some} - {LEFT_OVER}:
        facts[SURVIVED] = sorted(reasons.intersection(restart_marks.read(session)))
        for row in rows:
            row["answer"]["needed"] = bool(reasons.difference(facts[SURVIVED]))


def _windows_waits_for_restart(session: Session, facts: HostFacts) -> bool:
    """Return whether Windows updates wait for a restart. A mark that has survived the last one does not count."""
    reasons = facts["gate_facts"]["pending_restart"] if facts["gate_facts"] else None
    if reasons is None:
        reasons = read_restart_reasons(session)
    marks = MARKS_OF_UPDATES.intersection(reasons)
    return bool(marks and marks.difference(restart_marks.read(session)))


def _add_membership(session: Session, facts: HostFacts, name: str) -> None:
    """Add the state of the cluster of a DAG. Parts that cannot be read stay None."""
    with contextlib.suppress(Refused, Unreadable):
        cluster = FailoverCluster(session)
        facts["nodes"] = cluster.nodes()
        facts["without_vote"] = cluster.without_vote()
        facts["majority"] = cluster.keeps_majority_without(name)
    if not facts["nodes"]:
        # A node that is in quarantine cannot ask its cluster.
        with contextlib.suppress(Refused, Unreadable):
            facts["quarantined_until"] = FailoverCluster(session).quarantined_until(name) or None


def _add_cluster(session: Session, facts: HostFacts, wanted: Wanted, reach: Reach[Any]) -> None:
    """Add the cluster, or why it cannot be read. Gates and plan report that reason."""
    older, exchange = legacy_for_host(session), facts["exchange"]
    if older is None:
        facts["cluster_problem"], facts["cluster_remedy"] = NOT_SAID, SAY_IT
        return

    def read() -> Any:
        if procedure_of(exchange["product"]).upgrade == "itself":
            return older.read_cluster_at_rest(session, wanted.settle, wanted.database_timeout)
        return older.read_cluster(session, wanted.settle)

    try:
        facts["cluster"] = reach(read).to_dict()
    except Unreachable:
        raise
    except HostError as error:
        facts["cluster_problem"] = sentence(error.message)
        facts["cluster_remedy"] = sentence(error.remedy, capital=True) or None


def _with_the_rest(
    session: Session, so_far: HostFacts, wanted: Wanted
) -> tuple[HostFacts, lock_file.ObservedLock | None, ended_jobs.EndedJobs | None]:
    """Return all facts, the lock and the ended jobs. The rest is read after the cluster has come to rest."""
    exchange = so_far["exchange"]
    judged = wanted.lookback is not None
    updates = list(wanted.updates.values())
    asks = judged and setup_prerequisites.are_due(updates, exchange)
    older = legacy_for_host(session)
    connector = older.connector.questions() if older else {"values": [], "services": []}
    setup = setup_prerequisites.questions() if asks else {"lines": [], "values": []}
    asked = questions_of_facts() if judged else {"values": _keys_of_verdict(exchange, wanted), "trees": []}
    has_components = bool(security.parts(exchange["build"])) and exchange["role"] not in (EDGE, TOOLS)
    offline = [obsolete_state.OFFLINE_KEY] if has_components and not is_in_maintenance(so_far) else []
    session.ask_ahead(
        [
            *(
                question(session, name)
                for name in (backups_due.STATE_FILE, lock_file.STATE_FILE, pending_hooks.STATE_FILE)
            ),
            *questions(session, OTHER_SERVICES, *([MISSING] if security.parts(exchange["build"]) else [])),
            *(ended_jobs.questions(session) if security.parts(exchange["build"]) else []),
            *(machine.questions() if judged else []),
            *setup["lines"],
            *([drives.QUEUE] if judged and security.parts(exchange["build"]) else []),
        ],
        values=[*connector["values"], *asked["values"], *setup["values"], *offline],
        trees=[*asked["trees"], *([certificates.STORE_KEY] if judged and exchange["role"] == EDGE else [])],
        services=connector["services"],
    )
    registry = _read_or_none(lambda: session.registry_read(asked["values"])) if asked["values"] and not judged else None
    services = session.all_services()
    procedure = procedure_of(exchange["product"])
    processes = session.processes() if procedure.observed else None
    entries = [wanted.known[key] for key in wanted.keys]
    # The setting may apply to all hosts, but no client connects to a computer with only the management tools.
    balanced = wanted.set_name if exchange["role"] != TOOLS else None
    lock = lock_file.read(session)
    whole: HostFacts = {
        **so_far,
        "at_work": None,
        "pending_hooks": pending_hooks.read(session),
        "other_work": other_work(services),
        "rotation": read_rotation(session, balanced, wanted.method, wanted.hook_state) if balanced else None,
        "interfering": read_interfering(session, wanted.extra, wanted.keep, services),
        "backup_due": read_backup_due(session, wanted.known),
        "unwell": observe(session, member=exchange["member"]) if security.parts(exchange["build"]) else None,
        "gate_facts": None,
    }
    if offline:
        whole["manual_maintenance"] = obsolete_state.has_maintenance_request(session) or _has_paused_node(so_far)
    elif exchange["role"] == EDGE and not is_in_maintenance(so_far):
        whole["manual_maintenance"] = TRANSPORT_SERVICE in services and services[TRANSPORT_SERVICE].state == "paused"
    jobs = ended_jobs.read(session) if security.parts(exchange["build"]) else None
    if older:
        whole["connector"] = older.connector.read_connector(session, entries, wanted.shipped_maps, wanted.maps)
        whole["exchange55"] = older.observe55(session, exchange, updates, services=services, processes=processes)
        if procedure.optimizer and exchange["clustered"]:
            whole["optimizer_by_hand"] = older.optimizer_by_hand.observe(session)
    if wanted.lookback is not None:
        facts = read_facts(
            session,
            "server",
            wanted.lookback,
            services=services,
            processes=processes,
            updates=updates,
        )
        if asks:
            facts["setup"] = _read_or_none(lambda: setup_prerequisites.read(session, exchange, updates))
        if exchange["role"] == EDGE:
            facts["store"] = _read_or_none(lambda: certificates.in_store(session))
        whole["gate_facts"] = facts
        whole["against_harm"] = facts.get("against_harm", {})
    elif registry is not None:
        whole["against_harm"] = workarounds(registry.key(RPC_KEY))
        if wanted.newest:
            whole["microsoft_update"] = uses_microsoft_update(registry.key(AUTOMATIC_KEY), registry.key(SOURCES_KEY))
    return whole, lock, jobs


def _has_paused_node(facts: HostFacts) -> bool:
    """Return whether the cluster shows a DAG member in maintenance mode. Its own registry may be from a snapshot."""
    own_name = str(facts["exchange"]["computer_name"]).upper()
    return any(name.upper() == own_name and state == PAUSED for name, state in (facts["nodes"] or {}).items())


def _keys_of_verdict(exchange: Exchange, wanted: Wanted) -> list[str]:
    """Return the registry keys that the verdict on a server needs, if no preflight checks are run."""
    if not security.parts(exchange["build"]):
        return []
    return [RPC_KEY, AUTOMATIC_KEY, SOURCES_KEY] if wanted.newest else [RPC_KEY]


def _read_or_none(read: Callable[[], T]) -> T | None:
    """Return the result of ``read``, or None if the host does not report it. A gate reports the missing data."""
    try:
        return read()
    except Unreachable:
        raise
    except HostError:
        return None


def for_plan(facts: HostFacts, front_end: bool | None, *, internet_facing: bool = False) -> HostFacts:
    """Return the data of a host for the planner, without the parts that only the gates need.

    ``front_end`` and ``internet_facing`` are set by the operator; the first one overrides the directory. ``under_way``:
    an earlier run has started an installation there, or taken the node out of its cluster. Such a host is finished even
    after a failure elsewhere or after the maintenance window.
    """
    whole = facts.copy()
    whole.pop("gate_facts", None)
    out = facts["cluster"] is not None and facts["cluster"]["service"] != "running"
    whole["under_way"] = saved_progress(facts).unfinished or out
    if internet_facing:
        whole["internet_facing"] = True
    return whole if front_end is None else {**whole, "front_end": front_end}


def read_rotation(session: Session, name: str, method: str, hook_state: str | None = None) -> Rotation:
    """Return ``set``, ``method`` (nlb, hook, none) and ``state`` of a front-end in its load-balanced set.

    With the method hook, tasks of the operator determine the state (``hook_state``). With nlb, ``held`` tells
    whether a run of this collection keeps the front-end out of its set. Raises Refused without Network Load Balancing.
    """
    if method in ("hook", "none"):
        return {"set": name, "method": method, "state": hook_state if method == "hook" else nlb.IN}
    balancing = nlb.read(session)
    nlb.check_present(session, balancing, name)
    return balancing.place(name)
