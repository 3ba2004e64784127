# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names of a run that belong to the same computer, as the computers themselves report.

An inventory can contain a computer twice: by short and full name, by name and address, from two sources, or as a node
and as the virtual server that it currently owns. If it were planned as two computers, one would be updated while the
other one counts as in service.
"""

from __future__ import annotations

from collections.abc import Mapping

from ..formats.estate import AbsentHost
from ..formats.host import Exchange, HostFacts

REMEDY = (
    "List every computer once: remove all but one of these names from the inventory or the run. The name of a "
    "virtual server resolves to the node that currently owns it; list the nodes instead."
)


def identity(exchange: Exchange | None) -> tuple[str, str] | None:
    """Return computer name and domain of a server from exchange_info, or None without a name.

    Two domains may each have a computer with the same name.
    """
    if not exchange or not exchange["computer_name"]:
        return None
    return exchange["computer_name"].upper(), (exchange["domain"] or "").casefold()


def same_computers(hosts: Mapping[str, HostFacts]) -> list[tuple[list[str], str]]:
    """Return the names of each computer that has several, with a sentence on it.

    ``hosts``: inventory name -> its data, with ``exchange`` if it was read.
    """
    names: dict[tuple[str, str], list[str]] = {}
    for name, facts in sorted(hosts.items()):
        computer = identity(facts.get("exchange"))
        if computer:
            names.setdefault(computer, []).append(name)
    return [
        (several, f"{', '.join(several[:-1])} and {several[-1]} are the same computer, {computer}")
        for (computer, unused_domain), several in sorted(names.items())
        if len(several) > 1
    ]


def elsewhere(inventory: Mapping[str, AbsentHost], hosts: Mapping[str, HostFacts]) -> dict[str, AbsentHost]:
    """Return the hosts that are not in the run, without further names of computers that are."""
    here = {identity(facts.get("exchange")) for facts in hosts.values()} - {None}
    return {name: row for name, row in inventory.items() if identity(row["exchange"]) not in here}
