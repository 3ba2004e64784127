# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages of the run, by name and size, for the share of the lab."""

import re
from collections.abc import Mapping
from typing import Any

from ..formats.host import HostFacts, SourceFile
from ..formats.update import Update, unknown_update
from ..gates.model import preflight_facts
from ..updates.kinds import kind_of
from ..updates.task_updates import WINDOWS_UPDATES, articles_of, is_needed, task_update_facts
from ..updates.unattended import has_command
from ..updates.versions import is_modern
from .observed_servers import EstatePart, ObservedServers


def packages(observed: ObservedServers) -> dict[str, EstatePart]:
    """Return the package of each update with its real file."""
    files = _source_files(observed)
    # The lab runs a package in the same way on all of its servers.
    has_nodes = any(facts["exchange"]["clustered"] for facts in observed.usable_hosts.values())
    return {
        str(update["id"]): _package(update, files, has_nodes=has_nodes)
        for update in observed.updates
        if kind_of(update).has_package
    }


def tools(observed: ObservedServers, names: Mapping[str, str]) -> dict[str, list[str]]:
    """Return the updates by custom tasks, each with the hosts that need it. ``names``: those of the estate."""
    custom_updates = [
        update for update in observed.updates if kind_of(update).installs_by_tasks and update["id"] != WINDOWS_UPDATES
    ]
    modern = {name: facts for name, facts in observed.usable_hosts.items() if is_modern(facts["exchange"])}
    return {
        str(update["id"]): [names[name] for name in modern if is_needed(update, modern[name])]
        for update in custom_updates
    }


def offers(facts: HostFacts) -> EstatePart:
    """Return what Windows Update offers a server, if the run has searched.

    The run on the model has the same settings, so each update is in a category that they accept.
    """
    row = task_update_facts(facts, WINDOWS_UPDATES)
    if not row:
        return {}
    update: Update = {**unknown_update(WINDOWS_UPDATES), "check": row.get("check"), "tasks": row.get("tasks")}
    articles = articles_of(row) if is_needed(update, facts) else []
    offered = [
        {**article, "kb": article["kb"] or f"KB{9900000 + index}", "category": "*"}
        for index, article in enumerate(articles)
    ]
    return {"windows_updates": offered}


def package_problems(observed: ObservedServers) -> EstatePart:
    """Return what is wrong with the packages of the run, according to the preflight checks."""
    files = _source_files(observed)
    for update in observed.updates:
        package = update["package"]
        file = files.get(str(package["path"] or "").casefold())
        if file is not None and file["size"] is None:
            return {"missing": True}
        if file and file["sha256"] and package["sha256"] and file["sha256"] != package["sha256"]:
            return {"hash": "wrong"}
        if package["path"] and package["verify"] == "sha256" and not package["sha256"]:
            return {"hash": "unknown"}
    return {}


def _source_files(observed: ObservedServers) -> dict[str, SourceFile]:
    """Return the files that were found at the packages' sources, by their paths in small letters."""
    machines = [*observed.controllers.values(), *observed.usable_hosts.values()]
    files = [preflight_facts(facts)["packages"] for facts in machines]
    return {path.casefold(): row for host_files in files for path, row in host_files.items()}


def _package(update: Update, files: Mapping[str, SourceFile], *, has_nodes: bool) -> EstatePart:
    package = update["package"]
    result = update["result"]
    path = str(package["path"] or package["file"] or "")
    model: EstatePart = {"product": update["product"], "kind": _kind(update)}
    if kind_of(update).is_cumulative_update:
        path = ""
    if name := re.split(r"[\\/]", path)[-1]:
        model["file"] = name
    if path and (size := package["size"] or (files.get(path.casefold()) or {}).get("size")):
        model["size"] = size

    level: dict[str, Any] = {
        key: result[key] for key in ("service_pack", "hotfix", "build") if result.get(key) is not None
    }
    if kind_of(update).has_product_setup and not kind_of(update).is_cumulative_update:
        # The number of the service pack is sufficient.
        level.pop("build", None)
    model |= level
    if update["kb"] and "hotfix" not in model and "service_pack" not in model:
        model["hotfix"] = update["kb"]
    if update["release"]:
        model["release"] = update["release"]

    if update["applies"]:
        model["os"] = list(update["applies"]["os"])
    if kind_of(update).has_product_setup and not has_command(update, clustered=has_nodes):
        model["by_hand"] = True
    return model


def _kind(update: Update) -> str:
    kind = kind_of(update)
    return kind.name if kind.has_product_setup or kind.is_cumulative_update else "hotfix"
