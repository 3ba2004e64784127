# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names of a run that belong to the same computer, as the computers themselves report.

An inventory can contain a computer twice: by short and full name, by name and address, from two sources, or as a node
and as the virtual server that it currently owns. If it were planned as two computers, one would be updated while the
other one counts as in service.
"""

from collections.abc import Mapping

from ..formats.estate import AbsentHost
from ..formats.host import Exchange, HostFacts
from ..wording.lists import join_with

DUPLICATE_HOSTS_REMEDY = (
    "List every computer once: remove all but one of these names from the inventory or the run. The name of a "
    "virtual server resolves to the node that currently owns it; list the nodes instead."
)


def computer_identity(exchange: Exchange | None) -> tuple[str, str] | None:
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
    names_by_computer: dict[tuple[str, str], list[str]] = {}
    for name, facts in sorted(hosts.items()):
        if computer := computer_identity(facts.get("exchange")):
            names_by_computer.setdefault(computer, []).append(name)
    duplicates = []
    for (computer_name, _domain), names in sorted(names_by_computer.items()):
        if len(names) > 1:
            sentence = f"{join_with('and', names)} are the same computer, {computer_name}"
            duplicates.append((names, sentence))
    return duplicates


def other_computers(inventory: Mapping[str, AbsentHost], hosts: Mapping[str, HostFacts]) -> dict[str, AbsentHost]:
    """Return the hosts that are not in the run, without further names of computers that are."""
    computers_in_run = {computer_identity(facts.get("exchange")) for facts in hosts.values()} - {None}
    return {
        name: host for name, host in inventory.items() if computer_identity(host["exchange"]) not in computers_in_run
    }
