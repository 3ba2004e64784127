# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turn of a single host: its steps, and the format of a turn."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from ..updates import levels, security
from ..updates.kinds import kind_of
from ..updates.procedures import PROCEDURES
from .data_format import InTurn, Step, StepDetails, Turn
from .draft import Draft
from .model import Cluster, Host
from .planners import planner_of
from .steps import seconds

_WAITS = "A restart is pending."


def needs_turn(host: Host, cluster: Cluster | None = None) -> bool:
    """Return whether the host needs an update or a restart, or is a node that is out of its cluster."""
    return bool(host.chain or host.restart_pending or (cluster and host.node not in cluster.up))


def has_left(draft: Draft, host: Host) -> bool:
    """Return whether an earlier run has left work on the host besides the update itself."""
    return (
        host.saved_services is not None
        or _connector(draft, host)
        or host.backup_due is not None
        or host.rotation in ("out", "draining")
        or host.own_unfinished
        or planner_of(host.product).has_left(draft, host)
    )


def server_turn(draft: Draft, name: str) -> Turn | None:
    """Return the turn of a server, or None if there is nothing to do. Older clusters have turns of their own."""
    host = draft.model.hosts[name]
    if not needs_turn(host):
        return leftover_turn(draft, name) if has_left(draft, host) else None
    install = any(not kind_of(draft.updates.by_id[key]).only_restarts for key in host.chain)
    minutes = draft.updates.database_minutes(host.chain)
    own = planner_of(host.product)
    steps = leave_rotation(draft, name) + own.conclude(draft, name) + stop_services(draft, name)
    steps += [*install_chain(draft, name), *own.after_install(draft, name), verify_host(draft, name, minutes)]
    steps += [*own.complete(draft, name), *upgrade_connector(draft, name)]
    reason = "The server needs the update." if install else "The installer has requested a restart."
    reason = _WAITS if host.chain and not install else reason
    return {**make_turn(draft, name, install, steps, reason), "after": after(draft, name)}


def leftover_turn(draft: Draft, name: str) -> Turn:
    """Return the turn of an updated host on which an interrupted run has left something to do."""
    host = draft.model.hosts[name]
    reason = "The server is updated; not everything that an earlier run has changed is restored."
    if not has_left(draft, replace(host, connector=None)):
        reason = "The server is updated; its Active Directory Connector is not."
    steps = planner_of(host.product).left_over(draft, name) + upgrade_connector(draft, name)
    return {**make_turn(draft, name, False, steps, reason), "after": after(draft, name)}


def make_turn(draft: Draft, name: str, install: bool, steps: list[Step], reason: str) -> Turn:
    """Return a turn; see ``data_format`` for its keys."""
    host = draft.model.hosts[name]
    role = PROCEDURES[host.product].role(
        clustered=host.cluster is not None, front_end=host.front_end, member=host.dag is not None, edge=host.edge
    )
    turn: Turn = {
        "host": name,
        "cluster": host.within,
        "node": host.node,
        "role": role,
        "set": host.balanced,
        "wave": 0,
        "canary": False,
        "install": install,
        "reason": reason,
        "steps": steps,
        "virtual_servers": [],
        "after": [],
        "left": [],
    }
    return {**turn, "at_once": list(host.at_once)} if host.at_once else turn


def leave_rotation(draft: Draft, name: str) -> list[Step]:
    """Take a server out of its load-balanced set, if the run controls that set and the server is not out already."""
    host = draft.model.hosts[name]
    if host.rotation in (None, "out"):
        return []
    others = "the members of a pool are updated together"
    if not PROCEDURES[host.product].sets_together:
        others = f"the other members of {host.balanced} stay in service, and are updated later"
    reason = f"No users are sent to it while it is updated; {others}."
    before, after = {"rotation": host.rotation}, {"rotation": "out"}
    return [draft.on_host("leave_rotation", name, "leave", reason, before, after, host.balanced, turn=name)]


def stop_services(draft: Draft, name: str) -> list[Step]:
    """Stop services that would prevent an installation, unless the installer is already running."""
    host = draft.model.hosts[name]
    # Task files may need the agent of a patch tool, which is among these services.
    installers = [key for key in host.chain if kind_of(draft.updates.by_id[key]).has_package]
    if not host.interfering or not [key for key in installers if host.phases.get(key) != "running"]:
        return []
    reason = "They lock files or restart services that the installer has to replace."
    before, after = ({"services": dict.fromkeys(host.interfering, state)} for state in ("running", "stopped"))
    return [draft.on_host("stop_services", name, "free", reason, before, after, turn=name)]


