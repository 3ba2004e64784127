# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what Mailbox and Client Access servers serve: their roles, their components and their health pages."""

from collections.abc import Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor

from ...cmdlets import values
from ...cmdlets.result_fields import Answer, NotKnown
from ...cmdlets.shell import ExchangeShell
from ...dag.client_cover import SERVICES, UNKNOWN_REQUESTER, WHOLE_SERVER, find_partners
from ...formats.clients import ClientServer, InventoryHost, StoppedService
from ...formats.components import ACTIVE, ComponentStates, restrictions
from ...formats.host import HostFacts
from ...formats.incoming import read_as
from ...hosts.errors import Unreadable
from ...updates.serving import find_stopped_services, is_meant_to_run
from ...wording.names import ByName
from ...wording.servers import short
from ..catalogue.modern_exchange import product_and_cu
from ..maintenance.component_requests import follows_server, known_requesters, requesters
from ..maintenance.dags import read_component_rows, site_and_fqdn
from . import health_pages

_COMPONENTS = {WHOLE_SERVER, *(service.component for service in SERVICES.values())}
_SEPARATE_FRONT_END = "15.0."
"""The builds in which Client Access is a role of its own. Since Exchange 2016 the Mailbox role includes it."""
_SERVERS_AT_ONCE = 8
"""Servers whose pages are read at the same time, because a closed port may answer only with a timeout."""


def list_servers(
    shell: ExchangeShell, inventory: Mapping[str, InventoryHost], dag_of: Mapping[str, str], only: Sequence[str] = ()
) -> list[ClientServer]:
    """Return the servers that can cover for each other, without their state, or ``only`` these.

    Both mappings are by computer name.
    """
    queries = [{"Identity": name} for name in only] or [{}]
    servers: list[ClientServer] = []
    for answer in (answer for query in queries for answer in shell.read("Get-ExchangeServer", **query)):
        name = short(answer["Name"])
        version = values.version(answer.value("AdminDisplayVersion"))
        product, _update = product_and_cu(version)
        roles = [role.lower() for role in values.split_list(answer.value("ServerRole"))]
        if product is None or "edge" in roles:
            continue

        servers.append(
            {
                **(inventory.get(name) or read_as(InventoryHost, {}, name)),
                "name": name,
                "site": site_and_fqdn(answer)["site"],
                "dag": dag_of.get(name),
                "front_end": "clientaccess" in roles or not str(version).startswith(_SEPARATE_FRONT_END),
                "mailbox": "mailbox" in roles,
                "inactive": None,
                "errors": {},
            }
        )
    return servers


def read_with_partners(
    shell: ExchangeShell,
    servers: Sequence[ClientServer],
    hosts: Collection[str],
    component_rows: Mapping[str, Sequence[Answer]],
) -> list[ClientServer]:
    """Return those of the hosts that have partners, and these partners, each with its state.

    ``component_rows``: what Get-ServerComponentState has just returned for some of them.
    """
    servers_to_read: dict[str, ClientServer] = {}
    for server in servers:
        if server["host"] in hosts and (partners := find_partners(server, servers)):
            servers_to_read |= {member["name"]: member for member in (server, *partners)}
    unread = [name for name in servers_to_read if name not in component_rows]
    rows = {**component_rows, **shell.for_each(unread, read_component_rows)}
    with ThreadPoolExecutor(_SERVERS_AT_ONCE) as threads:
        return list(threads.map(lambda name: _with_state(servers_to_read[name], rows[name]), sorted(servers_to_read)))


def read_again(shell: ExchangeShell, server: ClientServer) -> ClientServer:
    """Return a server with its present state."""
    return _with_state(server, read_component_rows(shell, server["name"]))


def stopped_protocol_services(facts: HostFacts) -> dict[str, StoppedService] | None:
    """Return the Windows services of a server's protocols that do not run, or None if that is unknown."""
    exchange = facts.get("exchange")
    if not exchange:
        return None
    stopped = find_stopped_services(exchange, (service.windows_service for service in SERVICES.values()))
    if stopped is None:
        return None
    services = ByName(exchange["services"])
    return {
        name: {
            "is_fault": is_meant_to_run(facts, name),
            "is_disabled": services[name].get("start_type") == "disabled",
        }
        for name in stopped
    }


def _with_state(server: ClientServer, rows: Sequence[Answer]) -> ClientServer:
    pages = {}
    if server["front_end"] and server["address"] and server["port"]:
        pages = health_pages.check_pages(server["address"], server["port"])
    errors = {page: answer for page, answer in pages.items() if health_pages.is_error(answer)}
    return {**server, "inactive": _inactive_components(rows, server.get("component_requests")), "errors": errors}


def _inactive_components(rows: Sequence[Answer], registry: ComponentStates | None) -> dict[str, list[str]] | None:
    """Return component -> who has requested a state other than active, or None if that is unknown."""
    inactive = {}
    try:
        for row in rows:
            if row["Component"] not in _COMPONENTS or row["State"] == ACTIVE:
                continue
            try:
                requests = requesters(row, registry)
            except Unreadable:
                requests = known_requesters(row)
            if names := sorted(restrictions(requests)):
                inactive[row["Component"]] = names
            elif not follows_server(row):
                inactive[row["Component"]] = [UNKNOWN_REQUESTER]
    except NotKnown:
        return None
    return inactive if rows else None
