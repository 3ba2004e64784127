# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules that decide whether other servers cover for a server's clients and incoming mail while it is out of service.

Only what the server serves now can be lost. A loss is a reason to keep it in service only if a partner lacks the
service through a fault. What could not be read counts as cover, because it proves nothing. But an unread server outside
the run may have been switched off for years, so it does not outweigh the fault of another partner.

The limits of these rules:

* If a partner is not in the inventory or cannot be reached from the control node, its health pages are not tested.
* If a partner is not part of the run, stopped services on it are not detected.
* A server in ``mailops_exchange_dead_members`` is no partner, unless it is in the run, or its DAG reports it as up.
* IMAP and POP are checked only on servers where their service is running or set to start automatically.
* The playbook ``maintenance`` and the module ``server_maintenance`` only warn of unhealthy partners.

Keys of a server: ``inactive`` maps each inactive component to its requesters, ``errors`` each failing health page to
its response, ``optional`` lists which of IMAP and POP are in use, and ``accepts`` the health checks that may fail.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from ..formats.clients import ClientOutage, ClientServer
from ..formats.components import (
    HEALTH_REQUESTER,
    MAINTENANCE_COMPONENTS,
    SETUP_REQUESTER,
    is_withdrawn_on_return,
)
from .manual_commands import set_state_command


class Service(NamedTuple):
    """A client protocol, or a step of incoming mail."""

    title: str
    component: str
    windows_service: str = "W3SVC"


WEB_SERVICES = {
    "owa": Service("Outlook on the web", "OwaProxy"),
    "ecp": Service("the Exchange admin center", "EcpProxy"),
    "ews": Service("Exchange Web Services", "EwsProxy"),
    "mapi": Service("Outlook (MAPI)", "MapiProxy"),
    "rpc": Service("Outlook (RPC)", "RpcProxy"),
    "oab": Service("the offline address book", "OabProxy"),
    "autodiscover": Service("Autodiscover", "AutoDiscoverProxy"),
    "Microsoft-Server-ActiveSync": Service("mobile devices", "ActiveSyncProxy"),
}
"""By the folder of their health page."""
_TRANSPORT = "transport"
SERVICES = {
    **WEB_SERVICES,
    "imap": Service("IMAP", "ImapProxy", "MSExchangeImap4"),
    "pop": Service("POP", "PopProxy", "MSExchangePop3"),
    "smtp": Service("incoming mail", "FrontendTransport", "MSExchangeFrontEndTransport"),
    _TRANSPORT: Service("mail delivery", "HubTransport", "MSExchangeTransport"),
}
OPTIONAL_SERVICES = {name: SERVICES[name].windows_service for name in ("imap", "pop")}
"""Protocols that count only where the site runs their Windows service, which does not start by default [V]."""
WHOLE_SERVER = "ServerWideOffline"
UNKNOWN_REQUESTER = "?"
"""For an inactive component whose requesters cannot be read. It is no cover, and proves no fault."""
CHECK = "client_cover"
"""The preflight check whose override lets a server leave without cover."""
_WEB = "web"
_COMPONENTS = "components"
HEALTH_CHECKS = (_WEB, _COMPONENTS)
"""The health checks that find the same faults on an updated server."""
_MAX_FAULTS_SHOWN = 6


class Fault(NamedTuple):
    """The reason why a partner does not serve what would be lost, and its remedy."""

    service: str
    what: str
    remedy: str
    is_stopped_service: bool = False


def find_partners(server: ClientServer, servers: Iterable[ClientServer]) -> list[ClientServer]:
    """Return the servers that cover for a server: the others of its pool, or else those of its DAG and of its site."""
    others = [other for other in servers if other["name"] != server["name"]]
    if server["pool"] and (in_pool := [other for other in others if other["pool"] == server["pool"]]):
        return in_pool
    return [other for other in others if any(server[key] and server[key] == other[key] for key in ("dag", "site"))]


