# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turn of a single host: its steps, and the format of a turn."""

from dataclasses import replace
from typing import Any, Unpack

from ..formats.states import OUT_OF_POOL
from ..updates import levels, unattended, versions
from ..updates.kinds import kind_of
from ..updates.procedures import PROCEDURES
from .data_format import Step, StepDetails, Turn
from .draft import Draft
from .model import Cluster, Host
from .planners import planner_of
from .steps import seconds

_RESTART_PENDING_REASON = "A restart is pending."


def needs_turn(host: Host, cluster: Cluster | None = None) -> bool:
    """Return whether the host needs an update or a restart, or is a node that is out of its cluster."""
    return bool(host.missing_updates or host.restart_pending or (cluster and host.node not in cluster.up))


def has_leftover_work(draft: Draft, host: Host) -> bool:
    """Return whether an earlier run has left work on the host besides the update itself."""
    return (
        host.saved_services is not None
        or _upgrades_connector(draft, host)
        or host.backup_due is not None
        or host.rotation in OUT_OF_POOL
        or host.has_unfinished_state
        or planner_of(host.product).has_leftover_work(draft, host)
    )


def server_turn(draft: Draft, name: str) -> Turn | None:
    """Return the turn of a server, or None if there is nothing to do. Older clusters have turns of their own."""
    host = draft.model.hosts[name]
    if not needs_turn(host):
        return leftover_turn(draft, name) if has_leftover_work(draft, host) else None

    install = any(not kind_of(draft.updates.by_id[key]).only_restarts for key in host.missing_updates)
    database_minutes = draft.updates.database_minutes(host.missing_updates)
    planner = planner_of(host.product)
    steps = leave_rotation(draft, name) + planner.begin_turn(draft, name) + stop_services(draft, name)
    steps += [
        *install_missing_updates(draft, name),
        *planner.after_install(draft, name),
        verify_host(draft, name, database_minutes),
    ]
    steps += [*planner.end_turn(draft, name), *upgrade_connector(draft, name)]

    if install and host.reinstalls:
        reason = "The server gets its update again."
    elif install:
        reason = "The server needs the update."
    elif host.missing_updates:
        reason = _RESTART_PENDING_REASON
    else:
        reason = "The installer has requested a restart."
    return {**make_turn(draft, name, install, steps, reason), "after": closing_steps(draft, name)}


def leftover_turn(draft: Draft, name: str) -> Turn:
    """Return the turn of an updated host on which an interrupted run has left something to do."""
    host = draft.model.hosts[name]
    reason = "The server is updated; not everything that an earlier run has changed is restored."
    if not has_leftover_work(draft, replace(host, connector=None)):
        reason = "The server is updated; its Active Directory Connector is not."
    steps = planner_of(host.product).leftover_steps(draft, name) + upgrade_connector(draft, name)
    return {**make_turn(draft, name, install=False, steps=steps, reason=reason), "after": closing_steps(draft, name)}


def make_turn(draft: Draft, name: str, install: bool, steps: list[Step], reason: str) -> Turn:
    """Return a turn with these steps. It gets its wave later. ``install``: whether anything is installed."""
    host = draft.model.hosts[name]
    role = PROCEDURES[host.product].role(
        clustered=host.cluster is not None, front_end=host.front_end, member=host.dag is not None, edge=host.edge
    )

    turn: Turn = {
        "host": name,
        "cluster": host.cluster_or_dag,
        "node": host.node,
        "role": role,
        "set": host.pool,
        "wave": 0,
        "canary": False,
        "install": install,
        "reason": reason,
        "steps": steps,
        "virtual_servers": [],
        "after": [],
        "left": [],
    }
    if host.without_store:
        turn["without_store"] = True
    if host.at_once:
        turn["at_once"] = list(host.at_once)
    return turn


