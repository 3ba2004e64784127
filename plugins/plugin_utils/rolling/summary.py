# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The summary of a plan: its updates and options, the outages of the users, and the final state."""

from __future__ import annotations

from collections.abc import Sequence

from ..formats.update import PlannedUpdate
from ..updates.levels import WINDOWS
from ..updates.updates import Updates, title_of
from . import host_turns
from .approval import started_units
from .dags import database_summary
from .data_format import ActiveCopies, ExpectedOutage, FinalGroup, Order, Summary
from .draft import Draft
from .model import Group, Host, Model
from .options import shown_options
from .planners import planner_of


def summary(updates: Updates, initial: Model, draft: Draft, plan: Order, working: Sequence[str]) -> Summary:
    """Return the keys of a plan that summarise it. working: units that have work."""
    end, options = draft.model, draft.options
    outages: dict[str, ExpectedOutage] = {}
    for where, parts in sorted(draft.outages.items()):
        roll, finish = parts["roll"], parts["finish"]
        outages[where] = {
            "times": roll["times"] + finish["times"],
            "seconds": roll["seconds"] + finish["seconds"],
            "roll": roll,
            "finish": finish,
        }
    installed = {step["object"] for step in plan["steps"] if step["step"] == "install_update"}
    keys = [key for key in updates.by_id if key in installed or key in updates.keys]
    by_hand = [key for key in keys if host_turns.by_hand(draft, key)]
    entries: list[PlannedUpdate] = [
        {
            "id": key,
            "kind": updates.by_id[key]["kind"],
            "product": str(updates.by_id[key]["product"]),
            "title": str(updates.by_id[key]["title"] or key),
            "kb": str(updates.by_id[key]["kb"] or ""),
            "prerequisite": key not in updates.keys,
        }
        for key in keys
    ]
    keys = updates.keys
    # A server without pending updates may be newer than the level that the others get.
    needy = [host for host in initial.hosts.values() if host.chain]
    builds = [host.level.build for host in needy or initial.hosts.values()]
    targets = {name: draft.target(name) for name in end.clusters}
    copies: ActiveCopies = {"dags": database_summary.active_copies(end)} if end.dags else {}
    changes = any(step["changed"] or step.get("unpredictable") for step in plan["steps"])
    return {
        "changes": changes,
        "update": keys[0] if len(keys) == 1 else keys,
        "updates": keys,
        "prerequisites": [key for key in updates.by_id if key in installed and key not in keys],
        "entries": entries,
        "kind": updates.kind,
        "title": title_of([each for each in updates.given if each["id"] in installed] or updates.given, builds),
        "options": shown_options(updates.by_id, initial.dags, options),
        "by_hand": {
            "setup": bool(by_hand),
            "upgrade": options.upgrade_method == "operator"
            and any(step["step"] == "upgrade_virtual_server" for step in plan["steps"]),
            "updates": by_hand,
        },
        "virtual_servers": {name: target.update if target else None for name, target in targets.items()},
        "resumes": changes and bool(started_units(initial)),
        "notices": draft.notices,
        "due": [
            f"{host.name}: the upgrade of the Active Directory Connector (the option connector is leave)."
            for host in end.hosts.values()
            if host.connector
        ]
        + [text for host in initial.hosts.values() for text in planner_of(host.product).due(draft, host, working)],
        "outages": outages,
        "databases": database_summary.summarise_databases(initial, plan["steps"]),
        "predicted": {
            "hosts": {name: host.level.words for name, host in end.hosts.items()},
            "groups": {
                f"{cluster.name}/{group.name}": _predicted_group(group)
                for cluster in end.clusters.values()
                for unused, group in sorted(cluster.groups.items())
            },
            **copies,
        },
        "final": {
            "hosts": {
                name: {"product": _becomes(updates, initial.hosts[name]), **host.level.words}
                for name, host in end.hosts.items()
            },
            "clusters": {
                cluster.name: {
                    group.name: {"owner": group.owner, "state": group.word}
                    for unused, group in sorted(cluster.groups.items())
                }
                for cluster in end.clusters.values()
            },
            **copies,
        },
    }


def _predicted_group(group: Group) -> FinalGroup:
    state: FinalGroup = {"owner": group.owner, "state": group.word}
    return {**state, "version": group.version} if group.virtual_server else state


def _becomes(updates: Updates, host: Host) -> str:
    """Return the product of a server after its chain. A cumulative update can turn it into a newer one."""
    products = [str(updates.by_id[key]["product"]) for key in host.chain]
    return next((product for product in reversed(products) if product != WINDOWS), host.product)
