# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The summary of a plan: its updates and options, the outages of the users, and the final state."""

from collections.abc import Collection, Sequence

from ..formats.results import FollowUp
from ..formats.update import PlannedUpdate
from ..updates.levels import WINDOWS
from ..updates.updates import Updates, title_for_builds
from ..wording.follow_up_tasks import task_for
from . import host_turns
from .approval import started_units
from .dags import database_summary
from .data_format import ActiveCopies, ExpectedOutage, FinalGroup, Order, Summary
from .draft import Draft
from .model import Cluster, Group, Host, Model
from .options import shown_options
from .planners import planner_of


def summarise_plan(
    updates: Updates, initial: Model, draft: Draft, plan: Order, units_with_work: Sequence[str]
) -> Summary:
    """Return the keys of a plan that summarise it. The draft has to be complete."""
    final = draft.model
    steps = plan["steps"]
    installed = {step["object"] for step in steps if step["step"] == "install_update"}
    specified_keys = updates.keys
    listed_keys = [key for key in updates.by_id if key in installed or key in specified_keys]
    manual_somewhere = {step["object"] for step in steps if step["step"] == "install_update" and step.get("by_hand")}
    manual_updates = [
        key for key in listed_keys if key in manual_somewhere or host_turns.is_installed_manually(draft, key)
    ]
    upgrades_virtual_server = any(step["step"] == "upgrade_virtual_server" for step in steps)
    targets = {name: draft.target(name) for name in final.clusters}
    changes = any(step["changed"] or step.get("unpredictable") for step in steps)
    active_copies: ActiveCopies = {"dags": database_summary.active_copies(final)} if final.dags else {}

    return {
        "changes": changes,
        "update": specified_keys[0] if len(specified_keys) == 1 else specified_keys,
        "updates": specified_keys,
        "prerequisites": [key for key in listed_keys if key not in specified_keys],
        "entries": [_planned_update(updates, key) for key in listed_keys],
        "kind": updates.kind,
        "title": _title(updates, installed, initial),
        "options": shown_options(updates.by_id, initial.dags, draft.options),
        "by_hand": {
            "setup": bool(manual_updates),
            "upgrade": draft.options.upgrade_method == "operator" and upgrades_virtual_server,
            "updates": manual_updates,
        },
        "virtual_servers": {name: target.update if target else None for name, target in targets.items()},
        "resumes": changes and bool(started_units(initial)),
        "notices": draft.notices,
        "due": _follow_up_tasks(initial, draft, units_with_work),
        "outages": _total_outages(draft),
        "databases": database_summary.summarise_databases(initial, steps),
        "predicted": {
            "hosts": {name: host.level.as_step_state for name, host in final.hosts.items()},
            "groups": {
                f"{cluster.name}/{group.name}": _predicted_group(group)
                for cluster in final.clusters.values()
                for unused, group in sorted(cluster.groups.items())
            },
            **active_copies,
        },
        "final": {
            "hosts": {
                name: {"product": _final_product(updates, initial.hosts[name]), **host.level.as_step_state}
                for name, host in final.hosts.items()
            },
            "clusters": {cluster.name: _final_groups(cluster) for cluster in final.clusters.values()},
            **active_copies,
        },
    }


def _planned_update(updates: Updates, key: str) -> PlannedUpdate:
    entry = updates.by_id[key]
    return {
        "id": key,
        "kind": entry["kind"],
        "product": str(entry["product"]),
        "title": str(entry["title"] or key),
        "kb": str(entry["kb"] or ""),
        "release": str(entry["release"] or ""),
        "prerequisite": key not in updates.keys,
    }


def _title(updates: Updates, installed: Collection[str], initial: Model) -> str:
    """Return the title of the given updates that the plan installs, or of all if it installs none."""
    # A server without missing updates may be newer than the level that the others get.
    outdated_hosts = [host for host in initial.hosts.values() if host.missing_updates]
    builds = [host.level.build for host in outdated_hosts or initial.hosts.values()]
    installed_updates = [update for update in updates.specified if update["id"] in installed]
    return title_for_builds(installed_updates or updates.specified, builds)


def _follow_up_tasks(initial: Model, draft: Draft, units_with_work: Sequence[str]) -> list[FollowUp]:
    """Return what an operator has to do after the run."""
    connector_task = "the upgrade of the Active Directory Connector (the option connector is leave)."
    tasks = [task_for(host.name, connector_task, "connector") for host in draft.model.hosts.values() if host.connector]
    for host in initial.hosts.values():
        tasks += planner_of(host.product).follow_up_tasks(draft, host, units_with_work)
    return tasks


def _total_outages(draft: Draft) -> dict[str, ExpectedOutage]:
    """Return the outages of each virtual server: in all, during the update, and during the failback."""
    outages: dict[str, ExpectedOutage] = {}
    for virtual_server, outages_by_part in sorted(draft.outages.items()):
        during_update = outages_by_part["roll"]
        during_failback = outages_by_part["finish"]
        outages[virtual_server] = {
            "times": during_update["times"] + during_failback["times"],
            "seconds": during_update["seconds"] + during_failback["seconds"],
            "roll": during_update,
            "finish": during_failback,
        }
    return outages


def _final_groups(cluster: Cluster) -> dict[str, FinalGroup]:
    return {
        group.name: {"owner": group.owner, "state": group.reported_state}
        for unused, group in sorted(cluster.groups.items())
    }


def _predicted_group(group: Group) -> FinalGroup:
    state: FinalGroup = {"owner": group.owner, "state": group.reported_state}
    return {**state, "version": group.version} if group.virtual_server else state


def _final_product(updates: Updates, host: Host) -> str:
    """Return the product of a server after its updates. A cumulative update can turn it into a newer one."""
    products = [str(updates.by_id[key]["product"]) for key in host.missing_updates]
    return next((product for product in reversed(products) if product != WINDOWS), host.product)
