# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first step of a plan, if Active Directory has to be prepared for a cumulative update."""

from ..formats.estate import Estate
from ..updates.directory_requirements import (
    PendingPreparation,
    find_pending_preparation,
    hosts_able_to_prepare,
    most_demanding_update,
    why_no_host_can_prepare,
)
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
    domain_members = [host for host in draft.model.hosts.values() if not host.edge]
    hosts = [
        host for host in domain_members if any(kind_of(entries[key]).prepares_directory for key in host.missing_updates)
    ]
    update = most_demanding_update(entries[key] for host in hosts for key in host.missing_updates)
    pending = find_pending_preparation(update, preparation) if update and preparation else None
    if pending is None or preparation is None:
        return {}

    servers = {host.name: estate["hosts"][host.name]["exchange"] for host in hosts}
    able_hosts = hosts_able_to_prepare(pending, servers, preparation.get("sites", {}))
    by_operator = draft.options.directory_preparation == "person"
    if not able_hosts and pending.parts and not by_operator:
        draft.notices.append(
            f"Active Directory is not prepared for {pending.update['title']}, and"
            f" {why_no_host_can_prepare(pending, servers, preparation)}."
            f" That needs {pending.place}. Prepare it there first: {' and '.join(pending.commands())}, as a member of"
            f" {pending.rights}."
        )
        return {}

    host = [*able_hosts, *sorted(servers)][0]
    step = draft.add_host_step(
        "prepare_directory",
        host,
        "prepare",
        _reason(pending, by_operator=by_operator),
        dict(pending.lowest_numbers),
        pending.required_numbers,
        str(pending.update["id"]),
        by_hand=bool(by_operator and pending.parts),
        rights=pending.rights,
    )
    return {host: [step]}


def _reason(pending: PendingPreparation, *, by_operator: bool) -> str:
    if not pending.parts:
        return (
            f"It is prepared, but {', '.join(pending.lagging_controllers)} does not show it yet; the run waits for "
            "replication."
        )
    who = "You do it manually" if by_operator else "The setup account does it"
    return (
        f"{who}, as a member of {pending.rights}, on {pending.place}. No server is updated until that has"
        " replicated to all relevant domain controllers."
    )