def start_services(draft: Draft, name: str) -> list[Step]:
    """Start the services that a run has stopped, unless an earlier step does that."""
    saved = draft.model.hosts[name].saved_services
    if saved is None:
        return []
    reason = "Their original start types are restored, and those that ran are started."
    before, after = {"services": dict.fromkeys(saved, "stopped")}, {"services": dict(saved)}
    return [draft.on_host("start_services", name, "after", reason, before, after, turn=name)]


def install_chain(draft: Draft, name: str) -> list[Step]:
    """Add the installations and their restarts. An installation that has already begun is continued.

    A restart starts the Cluster service of a node. Therefore this service is stopped again before the next
    installation. If the product needs only one restart for all updates, it follows the last installation.
    """
    own = planner_of(draft.model.hosts[name].product)
    steps = own.before_install(draft, name)
    host = draft.model.hosts[name]
    restarted = ""
    asking: list[str] = []
    first = kind_of(draft.updates.by_id[host.chain[0]] if host.chain else {})
    due: StepDetails = {}
    if host.restart_pending and first.by_tasks:
        # What interrupted tasks have started may still be at work, and they are followed by a restart anyway.
        asking, due = ["always"], {"restart_due": True}
    elif host.restart_pending or first.only_restarts:
        before, after = {"restart_pending": True}, {"restart_pending": False}
        why = "The installer has requested it." if host.restart_pending else _WAITS
        steps.append(draft.on_host("restart_host", name, "update", why, before, after, turn=name))
        restarted, host = "certain", draft.model.hosts[name]
    for key in host.chain:
        entry = draft.updates.by_id[key]
        if restarted and host.cluster:
            sure: InTurn = {} if restarted == "certain" else {"unpredictable": True}
            why = "The restart has started it." if sure == {} else "A restart, if there is one, starts it."
            steps.append(draft.service("stop_cluster_service", name, why, update=key, **sure))
        steps.append(install_update(draft, name, key, **due))
        due = {}
        steps += own.after_install(draft, name, between=True)
        asking.append(str(entry["restart"]))
        rest = host.chain[host.chain.index(key) + 1 :]
        if own.one_restart and rest and not _must_take_effect(draft, key, rest[0]):
            # Windows Update also installs everything that is due, and restarts once.
            continue
        asked, asking = asking, []
        if set(asked) == {"never"}:
            continue
        if "always" in asked:
            before, after = {"restart_pending": True}, {"restart_pending": False}
            why = "This update needs" if len(asked) == 1 else "These updates need"
            why, restarted = f"{why} a restart.", "certain"
            steps.append(draft.on_host("restart_host", name, "update", why, before, after, turn=name, update=key))
        else:
            why, restarted = "Only if the installer requests it.", "perhaps"
            if kind_of(entry).by_tasks:
                why = "Unless its tasks need no restart, or have had theirs."
            by_seat = kind_of(entry).as_product and PROCEDURES[host.product].session_restart
            if by_seat and not host.cluster and by_hand(draft, key):
                why = "Only if Setup requests it, or did not run in the console session (KB 328839)."
            steps.append(
                draft.on_host("restart_host", name, "update", why, {}, {}, turn=name, update=key, unpredictable=True)
            )
    return steps


def _must_take_effect(draft: Draft, key: str, later: str) -> bool:
    """Return whether an update has to be in effect before the next one is installed.

    This is so if the next one requires it, or if one of the two needs a restart before and after itself.
    """
    if any(kind_of(draft.updates.by_id[each]).restarts_around for each in (key, later)):
        return True
    return any(str(need["update"]) == key for need in draft.updates.by_id[later]["requires"])


