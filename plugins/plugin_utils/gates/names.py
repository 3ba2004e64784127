# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate on host names: each name of the run must be a separate computer, and not another server."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ..settings import server_names
from ..updates.duplicate_hosts import REMEDY, same_computers
from .model import FAILED, PASSED, WARNING, Finding, View


def computer_names(view: View) -> Iterator[Finding]:
    """Check that no computer has two names, and that no name belongs to a virtual server, which can move elsewhere."""
    same = same_computers(view.readable_hosts)
    for names, words in same:
        yield Finding("", FAILED, words, REMEDY, tuple(names))
    told = {name for names, unused_words in same for name in names}
    moving = [name for name in view.readable_hosts if name not in told and _moves(view, name)]
    for name in moving:
        computer = view.readable_hosts[name]["exchange"]["computer_name"]
        yield Finding(name, FAILED, f"this name belongs to a cluster; its node {computer} has it now", REMEDY)
    wrong = {name: why for name in view.readable_hosts if name not in told and (why := _contradiction(view, name))}
    # A server in maintenance mode has to come back first. No contradicted one enters it meanwhile (server_maintenance).
    result = WARNING if wrong and any(view.state(name).in_maintenance for name in view.readable_hosts) else FAILED
    for name, why in wrong.items():
        yield Finding(name, result, why, server_names.REMEDY)
    if not (same or moving or wrong):
        yield Finding("", PASSED, "each name is a separate computer")


def _contradiction(view: View, name: str) -> str:
    """Return why a host is not the server that the cmdlets would change, or an empty text."""
    exchange = view.readable_hosts[name]["exchange"]
    if server_names.KEY not in exchange or view.is_edge(name) or view.has_only_tools(name):
        return ""
    members = (member for dag in view.dags.values() for member in dag["members"])
    servers = {*view.directory_servers, *members}
    return server_names.contradiction(str(exchange["computer_name"]), exchange[server_names.KEY], servers)


def named_once(view: View) -> View:
    """Return the view with only the first name of each computer."""
    second = {name for names, unused_words in same_computers(view.readable_hosts) for name in names[1:]}
    return replace(view, hosts={name: each for name, each in view.hosts.items() if name not in second})


def _moves(view: View, name: str) -> bool:
    """Return whether a name belongs to a virtual server or the cluster itself, and moves with it."""
    facts, short = view.readable_hosts[name], name.partition(".")[0].upper()
    groups = facts["cluster"]["groups"].values() if facts["cluster"] else ()
    named = {str(group["network_name"] or "").upper() for group in groups}
    return short in named and short != str(facts["exchange"]["computer_name"] or short).upper()
