# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Additional steps for a server with Exchange 5.5 (KB 328839: C1 to C3).

All Exchange services should be stopped for a service pack [V, Q235978], and the Performance Optimizer has to run
afterwards [V, Q271824]. That overwrites manual settings, so they are saved first. Add-ons have their own setup. A
hotfix stops and starts the necessary services itself [V, MS06-003]. None of this is done on a cluster node, because its
services are resources, and the cluster's registry checkpoints overwrite the changes of the optimizer [V, Q278464].
"""

from collections.abc import Sequence

from ....formats.results import FollowUp
from ....rolling.data_format import Step, StepDetails
from ....rolling.draft import Draft
from ....rolling.host_turns import is_installed_manually
from ....rolling.model import Host
from ....updates.kinds import kind_of
from ....updates.procedures import ADDONS
from ....wording.follow_up_tasks import task_for
from .state import ADDONS_WITH_SETUP, BEGUN, PRODUCT, State55, state55_of


def service_packs_in(draft: Draft, chain: Sequence[str]) -> list[str]:
    """Return the service packs among the ids of updates in ``chain``."""
    return [update_id for update_id in chain if kind_of(draft.updates.by_id[update_id]).needs_services_stopped]


def has_leftover_work(draft: Draft, host: Host) -> bool:
    """Return whether add-ons of Exchange 5.5 remain on an updated server."""
    state = _state_outside_cluster(host)
    return state is not None and bool(_addons_to_upgrade(draft, state))


def further_packages(draft: Draft, host: Host) -> list[str]:
    """Return packages that are not installed but still needed: add-ons are upgraded from the service pack."""
    state = _state_outside_cluster(host)
    service_pack = draft.updates.service_pack(PRODUCT)
    if (
        state is None
        or service_pack is None
        or not _addons_to_upgrade(draft, state)
        or service_pack["id"] in host.missing_updates
    ):
        return []
    return [str(service_pack["id"])]


def save_tuning(draft: Draft, host_name: str) -> list[Step]:
    """Save the values that the Performance Optimizer overwrites, unless it has already started."""
    host = draft.model.hosts[host_name]
    state = _state_outside_cluster(host)
    missing_service_packs = service_packs_in(draft, host.missing_updates)
    if (
        state is None
        or state.tuning_saved
        or state.optimizer == BEGUN
        or not (missing_service_packs or state.optimizer)
    ):
        return []
    reason = "The Performance Optimizer overwrites manually tuned values. They can be restored from the file."
    update = missing_service_packs[-1] if missing_service_packs else None
    before = {"saved": False}
    after = {"saved": True}
    return [draft.add_host_step("save_tuning", host_name, "prepare", reason, before, after, update=update)]


def resume_optimizer(draft: Draft, host_name: str) -> list[Step]:
    """Wait for the end of an optimizer that an earlier run has started, or start it again."""
    state = _state_outside_cluster(draft.model.hosts[host_name])
    if state is None or state.optimizer != BEGUN:
        return []
    return [_optimizer_step(draft, host_name, "An earlier run started it, and it may not have finished.")]


def stop_exchange(draft: Draft, host_name: str) -> list[Step]:
    """Stop Exchange before a service pack, unless the installer is already running. An operator does it themselves."""
    host = draft.model.hosts[host_name]
    state = _state_outside_cluster(host)
    missing_service_packs = [
        update_id
        for update_id in service_packs_in(draft, host.missing_updates)
        if host.installation_phases.get(update_id) != "running"
    ]
    if state is None or not state.running or not missing_service_packs:
        return []
    reason = "The setup replaces files that the services hold; the directory service may take 15 minutes to stop."
    before = {"services": dict.fromkeys(state.running, "running")}
    after = {"services": dict.fromkeys(state.running, "stopped")}
    details: StepDetails = {"turn": host_name}
    if all(is_installed_manually(draft, update_id) for update_id in missing_service_packs):
        reason = "Mail runs until the operator is there. The directory service may take 15 minutes to stop."
        after = before
        details |= {"by_hand": True, "changed": not state.saved_services}
    return [draft.add_host_step("stop_exchange", host_name, "update", reason, before, after, **details)]


def start_exchange(draft: Draft, host_name: str, *, between: bool = False) -> list[Step]:
    """Start the stopped services again when no service pack is left to install.

    ``between``: another update of the chain may follow. Before another service pack the services stay stopped.
    """
    host = draft.model.hosts[host_name]
    state = _state_outside_cluster(host)
    if state is None or state.saved_services is None or (between and service_packs_in(draft, host.missing_updates)):
        return []
    reason = "Their original start types are restored, and those that ran are started."
    before = {"services": dict.fromkeys(state.saved_services, "stopped")}
    after = {"services": dict(state.saved_services)}
    return [draft.add_host_step("start_exchange", host_name, "update", reason, before, after, turn=host_name)]


def optimize_and_upgrade_addons(draft: Draft, host_name: str) -> list[Step]:
    """Run the Performance Optimizer if it is due, and upgrade the add-ons."""
    steps: list[Step] = []
    state = _state_outside_cluster(draft.model.hosts[host_name])
    if state is not None and state.optimizer:
        reason = "It is due after a service pack. Without mailops_exchange_optimizer, it becomes a follow-up task."
        steps.append(_optimizer_step(draft, host_name, reason))
    return steps + _update_addons(draft, host_name)


def leftover_steps(draft: Draft, host_name: str) -> list[Step]:
    """Return the steps that an interrupted run has left on an updated server."""
    steps = resume_optimizer(draft, host_name)
    return steps + start_exchange(draft, host_name) + optimize_and_upgrade_addons(draft, host_name)


def follow_up_tasks(draft: Draft, host: Host, clusters_with_work: Sequence[str]) -> list[FollowUp]:
    """Return the follow-up tasks. ``host``: its initial state."""
    tasks: list[FollowUp] = []
    state = state55_of(host)
    service_pack = draft.updates.service_pack(PRODUCT)
    if service_pack is None:
        return tasks

    title = str(service_pack["title"] or service_pack["id"])
    installs_service_pack = (
        service_pack["id"] in host.missing_updates
        or host.installation_phases.get(str(service_pack["id"])) == "finished"
    )
    if host.cluster and host.cluster in clusters_with_work and installs_service_pack:
        tasks.append(manual_optimizer_task(host.name, title))

    for addon in state.addons:
        version = (state.versions or {}).get(addon)
        task = f"the upgrade of {ADDONS.get(addon, addon)}{f' ({version})' if version else ''} to {title}"
        if host.cluster:
            tasks.append(
                task_for(
                    host.name,
                    f"{task}. It is not done on a cluster node: its service is a resource of the cluster, whose "
                    "registry checkpoints overwrite what a setup changes (Q278464).",
                )
            )
        elif draft.options.addons == "leave":
            tasks.append(task_for(host.name, f"{task} (the option addons is leave)."))
    return tasks


def manual_optimizer_task(host: str, title: str) -> FollowUp:
    """Return the operator's task on a cluster node after a service pack."""
    return task_for(
        host,
        f"the Performance Optimizer after {title}. It is not run on a cluster node: the cluster's registry "
        "checkpoints overwrite its changes. Microsoft's procedure (Q278464: Cluster service started with -fixquorum) "
        "is manual, with the group offline.",
    )


