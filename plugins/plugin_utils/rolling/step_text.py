# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The text of a step for people, and the server on which it is done.

The text is written once, when the step is planned, so that plan, terminal and record agree.
"""

from collections.abc import Collection, Mapping

from ..updates.procedures import ADDONS
from ..updates.task_updates import article_names
from .data_format import Step
from .mail_scanners import describe_exception
from .model import Model
from .steps import step_definitions


def add_step_text(step: Step, model: Model, titles: Mapping[str, str]) -> Step:
    """Return ``step`` with ``words`` and ``place``.

    place: the host on which the step is done. It may differ from the host that sends the command (``host``), because a
    virtual server is taken offline, upgraded and brought online on the node that owns it. model: the estate before the
    step. titles: update -> its title.
    """
    cluster = model.clusters.get(step["cluster"] or "")
    group = cluster.groups.get(step.get("group", "")) if cluster else None
    place = step["host"]
    node = step.get("node") or ""
    if cluster and group:
        node = step.get("node") or group.owner
        if "nodes" not in step:
            place = cluster.hosts[node]

    before = step["before"]
    after = step["after"]
    owners_before = before.get("possible_owners") or []
    owners_after = after.get("possible_owners") or []
    values = {
        "host": step["host"],
        "object": step["object"],
        "node": node,
        "origin": before.get("owner") or before.get("active"),
        "update": titles.get(step["object"], step["object"]),
        "addon": ADDONS.get(step["object"], step["object"]),
        "services": ", ".join(after.get("services") or {}),
        "nodes": ", ".join(owners_after),
        "others": _added_or_removed_nodes(owners_before, owners_after),
    }

    definition = step_definitions()[step["step"]]
    template = definition["in_place"] if step.get("in_place") else definition["says"]
    if step.get("tasks"):
        template = definition.get("tasks", template)
    if step.get("by_hand"):
        template = definition.get("by_hand", template)

    text = template.format_map(values) + _upgrade_text(step)
    if step["step"] == "install_update" and step.get("articles"):
        text += f": {', '.join(article_names(step['articles']))}"
    text += describe_exception(step)
    if step.get("again"):
        text += " again"
    if step.get("unpredictable"):
        text += ", if needed"
    return {**step, "words": text, "place": place}


def _added_or_removed_nodes(owners_before: Collection[str], owners_after: Collection[str]) -> str:
    """Return the nodes that are in only one of the two lists."""
    return ", ".join(
        node for node in (*owners_before, *owners_after) if (node in owners_before) != (node in owners_after)
    )


def _upgrade_text(step: Step) -> str:
    """Return the end of the sentence if something is upgraded with the step, or an empty text."""
    if not step.get("upgrades"):
        return ""
    return ", where it upgrades itself" if step.get("version") else ", where its databases are upgraded"