def install_update(draft: Draft, name: str, key: str, **extra: Any) -> Step:
    """Add the installation of an update. extra: further keys of the step."""
    host, entry = draft.model.hosts[name], draft.updates.by_id[key]
    reason = {
        "running": "The installer is already running; the run waits for it to finish.",
        "armed": "An earlier run has prepared the installation.",
        "finished": "An earlier run started the installation, but the server does not have the update.",
    }.get(host.phases.get(key, ""), "")
    if host.phases.get(key) == "finished" and levels.has(entry, host.level):
        reason = "The server has the update; the hook after_installation has not finished."
    if not reason and entry.get("prerequisite"):
        reason = "It is a prerequisite of another update in this run."
    if key in host.articles:
        begun = host.phases.get(key) == "finished"
        reason = (
            "An earlier run has begun its tasks; they run again." if begun else "Its tasks run in maintenance mode."
        )
        extra |= {"tasks": True, "articles": list(host.articles[key]), "changed": True}
    after = draft.updates.level_after(key, host.level).words
    return draft.on_host(
        "install_update",
        name,
        "update",
        reason or f"The server has {host.level.description}.",
        dict(host.level.words),
        dict(after),
        key,
        turn=name,
        by_hand=by_hand(draft, key),
        **extra,
    )


def by_hand(draft: Draft, key: str) -> bool:
    """Return whether an operator runs the setup of an update."""
    method, entry = draft.options.setup_method, draft.updates.by_id[key]
    return kind_of(entry).has_package and (method == "operator" or (method == "auto" and not entry["command"]))


def verify_host(draft: Draft, name: str, minutes: int | None = None) -> Step:
    """Add the check that the host has the level that the updates promise.

    minutes: how long the store may upgrade its databases before that, or None if it does not.
    """
    reached = draft.model.hosts[name].level
    level = dict((draft.updates.with_named_hotfixes(reached) if security.parts(reached.build) else reached).words)
    reason = "The server has to report the new build."
    if minutes is None:
        return draft.on_host("verify_host", name, "update", reason, level, level, turn=name)
    reason = f"{reason} Before that, the run waits until the store has upgraded its databases."
    wait = seconds("verify_host") + 60 * minutes
    return draft.on_host("verify_host", name, "update", reason, level, level, turn=name, seconds=wait)


def _connector(draft: Draft, host: Host) -> bool:
    return host.connector is not None and draft.options.connector == "upgrade"


def further_packages(draft: Draft, host: Host) -> list[str]:
    """Return packages that are needed for updates that the host already has.

    The setup of the Active Directory Connector is a part of the service pack's package.
    """
    pack = draft.updates.service_pack(host.product)
    return [str(pack["id"])] if _connector(draft, host) and pack and pack["id"] not in host.chain else []


def export_schema_maps(draft: Draft, name: str) -> list[Step]:
    """Save the connector's schema maps before its setup runs, unless an earlier run has begun the upgrade."""
    host = draft.model.hosts[name]
    if not _connector(draft, host) or host.connector == "begun":
        return []
    reason = "The setup of the Active Directory Connector may overwrite them. They can be restored from the file."
    return [draft.on_host("export_schema_maps", name, "prepare", reason, {"exported": False}, {"exported": True})]


def upgrade_connector(draft: Draft, name: str) -> list[Step]:
    """Upgrade the Active Directory Connector, which no service pack of Exchange does (KB 328839: G6 to G8)."""
    if not _connector(draft, draft.model.hosts[name]):
        return []
    reason = "It has its own setup. The service pack does not upgrade it, even on the same server."
    steps = [draft.on_host("upgrade_connector", name, "update", reason, {"due": True}, {"due": False}, turn=name)]
    reason = "The run shows what its setup has changed in the schema maps, and how to undo that."
    before, after = {"compared": False}, {"compared": True}
    return [*steps, draft.on_host("compare_schema_maps", name, "update", reason, before, after, turn=name)]


def after(draft: Draft, name: str) -> list[Step]:
    """Add the end of a turn: start stopped services, save a due backup, return the server to its load-balanced
    set."""
    steps = start_services(draft, name)
    host = draft.model.hosts[name]
    if host.backup_due:
        lost = "can no longer be restored" if PROCEDURES[host.product].backups_lost else "may no longer be usable"
        reason = f"Backups from before the service pack {lost}."
        due = {"backup_due": host.backup_due}
        steps.append(draft.on_host("note_backup_due", name, "after", reason, {"backup_due": None}, due, turn=name))
    if host.rotation not in (None, "in", "unknown"):
        reason = f"{name} is updated, and can take connections from {host.balanced} again."
        before, joined = {"rotation": host.rotation}, {"rotation": "in"}
        steps.append(draft.on_host("join_rotation", name, "join", reason, before, joined, host.balanced, turn=name))
    return steps
