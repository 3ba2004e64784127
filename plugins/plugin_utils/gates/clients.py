# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on the cover for clients and incoming mail."""

from collections.abc import Iterator

from ..dag import client_cover as rules
from ..formats.clients import ClientServer
from ..wording.lists import join_names
from .model import FAILED, INFORMATION, PASSED, Finding, View


def client_cover(view: View) -> Iterator[Finding]:
    """Check that no fault makes a server the last one for a client protocol, or for incoming mail."""
    returning = {host for host in view.readable_hosts if view.progress(host).in_maintenance}
    # The run also starts the services of a server whose components are active again. The guard rereads them.
    servers: list[ClientServer] = [
        {**rules.after_return(server), "stopped": None} if server["host"] in returning else server
        for server in view.clients
    ]
    by_host = {server["host"]: server for server in servers}

    for host in view.hosts_to_update:
        server = by_host.get(host)
        if server is None or host in returning or not (partners := rules.find_partners(server, servers)):
            continue

        unread = [other["name"] for other in (server, *partners) if other["inactive"] is None]
        with_services = [partner for partner in partners if partner["stopped"] is not None]
        if faults := rules.find_faults(server, partners):
            observed = f"it is {rules.describe_faults(faults)}"
            remedy = f"The run does not take it out of service without cover. {rules.describe_remedy(faults)}"
            yield Finding(host, FAILED, observed, remedy)
        elif lost := rules.lost_services(server, partners):
            yield Finding(
                host, INFORMATION, f"during its update there is no server for {rules.describe_services(lost)}"
            )
        elif unread:
            yield Finding(host, INFORMATION, f"the components of {join_names(unread)} could not be read")
        elif rules.lost_services(server, with_services):
            names = [partner["name"] for partner in partners if partner["stopped"] is None]
            yield Finding(
                host, INFORMATION, f"its cover depends on {join_names(names)}, whose services were not checked"
            )
        else:
            yield Finding(host, PASSED, "other servers cover for its clients and its incoming mail")


def partners_to_update_first(view: View) -> dict[str, list[str]]:
    """Return host -> the partners whose broken web pages hold it up, and whose own update may repair them."""
    due = [server for server in view.clients if server["host"] in view.hosts_to_update]
    curable = [server for server in due if server["errors"] and not _lost_by_fault(server, view)]
    partners = {}
    for server in due if curable else ():
        lost = _lost_by_fault(server, view)
        broken = [partner for partner in rules.find_partners(server, curable) if lost & partner["errors"].keys()]
        if broken:
            partners[str(server["host"])] = [str(partner["host"]) for partner in broken]
    return partners


def _lost_by_fault(server: ClientServer, view: View) -> set[str]:
    return {fault.service for fault in rules.find_faults(server, rules.find_partners(server, view.clients))}