def leave_rotation(draft: Draft, name: str) -> list[Step]:
    """Take a server out of its load-balanced pool, if the run controls that pool and the server is not out already."""
    host = draft.model.hosts[name]
    if host.is_outside_any_pool:
        return []
    about_other_members = "the members of a pool are updated together"
    if not PROCEDURES[host.product].updates_pool_at_once:
        about_other_members = f"the other members of {host.pool} stay in service, and are updated later"
    reason = f"No users are sent to it while it is updated; {about_other_members}."
    before = {"rotation": host.rotation}
    after = {"rotation": "out"}
    return [draft.add_host_step("leave_rotation", name, "leave", reason, before, after, host.pool, turn=name)]


def stop_services(draft: Draft, name: str) -> list[Step]:
    """Stop services that would prevent an installation, unless the installer is already running."""
    host = draft.model.hosts[name]
    # Task files may need the agent of a patch tool, which is among these services.
    installers = [key for key in host.missing_updates if kind_of(draft.updates.by_id[key]).has_package]
    if not host.interfering_services or all(host.installation_phases.get(key) == "running" for key in installers):
        return []
    reason = "They lock files or restart services that the installer has to replace."
    before = {"services": dict.fromkeys(host.interfering_services, "running")}
    after = {"services": dict.fromkeys(host.interfering_services, "stopped")}
    details: StepDetails = {"turn": name}
    takes_mail = PROCEDURES[host.product].legacy and not host.cluster and host.rotation is None
    if host.mail_scanners and takes_mail and is_installed_manually(draft, installers[0], host):
        after["services"] |= dict.fromkeys(host.mail_scanners, "running")
        are_saved = set(host.mail_scanners) <= set(host.saved_services or ())
        details |= {"until_setup": list(host.mail_scanners), "changed": before != after or not are_saved}
    return [draft.add_host_step("stop_services", name, "free", reason, before, after, **details)]


def start_services(draft: Draft, name: str) -> list[Step]:
    """Start the services that a run has stopped, unless an earlier step does that."""
    saved = draft.model.hosts[name].saved_services
    if saved is None:
        return []
    reason = "Their original start types are restored, and those that ran are started."
    before = {"services": dict.fromkeys(saved, "stopped")}
    after = {"services": dict(saved)}
    return [draft.add_host_step("start_services", name, "after", reason, before, after, turn=name)]


def install_missing_updates(draft: Draft, name: str) -> list[Step]:
    """Add the installations and their restarts. An installation that has already begun is continued.

    A restart starts the Cluster service of a node. Therefore this service is stopped again before the next
    installation. If the product needs only one restart for all updates, it follows the last installation.
    """
    planner = planner_of(draft.model.hosts[name].product)
    steps = planner.before_install(draft, name)

    host = draft.model.hosts[name]
    last_restart: Step | None = None
    # The value ``restart`` of each update that was installed since the last restart.
    restart_needs: list[str] = []
    first_install_details: StepDetails = {}
    first_kind = kind_of(draft.updates.by_id[host.missing_updates[0]] if host.missing_updates else {})
    if host.restart_pending and first_kind.installs_by_tasks:
        # What interrupted tasks have started may still be at work, and they are followed by a restart anyway.
        restart_needs.append("always")
        first_install_details = {"restart_due": True}
    elif host.restart_pending or first_kind.only_restarts:
        reason = "The installer has requested it." if host.restart_pending else _RESTART_PENDING_REASON
        last_restart = _certain_restart(draft, name, reason)
        steps.append(last_restart)
        host = draft.model.hosts[name]

    for index, key in enumerate(host.missing_updates):
        if last_restart and host.cluster:
            steps.append(_stop_cluster_service_again(draft, name, key, last_restart))
        details = first_install_details if index == 0 else {}
        steps.append(install_update(draft, name, key, **details))
        steps += planner.after_install(draft, name, between=True)

        restart_needs.append(str(draft.updates.by_id[key]["restart"]))
        later_updates = host.missing_updates[index + 1 :]
        if planner.one_restart and later_updates and not _must_take_effect(draft, key, later_updates[0]):
            # Windows Update also installs everything that is due, and restarts once.
            continue
        if set(restart_needs) != {"never"}:
            last_restart = _restart_after_update(draft, host, key, restart_needs)
            steps.append(last_restart)
        restart_needs = []
    return steps