def offered_services(server: ClientServer) -> list[str]:
    """Return what a server's role offers. IMAP and POP are included unless they are known to be unused."""
    unused = set() if server["optional"] is None else set(OPTIONAL_SERVICES) - set(server["optional"])
    return [
        name
        for name in SERVICES
        if (server["mailbox"] if name == _TRANSPORT else server["front_end"]) and name not in unused
    ]


def may_serve(server: ClientServer, service: str) -> bool:
    """Return whether a server offers a service, and nothing proves that it does not work."""
    is_stopped = SERVICES[service].windows_service in (server["stopped"] or {})
    has_obstacle = is_stopped or _requests(server, service) or service in server["errors"]
    return service in offered_services(server) and not has_obstacle


def _may_be_gone(server: ClientServer) -> bool:
    """Return whether a server is outside the run, and has not reported its components."""
    return server["inactive"] is None and not server.get("in_run")


def lost_services(server: ClientServer, partners: Sequence[ClientServer]) -> list[str]:
    """Return what a server serves now, and none of these partners does."""
    if server["inactive"] is None:
        return []
    return [
        service
        for service in SERVICES
        if may_serve(server, service) and _is_in_use(server, service)
        if not _is_covered(service, partners)
    ]


def covers_everything(server: ClientServer, partners: Sequence[ClientServer]) -> bool:
    """Return whether the partners that were read serve all that a server may serve, whatever its own state is."""
    read = [partner for partner in partners if partner["inactive"] is not None]
    return not lost_services({**server, "inactive": {}, "errors": {}}, read)


def find_faults(server: ClientServer, partners: Sequence[ClientServer]) -> list[Fault]:
    """Return the faults of partners through which a server is the last one to serve something."""
    lost = lost_services(server, partners)
    return [fault for service in lost for partner in partners for fault in _faults(partner, service, server["accepts"])]


def after_return(server: ClientServer) -> ClientServer:
    """Return a server as it will be when a run has taken it out of maintenance mode."""
    if server["inactive"] is None:
        return server
    inactive = {
        component: [requester for requester in requesters if not _ends_with_maintenance(component, requester)]
        for component, requesters in server["inactive"].items()
    }
    if inactive == server["inactive"]:
        return server
    # Its pages and services say nothing while it is being updated.
    return {**server, "inactive": inactive, "errors": {}, "stopped": None}


def _ends_with_maintenance(component: str, requester: str) -> bool:
    if requester == UNKNOWN_REQUESTER:
        return component in MAINTENANCE_COMPONENTS
    return is_withdrawn_on_return(component, requester)


def client_outages(server: ClientServer, partners: Sequence[ClientServer], wave: Collection[str]) -> list[ClientOutage]:
    """Return what users miss while a server is out of service. ``wave``: the hosts that are out at the same time.

    The list is empty for a server without a partner, whose own outage says it all.
    """
    staying = [partner for partner in partners if partner["host"] not in wave]
    leaving = [partner for partner in partners if partner["host"] in wave]
    by_hosts: dict[tuple[str, ...], list[str]] = {}
    for service in lost_services(server, staying) if partners else ():
        hosts = sorted(str(candidate["host"]) for candidate in (server, *leaving) if may_serve(candidate, service))
        by_hosts.setdefault(tuple(hosts), []).append(service)
    return [{"hosts": list(hosts), "services": services} for hosts, services in by_hosts.items()]


def merge_outages(outages: Iterable[ClientOutage]) -> list[ClientOutage]:
    """Return one outage for each set of hosts."""
    by_hosts: dict[tuple[str, ...], set[str]] = {}
    for outage in outages:
        by_hosts.setdefault(tuple(outage["hosts"]), set()).update(outage["services"])
    return [
        {"hosts": list(hosts), "services": [name for name in SERVICES if name in services]}
        for hosts, services in by_hosts.items()
    ]


