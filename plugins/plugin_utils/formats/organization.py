# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An organization of Exchange 2013 and later, as ``organization_info`` returns it."""

from typing import NotRequired, TypedDict


class ComponentFacts(TypedDict):
    """A server component that is not active, or was requested not to be."""

    state: NotRequired[str]
    registry: dict[str, str] | None
    directory: dict[str, str] | None
    """Like ``registry``: requester -> state other than active, or None if that is unreadable."""
    requests: NotRequired[dict[str, str]]
    """Those of both places that count. Facts that an earlier release has read do not have it."""
    unread_requests: NotRequired[int]
    """The number of requests in the registry, if the shell does not say whose they are."""


class QueueFacts(TypedDict, total=False):
    """A queue with messages."""

    name: str
    messages: int
    delivery: str
    status: str
    next_hop: str | None
    last_error: str | None


class ReceiveConnector(TypedDict):
    """A Receive connector."""

    name: str
    role: str
    """Its transport service."""
    bindings: list[str]


class CertificateFacts(TypedDict):
    """A certificate."""

    thumbprint: NotRequired[str]
    subject: NotRequired[str]
    names: list[str]
    services: list[str]
    """Empty if no use is known."""
    ends: str
    """In ISO 8601."""


class Certificates(TypedDict, total=False):
    """The certificates of a server."""

    certificates: list[CertificateFacts] | None
    unread_certificates: int | None
    """The number of those that cannot be read."""


class Aspects(Certificates, total=False):
    """The parts of a server that are read on request. A part that could not be read is None."""

    components: dict[str, ComponentFacts] | None
    services: list[str] | None
    """Required services that are not running."""
    health: list[str] | None
    """Unhealthy health sets."""
    queues: list[QueueFacts] | None
    connectors: list[ReceiveConnector] | None


class OrganizationServer(Aspects):
    """A server as the cmdlets show it."""

    name: NotRequired[str]
    fqdn: NotRequired[str]
    product: str | None
    """None before Exchange 2013."""
    cumulative_update: str | None
    version: str | None
    """The build of its cumulative update. A security update does not change it."""
    newest_update: dict[str, str] | None
    """The last security update for its cumulative update."""
    edition: str | None
    roles: list[str]
    site: str | None
    mitigations: list[str]
    blocked_mitigations: NotRequired[list[str]]
    dag: str | None
    activation_policy: str | None


class MailboxDatabase(TypedDict):
    """A mailbox database."""

    server: NotRequired[str]
    """The server on which it is active, in capitals."""
    mounted: bool | None
    """None if that is unknown."""
    size: int | None
    """In bytes."""
    last_full_backup: str | None
    """In ISO 8601, like the next two."""
    last_incremental_backup: NotRequired[str | None]
    last_differential_backup: NotRequired[str | None]
    backup_running: NotRequired[bool | None]
    """None if that is unknown."""
    copies: NotRequired[bool]
    """Whether it has copies on other servers."""
    recovery: NotRequired[bool]


class SettingOverride(TypedDict):
    """A setting override."""

    name: NotRequired[str]
    parameters: list[object]
    """As the cmdlet returns them, usually as texts."""


class Routes(TypedDict):
    """The sites and servers that carry the mail of others."""

    hub_sites: list[str]
    send_connectors: dict[str, list[str]]
    """Name -> its source servers."""


class OrganizationFacts(TypedDict):
    """An organization. A part that was not requested is None."""

    servers: dict[str, OrganizationServer]
    """By the name in capitals."""
    databases: dict[str, MailboxDatabase] | None
    overrides: list[SettingOverride] | None
    routes: Routes | None
    authentication: str | None
    """Thumbprint of the certificate for server-to-server authentication: "" if there is none, None if unknown."""
    lacking: list[str] | None
    """The cmdlets of a run that the account may not use."""
    asked: NotRequired[str]
    """The server that has responded."""
