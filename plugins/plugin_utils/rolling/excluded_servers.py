# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers that --limit excludes, and on whose state the run depends all the same."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ..dag.names import short
from ..dag.state import BLOCKED
from ..formats.dag import DagFacts
from ..formats.estate import Estate
from ..formats.host import DirectoryServer, HostFacts
from ..updates.saved_progress import is_in_maintenance
from .locked_servers import servers_to_lock


def servers_to_read(estate: Estate, *, before_window: bool) -> list[str]:
    """Return the excluded DAG members that are in maintenance mode, because only their state file tells who holds them.

    Before a run waits for its window, return all excluded servers that it will have to lock.
    """
    if before_window:
        return [host for host in servers_to_lock(estate["hosts"], estate) if host not in estate["hosts"]]
    members = {name: member for dag in estate["dags"].values() for name, member in dag["members"].items()}
    in_maintenance = {name for name, member in members.items() if member.get("held") or member.get("policy") == BLOCKED}
    return [host for host in estate["absent"] if short(host) in in_maintenance]


def mark_members(dags: Mapping[str, DagFacts], excluded: Mapping[str, HostFacts]) -> dict[str, DagFacts]:
    """Return the DAGs with a mark on the members that a run holds, so that no remedy has their manual commands."""
    held_by_run = {short(host) for host, facts in excluded.items() if is_in_maintenance(facts)}
    marked: dict[str, DagFacts] = {}
    for name, dag in dags.items():
        members = dict(dag["members"])
        for member in held_by_run & members.keys():
            members[member] = {**members[member], "held_by_run": True}
        marked[name] = {**dag, "members": members}
    return marked


def last_servers_of_site(host: str, directory: Mapping[str, DirectoryServer], updated: Iterable[str]) -> list[str]:
    """Return those of the ``updated`` hosts without which the site of a Mailbox server that is out has none left."""
    site_of_server = {
        name: entry["site"] for name, entry in directory.items() if entry["role"] == "mailbox" and entry["site"]
    }
    site = site_of_server.pop(short(host), None)
    others_in_site = [name for name in site_of_server if site_of_server[name] == site]
    if len(others_in_site) != 1:
        return []
    return [name for name in updated if short(name) == others_in_site[0]]