def describe_services(services: Iterable[str]) -> str:
    """Return services in words."""
    names = dict.fromkeys(services)
    has_all_pages = names.keys() >= WEB_SERVICES.keys()
    words = [
        SERVICES[name].title for name in SERVICES if name in names and not (has_all_pages and name in WEB_SERVICES)
    ]
    return ", ".join(["Outlook and all web clients", *words] if has_all_pages else words)


def describe_faults(faults: Sequence[Fault]) -> str:
    """Return what a server is the last one to serve, and why, as words that follow "is"."""
    causes = _join_some(fault.what for fault in faults)
    return f"the last working server for {describe_services(fault.service for fault in faults)}: {causes}"


def describe_repair(faults: Sequence[Fault]) -> str:
    """Return how to restore the cover, as a sentence."""
    return f"Restore the cover: {_join_some(fault.remedy for fault in faults)}."


def describe_remedy(faults: Sequence[Fault]) -> str:
    """Return how to restore the cover, and how to go on without it."""
    return (
        f"{describe_repair(faults)} Or accept the outage: override the check {CHECK} with a reason "
        "(mailops_exchange_overrides)."
    )


def _join_some(texts: Iterable[str]) -> str:
    different = list(dict.fromkeys(texts))
    rest = len(different) - _MAX_FAULTS_SHOWN
    return "; ".join([*different[:_MAX_FAULTS_SHOWN], f"and {rest} more"] if rest > 0 else different)


def _is_covered(service: str, partners: Sequence[ClientServer]) -> bool:
    serving = [partner for partner in partners if may_serve(partner, service)]
    if serving and all(map(_may_be_gone, serving)):
        return not any(fault for partner in partners for fault in _faults(partner, service, accepted=()))
    return bool(serving)


def _requests(server: ClientServer, service: str) -> list[tuple[str, str]]:
    """Return component and requester of each request that keeps a service from working."""
    inactive = server["inactive"] or {}
    components = (SERVICES[service].component, WHOLE_SERVER)
    return [(component, requester) for component in components for requester in inactive.get(component, ())]


def _is_in_use(server: ClientServer, service: str) -> bool:
    return service not in OPTIONAL_SERVICES or service in (server["optional"] or ())


def _faults(partner: ClientServer, service: str, accepted: Collection[str]) -> Iterator[Fault]:
    """Yield the faults that alone keep a partner from serving. Any other requester is the site's choice."""
    requests = _requests(partner, service)
    is_meant_to_serve = service in offered_services(partner) and _is_in_use(partner, service)
    requesters = {requester for _component, requester in requests}
    windows_service = SERVICES[service].windows_service
    stopped = (partner["stopped"] or {}).get(windows_service)
    if partner.get("retired") or not is_meant_to_serve or (stopped and not stopped["is_fault"]):
        return

    name = partner["name"]
    shown = partner["host"] or name
    # Any other request may be what has stopped the service.
    if stopped and requesters <= {SETUP_REQUESTER}:
        if stopped["is_disabled"]:
            what = f"{windows_service} is disabled on {shown}, as after an interrupted update"
            remedy = f"complete the update of {shown}, or enable and start its services"
        else:
            what = f"{windows_service} is not running on {shown}"
            remedy = f"on {shown}, run Start-Service {windows_service}"
        yield Fault(service, what, remedy, is_stopped_service=True)
        return

    if requesters - {HEALTH_REQUESTER}:
        return
    if _COMPONENTS not in accepted:
        for component, requester in requests:
            what = f"Managed Availability has made {component} inactive on {shown}"
            command = set_state_command(name, component, requester, "Active")
            yield Fault(service, what, f"find the cause with Get-HealthReport {name}, then {command}")

    if _WEB not in accepted and not requests and service in partner["errors"]:
        what = f"{shown} answers /{service}/healthcheck.htm with {partner['errors'][service]}"
        yield Fault(service, what, f"repair the web applications of {shown}, beginning with its Application log")
