# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages of the run, by name and size, for the share of the lab."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..formats.host import HostFacts, SourceFile
from ..formats.update import Update, unknown_update
from ..gates.model import preflight_facts
from ..updates.kinds import kind_of
from ..updates.task_updates import WINDOWS_UPDATES, articles_of, is_needed, task_update_facts
from .observed_servers import ObservedServers, Written, is_modern


def packages(seen: ObservedServers) -> dict[str, Written]:
    """Return the package of each update with its real file."""
    files = _files(seen)
    return {str(each["id"]): _package(each, files) for each in seen.updates if kind_of(each).has_package}


def tools(seen: ObservedServers, names: Mapping[str, str]) -> dict[str, list[str]]:
    """Return the site's own task files, each with the hosts that need it. names: those of the estate."""
    own = [each for each in seen.updates if kind_of(each).installs_by_tasks and each["id"] != WINDOWS_UPDATES]
    modern = {name: facts for name, facts in seen.usable_hosts.items() if is_modern(facts["exchange"])}
    return {str(each["id"]): [names[name] for name in modern if is_needed(each, modern[name])] for each in own}


def offers(facts: HostFacts) -> Written:
    """Return what Windows Update offers a server, if the run has searched.

    The run on the model has the same settings, so each update is in a category that they accept.
    """
    row = task_update_facts(facts, WINDOWS_UPDATES)
    articles = (
        articles_of(row)
        if row
        and is_needed({**unknown_update(WINDOWS_UPDATES), "check": row.get("check"), "tasks": row.get("tasks")}, facts)
        else []
    )
    numbered = [{**each, "kb": each["kb"] or f"KB{9900000 + index}"} for index, each in enumerate(articles)]
    return {"windows_updates": [{**each, "category": "*"} for each in numbered]} if row else {}


def wrong(seen: ObservedServers) -> Written:
    """Return what is wrong with the packages of the run, according to the gates."""
    files = _files(seen)
    for update in seen.updates:
        package = update["package"]
        file = files.get(str(package["path"] or "").casefold())
        if file is not None and file["size"] is None:
            return {"missing": True}
        if file and file["sha256"] and package["sha256"] and file["sha256"] != package["sha256"]:
            return {"hash": "wrong"}
        if package["path"] and package["verify"] == "sha256" and not package["sha256"]:
            return {"hash": "unknown"}
    return {}


def _files(seen: ObservedServers) -> dict[str, SourceFile]:
    """Return the files that were found at the packages' sources, by their paths in small letters."""
    machines = [*seen.controllers.values(), *seen.usable_hosts.values()]
    files = [preflight_facts(each)["packages"] for each in machines]
    return {path.casefold(): row for of_host in files for path, row in of_host.items()}


def _package(update: Update, files: Mapping[str, SourceFile]) -> Written:
    package, result = update["package"], update["result"]
    path = str(package["path"] or package["file"] or "")
    written: Written = {"product": update["product"], "kind": _kind(update)}
    if kind_of(update).is_cumulative_update:
        path = ""
    if name := re.split(r"[\\/]", path)[-1]:
        written["file"] = name
    if path and (size := package["size"] or (files.get(path.casefold()) or {}).get("size")):
        written["size"] = size
    brought: dict[str, Any] = {
        key: result[key] for key in ("service_pack", "hotfix", "build") if result.get(key) is not None
    }
    if kind_of(update).has_product_setup and not kind_of(update).is_cumulative_update:
        # The number of the service pack is sufficient.
        brought.pop("build", None)
    written |= brought
    if update["kb"] and "hotfix" not in written and "service_pack" not in written:
        written["hotfix"] = update["kb"]
    if update["release"]:
        written["release"] = update["release"]
    if update["applies"]:
        written["os"] = list(update["applies"]["os"])
    if kind_of(update).has_product_setup and not update["command"]:
        written["by_hand"] = True
    return written


def _kind(update: Update) -> str:
    kind = kind_of(update)
    return kind.name if kind.has_product_setup or kind.is_cumulative_update else "hotfix"
