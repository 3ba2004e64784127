# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on host names: each name of the run must be a separate computer, and not another server."""

from collections.abc import Iterator
from dataclasses import replace

from ..settings import server_names
from ..updates.duplicate_hosts import DUPLICATE_HOSTS_REMEDY, same_computers
from ..wording.servers import short
from .model import FAILED, PASSED, WARNING, Finding, View


def computer_names(view: View) -> Iterator[Finding]:
    """Check that no computer has two names, and that no name belongs to a virtual server, which can move elsewhere.

    A domain controller with Exchange may be in both groups of the inventory.
    """
    duplicates = same_computers(view.readable_hosts)
    for names, sentence in duplicates:
        yield Finding("", FAILED, sentence, DUPLICATE_HOSTS_REMEDY, tuple(names))
    already_reported = {name for names, _sentence in duplicates for name in names}
    other_names = [name for name in view.readable_hosts if name not in already_reported]
    cluster_names = [name for name in other_names if _is_cluster_name(view, name)]
    for name in cluster_names:
        computer = view.readable_hosts[name]["exchange"]["computer_name"]
        yield Finding(
            name, FAILED, f"this name belongs to a cluster; its node {computer} has it now", DUPLICATE_HOSTS_REMEDY
        )
    contradictions = {name: reason for name in other_names if (reason := _contradiction(view, name))}
    for name, reason in contradictions.items():
        # A server in maintenance mode has to come back first. Meanwhile server_maintenance refuses a contradicted one.
        any_in_maintenance = any(view.progress(host).in_maintenance for host in view.readable_hosts)
        yield Finding(name, WARNING if any_in_maintenance else FAILED, reason, server_names.REMEDY)
    if not (duplicates or cluster_names or contradictions):
        yield Finding("", PASSED, "each name is a separate computer")


def _contradiction(view: View, name: str) -> str:
    """Return why a host is not the server that the cmdlets would change, or an empty text."""
    exchange = view.readable_hosts[name]["exchange"]
    if server_names.KEY not in exchange or view.is_edge(name) or view.has_only_tools(name):
        return ""
    members = (member for dag in view.dags.values() for member in dag["members"])
    servers = {*view.directory_servers, *members}
    return server_names.contradiction(str(exchange["computer_name"]), exchange[server_names.KEY], servers)


def without_duplicate_hosts(view: View) -> View:
    """Return the view with only the first name of each computer."""
    further_names = {name for names, _sentence in same_computers(view.readable_hosts) for name in names[1:]}
    return replace(view, hosts={name: facts for name, facts in view.hosts.items() if name not in further_names})


def _is_cluster_name(view: View, name: str) -> bool:
    """Return whether a name belongs to a virtual server or the cluster itself, and moves with it."""
    facts = view.readable_hosts[name]
    short_name = short(name)
    groups = facts["cluster"]["groups"].values() if facts["cluster"] else ()
    network_names = {str(group["network_name"] or "").upper() for group in groups}
    return short_name in network_names and short_name != str(facts["exchange"]["computer_name"] or short_name).upper()