def _certain_restart(draft: Draft, name: str, reason: str, **extra: Unpack[StepDetails]) -> Step:
    before = {"restart_pending": True}
    after = {"restart_pending": False}
    details: StepDetails = {"turn": name, **extra}
    return draft.add_host_step("restart_host", name, "update", reason, before, after, **details)


def _restart_after_update(draft: Draft, host: Host, key: str, restart_needs: list[str]) -> Step:
    """Add the restart after an update. ``restart_needs``: the value ``restart`` of each update that shares it."""
    if "always" in restart_needs:
        reason = "This update needs a restart." if len(restart_needs) == 1 else "These updates need a restart."
        return _certain_restart(draft, host.name, reason, update=key)
    kind = kind_of(draft.updates.by_id[key])
    depends_on_session = kind.has_product_setup and PROCEDURES[host.product].restarts_after_session
    if depends_on_session and not host.cluster and is_installed_manually(draft, key, host):
        reason = "Only if Setup requests it, or did not run in the console session (KB 328839)."
    elif kind.installs_by_tasks:
        reason = "Unless its tasks need no restart, or have had theirs."
    else:
        reason = "Only if the installer requests it."
    details: StepDetails = {"turn": host.name, "update": key, "unpredictable": True}
    return draft.add_host_step("restart_host", host.name, "update", reason, {}, {}, **details)


def _stop_cluster_service_again(draft: Draft, name: str, key: str, restart: Step) -> Step:
    """Add the stop of the Cluster service that a restart has started, before the update ``key`` is installed."""
    if restart.get("unpredictable"):
        reason = "A restart, if there is one, starts it."
        return draft.add_cluster_service_step("stop_cluster_service", name, reason, update=key, unpredictable=True)
    return draft.add_cluster_service_step("stop_cluster_service", name, "The restart has started it.", update=key)


def _must_take_effect(draft: Draft, key: str, next_key: str) -> bool:
    """Return whether an update has to be in effect before the next one is installed.

    This is so if the next one requires it, or if one of the two needs a restart before and after itself.
    """
    if any(kind_of(draft.updates.by_id[update_key]).restarts_before_and_after for update_key in (key, next_key)):
        return True
    return any(str(requirement["update"]) == key for requirement in draft.updates.by_id[next_key]["requires"])


def install_update(draft: Draft, name: str, key: str, **extra: Any) -> Step:
    """Add the installation of an update. extra: further keys of the step."""
    host = draft.model.hosts[name]
    entry = draft.updates.by_id[key]

    reason = {
        "running": "The installer is already running; the run waits for it to finish.",
        "armed": "An earlier run has prepared the installation.",
        "finished": "An earlier run started the installation, but the server does not have the update.",
    }.get(host.installation_phases.get(key, ""), "")
    if host.installation_phases.get(key) == "finished" and levels.has_update(entry, host.level):
        reason = "The server has the update; the hook after_installation has not finished."
    if levels.repeats_setup(entry, host.level):
        extra |= {"changed": True}
        if host.installation_phases.get(key) != "running":
            reason = "The registry shows the service pack, but its Setup has failed."
    if host.reinstalls:
        reason = "The server has the update, and gets it again on request."
        extra |= {"again": True, "changed": True}
    if not reason and entry.get("prerequisite"):
        reason = "It is a prerequisite of another update in this run."
    if key in host.articles:
        if host.installation_phases.get(key) == "finished":
            reason = "An earlier run has begun its tasks; they run again."
        else:
            reason = "Its tasks run in maintenance mode."
        extra |= {"tasks": True, "articles": list(host.articles[key]), "changed": True}

    level_after = draft.updates.level_after(key, host.level).as_step_state
    return draft.add_host_step(
        "install_update",
        name,
        "update",
        reason or f"The server has {host.level.description}.",
        dict(host.level.as_step_state),
        dict(level_after),
        key,
        turn=name,
        by_hand=is_installed_manually(draft, key, host),
        **extra,
    )