def _state_outside_cluster(host: Host) -> State55 | None:
    """Return the state of a server outside a cluster, or None for a cluster node."""
    return None if host.cluster else state55_of(host)


def _addons_to_upgrade(draft: Draft, state: State55) -> tuple[str, ...]:
    return state.addons if draft.options.addons == "upgrade" else ()


def _optimizer_step(draft: Draft, host_name: str, reason: str) -> Step:
    service_pack = draft.updates.service_pack(PRODUCT)
    before = {"optimized": False}
    after = {"optimized": True}
    update = str(service_pack["id"]) if service_pack else None
    return draft.add_host_step("optimize", host_name, "update", reason, before, after, turn=host_name, update=update)


def _update_addons(draft: Draft, host_name: str) -> list[Step]:
    steps: list[Step] = []
    state = _state_outside_cluster(draft.model.hosts[host_name])
    service_pack = draft.updates.service_pack(PRODUCT)
    if state is None or service_pack is None:
        return steps

    for addon in _addons_to_upgrade(draft, state):
        title = ADDONS.get(addon, addon)
        reason = f"The service pack does not upgrade {title}, which has a setup of its own."
        if addon not in ADDONS_WITH_SETUP:
            reason = f"The service pack does not upgrade {title}, whose files are copied."
        reason += " Without mailops_exchange_addon_source or your own extract, it becomes a follow-up task."
        steps.append(
            draft.add_host_step(
                "update_addon",
                host_name,
                "update",
                reason,
                {"due": True},
                {"due": False},
                addon,
                turn=host_name,
                update=str(service_pack["id"]),
                by_hand=addon in ADDONS_WITH_SETUP and addon not in draft.options.addon_commands,
            )
        )
    return steps
