# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which servers are front-ends, and what a run lacks to keep the rules for them (KB 328839: A2, A3, B2)."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from ..formats.host import DirectoryServer, HostFacts
from ..wording.lists import summarise_names
from ..wording.servers import Server
from .procedures import procedure_of


class MissingSetting(NamedTuple):
    """An inventory line without which a run may break a rule."""

    risk: str
    remedy: str


def is_front_end(facts: HostFacts, directory_entry: DirectoryServer | None, *, clustered: bool) -> bool:
    """Return whether a server is a front-end: by the operator's setting, else by the directory, else by its pool."""
    if clustered:
        return False
    if facts.get("front_end") is not None:
        return bool(facts["front_end"])
    if directory_entry:
        return bool(directory_entry["front_end"])
    return bool(facts["rotation"])


def find_missing_setting(
    hosts: Mapping[str, HostFacts],
    to_update: Collection[str],
    directory: Mapping[str, DirectoryServer] | None,
    controller: str = "",
) -> MissingSetting | None:
    """Return what the inventory does not say about front-ends, or None if the run knows enough.

    ``hosts``: the servers that were read. ``to_update``: those that get an update of Exchange. ``directory``: None if
    none is specified. ``controller``: the address of a domain controller, for the remedy.
    """
    servers = {
        name: facts
        for name, facts in sorted(hosts.items())
        if procedure_of(facts["exchange"]["product"]).front_end_role
    }
    standalone = {name: facts for name, facts in servers.items() if not facts["exchange"].get("clustered")}
    if len(servers) < 2 or not standalone or servers.keys().isdisjoint(to_update):
        return None

    names_a_role = any(facts.get("front_end") is not None or facts["rotation"] for facts in servers.values())
    if directory is None and not names_a_role:
        return MissingSetting(
            "without Active Directory the run cannot tell front-ends from back-ends, so it may update a back-end first,"
            " which KB 328839 forbids",
            f'Add `mailops_exchange_directory: {{uri: "ldap://{controller or "DOMAIN-CONTROLLER"}"}}` to the inventory,'
            f" or set mailops_exchange_front_end to true or false for {summarise_names(list(standalone))}.",
        )

    without_pool = [
        name
        for name, facts in standalone.items()
        if not facts["rotation"]
        and is_front_end(facts, (directory or {}).get(Server.of(name, facts).computer), clustered=False)
    ]
    if len(without_pool) < 2 or set(without_pool).isdisjoint(to_update):
        return None
    return MissingSetting(
        f"the front-ends {summarise_names(without_pool)} have no pool, so a load balancer would send users to them"
        " during Setup",
        "If they are load-balanced, add `mailops_exchange_load_balanced: web` to each of them in the inventory."
        " Otherwise give each a pool name of its own, with `mailops_exchange_rotation: none`.",
    )
