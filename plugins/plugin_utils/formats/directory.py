# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Active Directory, as ``directory_info`` returns it."""

from typing import NotRequired, TypedDict

from .host import DirectoryServer


class DomainController(TypedDict, total=False):
    """A domain controller."""

    name: str
    """Its full name."""
    site: str
    domain: str
    system: str | None
    """Only for the schema master: its Windows, or None if that is unreadable."""
    numbers: dict[str, int | None] | None
    """The preparation that it shows, by ``updates.cumulative.PARTS``, or None if that is unknown."""
    problem: str | None
    """Why ``numbers`` is None."""


class Domain(TypedDict):
    """A domain of the forest."""

    name: NotRequired[str]
    exchange: bool | None
    """Whether it has objects of Exchange, or None if that is unknown."""
    number: int | None
    """The version of these objects."""
    hardened: bool | None
    """Whether it is prepared for updates since May 2022, or None if that is unknown."""
    problem: str | None
    """Why it is unknown."""


class Replication(TypedDict, total=False):
    """The domain controllers that have to show a preparation. They are only read for a cumulative update."""

    master: DomainController | None
    """The schema master."""
    sites: dict[str, str]
    """Exchange server in capitals -> its site."""
    controllers: list[DomainController]


class Preparation(Replication):
    """The preparation for Exchange 2013 and later, as the domain controller that was asked shows it."""

    schema: int | None
    organization: int | None
    domain: int | None
    unknown: list[str]
    """Those of these three that exist, but which the account may not read."""
    prepared_for: list[str]
    """Keys of cumulative updates."""
    domains: NotRequired[list[Domain]]
    """Only for updates since May 2022."""


class LostMailboxes(TypedDict):
    """Exchange's own mailboxes that have no database."""

    names: list[str] | None
    problem: str | None
    """Why ``names`` is None."""


class AccountLogon(TypedDict, total=False):
    """The logon of the setup account to its domain."""

    name: str
    accepted: bool | None
    """None if that is unknown."""
    problem: str | None
    may_add_content_filter: dict[str, bool]
    """Organization -> whether the account may create the object of its first Exchange 2003 SP2."""
    groups: list[int] | None
    """Only for a cumulative update: the last numbers of the identifiers of its groups."""
    organization_management: bool | None
    """With ``groups``: whether it is in that role group."""


class DirectoryFacts(TypedDict):
    """The data of Exchange in Active Directory."""

    servers: dict[str, DirectoryServer]
    """By the name in capitals. Of a cluster, only the virtual servers have entries."""
    exchange: NotRequired[bool]
    """Whether the forest has an Exchange organization."""
    organizations: dict[str, dict[str, bool]]
    """Name -> ``content_filter``: whether it has the object of its first Exchange 2003 SP2."""
    preparation: Preparation | None
    """None without a server that gets cumulative updates."""

    # These are only read for a run that needs them.
    lost_mailboxes: NotRequired[LostMailboxes | None]
    connectors: NotRequired[list[str]]
    """The computers with Active Directory Connector."""
    account: NotRequired[AccountLogon]
