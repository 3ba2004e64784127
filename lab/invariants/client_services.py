# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The witness's view of one server: its client protocols, its incoming mail, and the servers that cover for it."""

from ..exchange.mail import receivers
from ..powershell.organization import ACTIVE
from ..powershell.web import PROTOCOLS, WEB
lazy from ..powershell.organization import Server
lazy from ..windows.host import Host

#: The steps of incoming mail: a server accepts it, and since Exchange 2013 a Transport service delivers it.
SMTP = "smtp"
TRANSPORT = "transport"
MAIL = (SMTP, TRANSPORT)
#: Obstacles: the server or a service does not run; it is out of its pool; Managed Availability alone has made the
#: component inactive; somebody else has; its health page answers with an error; it refuses users, which that page
#: does not show, or not in a way that differs from a restriction by address.
STOPPED = "stopped"
OUT_OF_POOL = "out_of_pool"
BY_HEALTH = "by_health"
ON_REQUEST = "on_request"
BROKEN = "broken"
REFUSES = "refuses"

#: Component and service of all that a front end offers since Exchange 2013.
_FRONT_END = {name: (component, WEB) for name, (unused, component) in PROTOCOLS.items()} | {
    "imap": ("ImapProxy", "MSExchangeImap4"),
    "pop": ("PopProxy", "MSExchangePop3"),
    SMTP: ("FrontendTransport", "MSExchangeFrontEndTransport"),
}
#: Protocols whose services Setup leaves at a manual start.
_OPTIONAL = ("imap", "pop")
_WITH_FRONT_END = ("mailbox", "client_access")


def obstacles(host: Host, server: Server | None) -> dict[str, str]:
    """Return what a server is meant to offer, each with its obstacle, or with an empty text if it works."""
    if not host.exchange_build:
        return _up_to_2003(host)
    if host.more.edge is not None:
        return {SMTP: "" if host.more.edge.takes_mail else STOPPED}
    if server is None:
        return {}
    found = {
        name: _obstacle(host, server, component, service) or _obstacle_for_clients(host, server, name)
        for name, (component, service) in _FRONT_END.items()
        if name not in _OPTIONAL or _is_in_use(host, service)
    }
    if host.role == "mailbox":
        obstacle = _obstacle(host, server, "HubTransport", "MSExchangeTransport")
        found[TRANSPORT] = obstacle or ("" if server.takes_mail else STOPPED)
    return found


def partners_of(host: Host) -> list[str]:
    """Return the servers that cover for a server.

    These are the others of its pool, because its users know only the pool's name. Without a pool they are the others of
    its DAG and of its site, since Exchange 2013.
    """
    member = host.world.balancing.member(host)
    if member is not None and len(member.balanced.members) > 1:
        return [other.host.name for other in member.balanced.members if other is not member]
    if not host.exchange_build or host.role == "tools":
        return []
    described = host.world.estate["hosts"]
    site = described[host.name]["site"]
    dag = described[host.name]["dag"]
    roles = _WITH_FRONT_END if host.role in _WITH_FRONT_END else (host.role,)
    return [
        name
        for name, other in host.world.hosts.items()
        if other is not host and other.role in roles and other.organization == host.organization
        if described[name]["site"] == site or (dag and described[name]["dag"] == dag)
    ]


def _obstacle(host: Host, server: Server, component: str, service: str) -> str:
    if not (host.up and host.service_running(service)):
        return STOPPED
    if server.state(component) == ACTIVE:
        return ""
    states = [*server.components.get(component, {}).items(), *server.components.get("ServerWideOffline", {}).items()]
    return BY_HEALTH if {requester for requester, state in states if state != ACTIVE} == {"HealthAPI"} else ON_REQUEST


def _obstacle_for_clients(host: Host, server: Server, name: str) -> str:
    if name == SMTP:
        return ""
    if server.web is not None and name in server.web.dead():
        status = host.world.estate["hosts"][host.name]["protocols"].get(name)
        return REFUSES if status in (None, 401, 403) else BROKEN
    return "" if _gets_connections(host) else OUT_OF_POOL


def _gets_connections(host: Host) -> bool:
    member = host.world.balancing.member(host)
    return member is None or member.in_rotation


def _is_in_use(host: Host, service: str) -> bool:
    return host.service_running(service) or host.services[service].start_type == "auto"


def _up_to_2003(host: Host) -> dict[str, str]:
    """Return the obstacles of a standalone server, or those of the virtual servers that a node owns."""
    found: dict[str, str] = {}
    here = [receiver for receiver, unused in receivers(host.world) if receiver.host is host]
    if not here:
        return found
    if host.role == "back_end":
        found["mapi"] = "" if host.up and host.service_running("MSExchangeIS") else STOPPED
    if host.product != "5.5":
        runs = host.up and host.service_running(WEB) and not found.get("mapi")
        found["owa"] = "" if runs else STOPPED
        if runs and not _gets_connections(host):
            found["owa"] = OUT_OF_POOL
    if host.product != "5.5" or "MSExchangeIMC" in host.services:
        found[SMTP] = "" if any(receiver.listens for receiver in here) else STOPPED
    return found
