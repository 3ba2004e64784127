# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first step of a plan, if Active Directory has to be prepared for a cumulative update (D8)."""

from __future__ import annotations

from ..formats.estate import Estate
from ..updates.directory_requirements import Due, find_due, fitting, newest, why_no_server
from ..updates.kinds import kind_of
from .data_format import Step
from .draft import Draft


def prepare_directory(draft: Draft, estate: Estate) -> dict[str, list[Step]]:
    """Return host -> the step that it carries out. Empty if none is due, or if the directory's state is unknown.

    If a run was interrupted after setup had ended, but before every domain controller showed the result, the step is
    planned again.
    """
    preparation = estate["directory"]["preparation"] if estate["directory"] else None
    entries = draft.updates.by_id
    # Edge Transport servers belong to no domain.
    inner = [host for host in draft.model.hosts.values() if not host.edge]
    hosts = [host for host in inner if any(kind_of(entries[key]).prepares_directory for key in host.chain)]
    update = newest(entries[key] for host in hosts for key in host.chain)
    due = find_due(update, preparation) if update and preparation else None
    if due is None or preparation is None:
        return {}
    servers = {host.name: estate["hosts"][host.name]["exchange"] for host in hosts}
    places = fitting(due, servers, preparation.get("sites", {}))
    person = draft.options.directory_preparation == "person"
    if not places and due.parts and not person:
        draft.notices.append(
            f"Active Directory is not prepared for {due.update['title']}, and"
            f" {why_no_server(due, servers, preparation)}."
            f" That needs {due.place}. Prepare it there first: {' and '.join(due.commands())}, as a member of"
            f" {due.rights}."
        )
        return {}
    host = [*places, *sorted(servers)][0]
    step = draft.on_host(
        "prepare_directory",
        host,
        "prepare",
        _reason(due, person=person),
        dict(due.found),
        due.required_numbers,
        str(due.update["id"]),
        by_hand=bool(person and due.parts),
        rights=due.rights,
    )
    return {host: [step]}


def _reason(due: Due, *, person: bool) -> str:
    if not due.parts:
        return f"It is prepared, but {', '.join(due.behind)} does not show it yet; the run waits for replication."
    who = "You do it manually" if person else "The setup account does it"
    return (
        f"{who}, as a member of {due.rights}, on {due.place}. No server is updated until that has replicated to all"
        " relevant domain controllers."
    )
