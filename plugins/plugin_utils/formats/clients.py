# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The services of Exchange 2013 and later for clients and for incoming mail, as ``layout_info`` reads them."""

from typing import NotRequired, TypedDict


class StoppedService(TypedDict):
    """A Windows service that does not run."""

    is_fault: bool
    """False if the site has chosen that."""
    is_disabled: bool


class InventoryHost(TypedDict):
    """A server as the inventory and its facts describe it."""

    host: str | None
    """Its name in the inventory, or None if it is not in it."""
    pool: str | None
    address: str | None
    port: int | None
    """With ``address``: where the control node reads its health pages, if it does."""
    optional: list[str] | None
    """Of ``imap`` and ``pop``: those whose service is in use. None if that is unknown."""
    stopped: dict[str, StoppedService] | None
    """The Windows services of its protocols that do not run. None if that is unknown."""
    component_requests: NotRequired[dict[str, dict[str, str]]]
    """As in its facts. They stand in for the requesters that a shell does not name."""
    in_run: NotRequired[bool]
    retired: NotRequired[bool]
    """True if whatever it does not serve is switched off on purpose."""
    accepts: list[str]
    """Of ``web`` and ``components``: the health checks whose failure the site has set to ``continue``."""
    override: str | None
    """The reason why the operator lets it leave without cover."""


class ClientServer(InventoryHost):
    """A Mailbox or Client Access server."""

    name: str
    """As Exchange knows it, in capitals."""
    site: str | None
    dag: str | None
    front_end: bool
    mailbox: bool
    inactive: dict[str, list[str]] | None
    """Component -> who has requested a state other than active. None if that could not be read."""
    errors: dict[str, str]
    """Health page -> the error with which it answers."""


class ClientOutage(TypedDict):
    """Client protocols or steps of incoming mail that no server serves while all of ``hosts`` are out of service."""

    hosts: list[str]
    services: list[str]
    """Keys of ``dag.client_cover.SERVICES``."""


class CoverToCheck(TypedDict):
    """The guard's part of the plan."""

    servers: list[ClientServer]
    wave: list[str]
    """The hosts that are out of service at the same time."""
    readings: list[dict[str, object]]
    """The results of ``exchange_info`` for the hosts in ``to_read_again``, each with its host as ``item``."""


class PlannedClients(TypedDict):
    """The part of a plan about clients. No digest covers it."""

    servers: list[ClientServer]
    outages: list[ClientOutage]
    to_read_again: dict[str, list[str]]
    """Host -> its partners in the run, and then itself. Before it leaves, they are read until one covers for it.

    A front-end with Exchange 2000 has the members of its pool here.
    """
