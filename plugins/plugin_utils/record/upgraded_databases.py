# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The databases that a run has upgraded. In a cluster this happens with their virtual server, not with a node (G5)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ..rolling.data_format import Plan
from .data_format import RecordedStep


def databases(
    plan: Plan, steps: Iterable[RecordedStep], back: Mapping[str, str] | None = None
) -> dict[str, bool | None]:
    """Return "CLUSTER/GROUP" -> whether the virtual server was upgraded, or None if that is unknown.

    Virtual servers that are missing were upgraded before the run. steps: those of the record. back: virtual server ->
    node on which it serves again after a failed turn. The level of this node shows the result of an upgrade without a
    response.
    """
    taken: dict[Any, set[str]] = {}
    installed = set()
    for step in steps:
        taken.setdefault(step.get("index"), set()).add(str(step["status"]))
        if step["step"] == "install_update" and step["status"] == "ok":
            installed.add(step["host"])
    upgraded: dict[str, bool | None] = {}
    for planned in plan["steps"]:
        # With Exchange 2000, the step that brings a virtual server online on a newer node has its new version.
        if planned["step"] != "upgrade_virtual_server" and not (planned.get("upgrades") and planned.get("version")):
            continue
        where = f"{planned['cluster']}/{planned['object']}"
        told = taken.get(planned["index"], set()) - {"skipped"}
        if "ok" in told or not told:
            upgraded[where] = upgraded.get(where) or "ok" in told
        else:
            node = (back or {}).get(where)
            upgraded[where] = None if node is None else not _is_old(plan, str(planned["cluster"]), node, installed)
    return upgraded


def _is_old(plan: Plan, cluster: str, node: str, installed: Iterable[str]) -> bool:
    """Return whether a node lacks an update of the plan. Then no upgraded virtual server serves on it."""
    return any(
        turn["cluster"] == cluster and turn["node"] == node and turn["install"] and host not in installed
        for host, turn in plan["turns"].items()
    )
