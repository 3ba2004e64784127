# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide right before a server leaves service whether others serve its clients and its incoming mail."""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from ...cmdlets.shell import ExchangeShell
from ...dag import client_cover
from ...dag.client_cover import Fault
from ...formats.clients import ClientOutage, ClientServer, CoverToCheck, InventoryHost
from ...formats.host import read_host_facts
from ...hosts.errors import HostError, Refused, WaitTimeout
from ...hosts.session import Session
from ...wording.lists import join_names
from ...wording.servers import short
from ..servers.client_services import list_servers, read_again, stopped_protocol_services

_TIMEOUT = 300.0
"""Seconds for Managed Availability to bring a protocol back, or for a partner that has just been updated."""
_INTERVAL = 30.0


@dataclass
class Cover:
    """The result of one reading."""

    outages: list[ClientOutage] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    unread: list[str] = field(default_factory=list)
    """The partners that were asked, and have not reported their components."""


@dataclass
class CoverGuard:
    """The check for one server."""

    session: Session
    shell: ExchangeShell
    server: ClientServer
    servers: Sequence[ClientServer]
    """All that may be its partners. Their state is read again."""
    wave: Collection[str] = ()
    """The hosts that are out of service at the same time."""

    def check(self) -> list[ClientOutage] | None:
        """Return what users will miss, or None if that is unknown. Raises Refused if a fault keeps the cover away."""
        cover = self._read()
        # Cmdlets and pages do not show that a service has been started, so there is no use in waiting for that.
        if cover and not all(fault.is_stopped_service for fault in cover.faults) and not self.server["override"]:
            self.session.progress(f"it is {client_cover.describe_faults(cover.faults)}")
            cover = self._wait_for_cover(cover)

        if cover is None or cover.unread:
            unread = join_names(cover.unread) if cover else "its partners"
            self.session.caller.warnings.append(
                f"{self.session.host}: The cover by {unread} was not checked: Get-ServerComponentState has failed."
            )
        if cover is None:
            return None

        if cover.faults:
            words = client_cover.describe_faults(cover.faults)
            if not self.server["override"]:
                message = f"{self.session.host} stays in service, because it is {words}"
                raise Refused(message, remedy=client_cover.describe_remedy(cover.faults))
            self.session.caller.warnings.append(
                f"{self.session.host} leaves service although it is {words}. Overridden: {self.server['override']}"
            )
        return cover.outages

    def describe_loss(self) -> str:
        """Return a warning of what users will miss, or an empty text."""
        cover = self._read()
        if not cover or not cover.outages:
            return ""
        lost = client_cover.describe_services(name for outage in cover.outages for name in outage["services"])
        warning = f"{self.session.host} is the last working server for {lost}, which users miss while it is offline."
        return f"{warning} {client_cover.describe_repair(cover.faults)}" if cover.faults else warning

    def _wait_for_cover(self, cover: Cover) -> Cover:
        """Return the first reading without faults, or else the last one. A failed reading does not undo the proof."""

        def has_cover() -> bool | None:
            nonlocal cover
            cover = self._read() or cover
            return None if cover.faults else True

        with suppress(WaitTimeout):
            self.session.wait(has_cover, what="another server to cover for it", timeout=_TIMEOUT, interval=_INTERVAL)
        return cover

    def _read(self) -> Cover | None:
        """Read partners until all is covered, which usually takes one. Return None if the cmdlets do not answer."""
        partners = client_cover.find_partners(self.server, self.servers)
        staying: list[ClientServer] = []
        try:
            for partner in (partner for partner in partners if partner["host"] not in self.wave):
                staying.append(read_again(self.shell, partner))
                if client_cover.covers_everything(self.server, staying):
                    return Cover()
            if not partners:
                return Cover()
            server = read_again(self.shell, self.server)
            leaving = [read_again(self.shell, partner) for partner in partners if partner["host"] in self.wave]
        except HostError:
            return None
        outages = client_cover.client_outages(server, [*staying, *map(client_cover.after_return, leaving)], self.wave)
        unread = [partner["name"] for partner in staying if partner["inactive"] is None]
        return Cover(outages, client_cover.find_faults(server, staying), unread)


def check_planned(session: Session, shell: ExchangeShell, given: CoverToCheck) -> list[ClientOutage] | None:
    """Return what users will miss without the session's host, or None if that is unknown or it has no partners.

    Raises Refused if a fault keeps its partners from covering for it.
    """
    readings = {reading.get("item"): reading for reading in given["readings"]}
    servers = [_with_present_services(server, readings.get(server["host"], {})) for server in given["servers"]]
    server = next((server for server in servers if server["host"] == session.host), None)
    return CoverGuard(session, shell, server, servers, given["wave"]).check() if server else None


def covers_alone(server: ClientServer, partner: ClientServer, reading: Mapping[str, object]) -> bool:
    """Return whether ``exchange_info`` has shown that a partner of the plan still serves all that a server does."""
    if not reading.get("exchange"):
        return False
    unread_server = _with_present_services(server, {})
    return client_cover.covers_everything(unread_server, [_with_present_services(partner, reading)])


def _with_present_services(server: ClientServer, reading: Mapping[str, object]) -> ClientServer:
    """Return a server of the plan with its services from ``exchange_info``. The plan alone proves no fault any more."""
    in_plan = server["stopped"] or {}
    stopped = stopped_protocol_services(read_host_facts(reading, "cover.readings"))
    if stopped is None:
        by_choice = {name: known for name, known in in_plan.items() if server.get("retired") or not known["is_fault"]}
        return {**server, "stopped": by_choice}
    for name, planned in in_plan.items():
        # Only the facts behind the plan show who has disabled a service.
        if name in stopped and stopped[name]["is_disabled"] and planned["is_disabled"]:
            stopped[name] = planned
    return {**server, "stopped": stopped}


def warn_unplanned(
    session: Session,
    shell: ExchangeShell,
    name: str,
    dag: str | None,
    inventory: Mapping[str, InventoryHost],
    dead: Collection[str] = (),
) -> None:
    """Warn of what users miss if a task without a plan takes a server out of service. ``name``: its computer."""

    def describe_loss(servers: Sequence[ClientServer]) -> str:
        server = next((server for server in servers if server["name"] == name), None)
        alive = [other for other in servers if other["name"] not in map(short, dead)]
        return CoverGuard(session, shell, server, alive).describe_loss() if server else ""

    with suppress(HostError):
        dag_of: dict[str, str] = {}
        if dag:
            members = shell.one("Get-DatabaseAvailabilityGroup", Identity=dag)["Servers"]
            dag_of = {short(member): dag for member in members}
        has_pool = name in inventory and inventory[name]["pool"]
        # The usual answer does not cost a list of the whole organization.
        if len(dag_of) > 1 and not has_pool and not describe_loss(list_servers(shell, inventory, dag_of, [*dag_of])):
            return
        if warning := describe_loss(list_servers(shell, inventory, dag_of)):
            session.caller.warnings.append(warning)
