# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the operator after a run, by its plan and its steps: above all the full backups (G5)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence

from ..rolling.data_format import Plan
from ..updates.kinds import kind_of
from ..updates.procedures import procedure_for
from .data_format import RecordedStep

FULL_BACKUP = "full backup due"
"""Beginning of every text about a backup."""
_CONNECTOR = "Active Directory Connector"
_MANY = 60
"""If names of nodes are longer than this together, they are counted."""


def backups_due(
    plan: Plan, steps: Iterable[RecordedStep], databases: Mapping[str, bool | None] | None = None
) -> list[str]:
    """Return the full backups that are due after service packs, one text for each server or virtual server.

    KB 328839 asks for a new full backup of all databases as soon as a server is done. The databases of a cluster belong
    to its virtual servers. Until a virtual server has taken them to the new level, they are unchanged, whatever node
    was updated. databases: see ``upgraded_databases.databases``.
    """
    packs = {str(entry["id"]): str(entry["title"]) for entry in plan["entries"] if kind_of(entry).backup_due}
    unsure = {str(entry["title"]) for entry in plan["entries"] if not procedure_for(entry).backups_lost}
    single: dict[str, str] = {}
    nodes: dict[str, dict[str, str]] = {}
    for step in steps:
        if not step["changed"] or step["status"] != "ok":
            continue
        title = _pack(step, packs)
        if title is None:
            continue
        if step["cluster"]:
            nodes.setdefault(step["cluster"], {})[step["host"]] = title
        else:
            single[step["host"]] = title
    texts = [f"{host}: {_words(title, unsure)}" for host, title in sorted(single.items())]
    for where in sorted(plan["outages"]):
        titles, there = nodes.get(where.split("/", 1)[0]), (databases or {}).get(where, True)
        if not titles or there is False:
            continue
        on = ", ".join(sorted(titles))
        on = on if len(on) < _MANY else f"{len(titles)} nodes"
        title = sorted(titles.values())[-1]
        texts.append(f"{where} (on {on}): {_words(title, unsure) if there else _unsure(title)}")
    return texts


def _pack(step: RecordedStep, packs: Mapping[str, str]) -> str | None:
    """Return the title of the service pack that a step has brought to a host or a virtual server, or None."""
    if step["step"] == "install_update":
        return packs.get(str(step["object"]))
    if step["step"] == "note_backup_due":
        return packs.get(str((step.get("after") or {}).get("backup_due")))
    if step["step"] == "upgrade_virtual_server" and packs:
        return str(list(packs.values())[-1])
    return None


def _words(title: str, unsure: Collection[str]) -> str:
    """Return the text about the backup. unsure: service packs after which older backups may still be restored."""
    lost = "may no longer be usable" if title in unsure else "can no longer be restored"
    return f"{FULL_BACKUP} of all Exchange databases. {title} was installed; earlier backups {lost}."


def _unsure(title: str) -> str:
    return (
        f"{FULL_BACKUP} of all Exchange databases, unless the virtual server still has its former version. It is "
        f"unknown whether its upgrade to {title} took effect. If it did, earlier backups can no longer be restored."
    )


def left_to_people(plan: Plan, steps: Iterable[RecordedStep], told: Iterable[str]) -> list[str]:
    """Return what the plan leaves to an operator ("HOST: what and why") on the hosts that this run has updated.

    told: what actions have reported as due. Their texts about the Active Directory Connector replace those of the plan.
    Servers that stay on an older Exchange were already named with the plan.
    """
    done = {step["host"] for step in steps if step["step"] == "install_update" and step["status"] == "ok"}
    told = list(told)
    connectors = [text for text in told if _CONNECTOR in text]
    return [
        text
        for text in plan["due"]
        if text not in told and text.partition(":")[0] in done and not (_CONNECTOR in text and connectors)
    ]


def together(due: Sequence[str]) -> list[str]:
    """Return what is due, with all servers for which it is the same in one line ("mbx1, mbx2: full backup due ...")."""
    same: dict[str, list[str]] = {}
    for text in due:
        name, colon, what = text.partition(": ")
        same.setdefault(what if colon and " " not in name.partition(" (on ")[0] else text, []).append(name)
    return [what if what in due else f"{', '.join(names)}: {what}" for what, names in same.items()]
