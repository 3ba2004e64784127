# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The preparation of Active Directory for a cumulative update: which commands, where, and with which rights.

Setup writes a number to the schema, to the organisation and to each domain. These numbers only grow, and replication
copies them to the other domain controllers. If one controller shows a number, that part is prepared, and the run waits
until the others show it, too. Commands, places and rights: [V, Microsoft's document on preparing Active Directory].
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from ..formats.directory import DomainController, Preparation
from ..formats.host import Exchange
from ..formats.update import Update
from .cumulative import PARTS
from .kinds import kind_of

SCHEMA_ADMINS, ENTERPRISE_ADMINS, DOMAIN_ADMINS = 518, 519, 512
"""Last part of the security identifiers of these groups, whose names depend on the language [V, MS-DTYP]."""
GROUPS = {SCHEMA_ADMINS: "Schema Admins", ENTERPRISE_ADMINS: "Enterprise Admins", DOMAIN_ADMINS: "Domain Admins"}
METHODS = ("run", "person")
"""The ways to prepare it: a job of the run with the setup account, or an operator whom the run calls."""

_FRAGILE = "Server 2025"
"""Windows of a schema master on which an extension of the schema can create duplicate values, which stops replication.

KB5068861 of November 2025 and later updates repair it [V, Exchange Team Blog].
"""


@dataclass(frozen=True)
class Due:
    """The remaining preparation for a cumulative update."""

    update: Update
    """The cumulative update that requires it."""
    parts: tuple[str, ...]
    """The parts that setup has to prepare. If empty, all are prepared and only replication is missing."""
    domains: tuple[str, ...]
    """The domains to prepare, if the part domain is among them."""
    found: Mapping[str, int | None]
    """The lowest number of each part."""
    home: str = ""
    """The domain of the schema master."""
    site: str = ""
    """The site of the schema master."""
    master: str = ""
    """The name of the schema master, if its Windows needs an update before its schema is extended."""
    behind: tuple[str, ...] = ()
    """Domain controllers that do not show all numbers yet."""
    silent: Mapping[str, str] = field(default_factory=dict)
    """Unreadable domain controllers, with the reason."""

    @property
    def required_numbers(self) -> dict[str, int]:
        """The number that the update requires for each part."""
        return {part: int(numbers_needed(self.update)[part]) for part in PARTS}

    @property
    def needs_schema_master(self) -> bool:
        """True if it has to be done in the domain and site of the schema master."""
        return bool({"schema", "organization"} & set(self.parts))

    @property
    def switches(self) -> tuple[str, ...]:
        """The switches with which setup has to be run, one run for each."""
        others = [domain for domain in self.domains if domain != self.home]
        if self.needs_schema_master:
            return ("/PrepareAD", "/PrepareAllDomains") if others else ("/PrepareAD",)
        if len(self.domains) > 1:
            return ("/PrepareAllDomains",)
        return tuple(f"/PrepareDomain:{domain}" if domain else "/PrepareDomain" for domain in self.domains)

    @property
    def groups(self) -> tuple[int, ...]:
        """The groups of which the account has to be a member."""
        if not self.parts:
            return ()
        if "schema" in self.parts:
            return (SCHEMA_ADMINS, ENTERPRISE_ADMINS)
        return (ENTERPRISE_ADMINS,) if self.needs_schema_master or len(self.domains) > 1 else (DOMAIN_ADMINS,)

    @property
    def rights(self) -> str:
        """The same groups, as text."""
        words = " and ".join(GROUPS[group] for group in self.groups)
        return f"{words} of {self.domains[0]}" if self.groups == (DOMAIN_ADMINS,) and self.domains[0] else words

    @property
    def place(self) -> str:
        """The place where it can be done, as text."""
        where = "a computer in the domain and the site of the schema master"
        if not self.needs_schema_master:
            return "any computer in the forest that can reach the domain"
        return f"{where} ({self.home}, {self.site})" if self.home and self.site else where

    def commands(self, package: str = "") -> list[str]:
        """Return the command lines. ``package``: full path of Setup.exe, if it differs from the catalogue."""
        path = package or str(self.update["package"]["path"] or "Setup.exe")
        tenant = self.update["tenant_configuration"]
        # V: Microsoft's document on unattended setup; a hybrid organisation gives it with this switch alone.
        more = {"/PrepareAD": f' /TenantOrganizationConfig:"{tenant}"'} if tenant else {}
        return [f'"{path}" {switch} {self.update["licence"]}{more.get(switch, "")}' for switch in self.switches]

    def lacks(self, groups: Iterable[int]) -> list[str]:
        """Return the required groups that are missing in ``groups``."""
        held = set(groups)
        if self.groups == (DOMAIN_ADMINS,) and ENTERPRISE_ADMINS in held:
            # Enterprise Admins are administrators of every domain.
            return []
        return [GROUPS[group] for group in self.groups if group not in held]


def newest(updates: Iterable[Update]) -> Update | None:
    """Return the cumulative update with the highest requirements, or None if none has any."""
    asking = [update for update in updates if kind_of(update).prepares_directory and update["directory"]]
    return max(asking, key=lambda update: [numbers_needed(update)[part] for part in PARTS], default=None)


def find_due(update: Update, preparation: Preparation) -> Due | None:
    """Return the remaining preparation for an update, or None if all relevant domain controllers show that it is done.

    ``preparation``: as in directory_info. If it names no controllers, the one that was asked stands for all. If
    the account may not read the numbers (see ``unreadable_directory.py``), the result is None.
    """
    master, wanted = preparation.get("master") or {}, numbers_needed(update)
    home = str(master.get("domain") or "")
    own = {
        "schema": preparation["schema"],
        "organization": preparation["organization"],
        "domain": preparation["domain"],
    }
    asked: DomainController = {"name": "the one that was asked", "domain": home, "numbers": own}
    controllers = preparation.get("controllers") or []
    told = [each for each in controllers if each["numbers"] is not None]
    if not told:
        if preparation["unknown"]:
            return None
        told = [asked]
    # A domain without any number has no objects of Exchange.
    domains = {each["domain"] for each in told if _number(each, "domain") is not None} or {home}

    def numbers(part: str, domain: str | None = None) -> list[int]:
        counted = domains if part == "domain" and domain is None else {domain}
        return [_number(each, part) or 0 for each in told if part != "domain" or each["domain"] in counted]

    undone = [domain for domain in sorted(domains) if max(numbers("domain", domain), default=0) < wanted["domain"]]
    parts = [part for part in ("schema", "organization") if max(numbers(part)) < wanted[part]]
    behind = [each["name"] for each in told if _lacks(each, wanted, domains)]
    if not behind and not undone:
        return None
    return Due(
        update=update,
        parts=(*parts, *(["domain"] if undone else [])),
        domains=tuple(undone),
        found={part: min(numbers(part), default=0) or None for part in PARTS},
        home=home,
        site=str(master.get("site") or ""),
        master=str(master["name"]) if "schema" in parts and _FRAGILE in str(master.get("system")) else "",
        behind=tuple(behind),
        silent={each["name"]: str(each["problem"]) for each in controllers if each["numbers"] is None},
    )


def late(update: Update, preparation: Preparation) -> dict[str, str]:
    """Return the relevant domain controllers that do not show it yet, each with what it shows; see ``find_due``."""
    due = find_due(update, preparation)
    told = {each["name"]: each for each in preparation.get("controllers") or []}
    silent = {name: str(each["problem"]) for name, each in told.items() if each["numbers"] is None}
    if due is None:
        return silent
    return {name: _missing_numbers(due, told[name]) if name in told else "" for name in due.behind} | silent


def _missing_numbers(due: Due, controller: DomainController) -> str:
    """Return the numbers of a domain controller that are too low, as text."""
    numbers = {part: _number(controller, part) for part in PARTS}
    parts = [part for part in PARTS if (numbers[part] or 0) < due.required_numbers[part]]
    return ", ".join(f"{part} {numbers[part] or 'none'} instead of {due.required_numbers[part]}" for part in parts)


def counting(
    controllers: Sequence[DomainController], sites: Iterable[str | None], master: str, only: Iterable[str] = ()
) -> list[DomainController]:
    """Return the relevant domain controllers: those from which Exchange and its setup read.

    These are the schema master, and all in sites with Exchange servers. If such a site has no controller, any may be
    used. ``only``: names that the operator has chosen instead.
    """
    named = {name.lower() for name in only}
    if named:
        return [each for each in controllers if {each["name"], each["name"].partition(".")[0]} & named]
    used = {site for site in sites if site}
    if used - {each["site"] for each in controllers}:
        return list(controllers)
    return [each for each in controllers if each["site"] in used or each["name"] == master]


def fitting(due: Due, servers: Mapping[str, Exchange], sites: Mapping[str, str | None]) -> list[str]:
    """Return the hosts of the run on which it can be done, best first.

    A computer with only the management tools comes last, because it may lack required features of Windows. ``servers``:
    host -> ``exchange`` as in exchange_info. ``sites``: computer name in capitals -> its site.
    """

    def at_home(host: str) -> bool:
        own = servers[host]
        return _site_of(own, sites) == due.site and str(own["domain"] or "").lower() == due.home

    # An Edge Transport server has no domain.
    members = [host for host in sorted(servers) if servers[host]["domain"]]
    members.sort(key=lambda host: servers[host]["role"] == "tools")
    there = [host for host in members if at_home(host)]
    return there if due.needs_schema_master else [*there, *(host for host in members if host not in there)]


def why_no_server(due: Due, servers: Mapping[str, Exchange], preparation: Preparation) -> str:
    """Return why ``fitting`` has found no host. It takes a server's primary DNS suffix for its domain."""
    domains = {due.home, *(each["domain"] for each in preparation.get("controllers", []))}
    for host, exchange in sorted(servers.items()):
        suffix = str(exchange["domain"] or "").lower()
        if suffix and suffix not in domains and _site_of(exchange, preparation.get("sites", {})) == due.site:
            return (
                f"the run cannot tell whether {host} is in the domain {due.home}, because its primary DNS suffix is "
                f"{suffix}, as in a disjoint namespace"
            )
    return "no server in this run can do that"


def _site_of(exchange: Exchange, sites: Mapping[str, str | None]) -> str | None:
    return sites.get(str(exchange["computer_name"] or "").upper()) or exchange.get("site")


def _number(controller: DomainController, part: str) -> int | None:
    return controller["numbers"][part] if controller["numbers"] else None


def _lacks(controller: DomainController, wanted: Mapping[str, int], used: Iterable[str]) -> bool:
    parts = [part for part in PARTS if part != "domain" or controller["domain"] in used]
    return any((_number(controller, part) or 0) < wanted[part] for part in parts)


def numbers_needed(update: Update) -> dict[str, int]:
    """Return the version numbers that an update needs in Active Directory. Empty if it needs none."""
    return update["directory"] or {}