def is_installed_manually(draft: Draft, key: str, host: Host | None = None) -> bool:
    """Return whether an operator runs the setup of an update on a host, or else on every host."""
    method = draft.options.setup_method
    entry = draft.updates.by_id[key]
    if not kind_of(entry).has_package:
        return False
    has_command = unattended.has_command(entry, clustered=bool(host and host.cluster))
    return method == "operator" or (method == "auto" and not has_command)


def prepares_setup(draft: Draft, key: str, host: Host) -> bool:
    """Return whether the step that copies a package also prepares its unattended setup."""
    if key not in host.missing_updates or is_installed_manually(draft, key, host):
        return False
    return unattended.needs_preparation(draft.updates.by_id[key], clustered=bool(host.cluster))


def verify_host(draft: Draft, name: str, database_minutes: int | None = None) -> Step:
    """Add the check that the host has the level that the updates promise.

    ``database_minutes``: how long the store may upgrade its databases before that, or None if it does not.
    """
    level = draft.model.hosts[name].level
    if versions.build_numbers(level.build):
        level = draft.updates.with_named_hotfixes(level)
    state = dict(level.as_step_state)
    reason = "The server has to report the new build."
    details: StepDetails = {"turn": name}
    if database_minutes is not None:
        reason += " Before that, the run waits until the store has upgraded its databases."
        details["seconds"] = seconds("verify_host") + 60 * database_minutes
    return draft.add_host_step("verify_host", name, "update", reason, state, state, **details)


def _upgrades_connector(draft: Draft, host: Host) -> bool:
    return host.connector is not None and draft.options.connector == "upgrade"


def further_packages(draft: Draft, host: Host) -> list[str]:
    """Return packages that are needed for updates that the host already has.

    The setup of the Active Directory Connector is a part of the service pack's package.
    """
    service_pack = draft.updates.service_pack(host.product)
    if _upgrades_connector(draft, host) and service_pack and service_pack["id"] not in host.missing_updates:
        return [str(service_pack["id"])]
    return []


def export_schema_maps(draft: Draft, name: str) -> list[Step]:
    """Save the connector's schema maps before its setup runs, unless an earlier run has begun the upgrade."""
    host = draft.model.hosts[name]
    if not _upgrades_connector(draft, host) or host.connector == "begun":
        return []
    reason = "The setup of the Active Directory Connector may overwrite them. They can be restored from the file."
    return [draft.add_host_step("export_schema_maps", name, "prepare", reason, {"exported": False}, {"exported": True})]


def upgrade_connector(draft: Draft, name: str) -> list[Step]:
    """Upgrade the Active Directory Connector, which no service pack of Exchange does (KB 328839: G6 to G8)."""
    if not _upgrades_connector(draft, draft.model.hosts[name]):
        return []
    reason = "It has its own setup. The service pack does not upgrade it, even on the same server."
    steps = [draft.add_host_step("upgrade_connector", name, "update", reason, {"due": True}, {"due": False}, turn=name)]
    reason = "The run shows what its setup has changed in the schema maps, and how to undo that."
    before = {"compared": False}
    after = {"compared": True}
    return [*steps, draft.add_host_step("compare_schema_maps", name, "update", reason, before, after, turn=name)]


def closing_steps(draft: Draft, name: str) -> list[Step]:
    """Add the end of a turn: start stopped services, save that a backup is due, and return the server to its pool."""
    steps = start_services(draft, name)
    host = draft.model.hosts[name]
    if host.backup_due:
        consequence = (
            "can no longer be restored to this server"
            if PROCEDURES[host.product].invalidates_backups
            else "may no longer be usable"
        )
        reason = f"Backups from before the service pack {consequence}."
        due = {"backup_due": host.backup_due}
        steps.append(
            draft.add_host_step("note_backup_due", name, "after", reason, {"backup_due": None}, due, turn=name)
        )
    if host.rotation not in (None, "in", "unknown"):
        reason = f"{name} is updated, and can take connections from {host.pool} again."
        before = {"rotation": host.rotation}
        joined = {"rotation": "in"}
        steps.append(draft.add_host_step("join_rotation", name, "join", reason, before, joined, host.pool, turn=name))
    return steps
