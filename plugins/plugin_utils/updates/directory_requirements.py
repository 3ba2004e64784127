# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The preparation of Active Directory for a cumulative update: which commands, where, and with which rights.

Setup writes a number to the schema, to the organisation and to each domain. These numbers only grow, and replication
copies them to the other domain controllers. If one controller shows a number, that part is prepared, and the run waits
until the others show it, too. Commands, places and rights: [V, Microsoft's document on preparing Active Directory].
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from ..formats.directory import DomainController, Preparation
from ..formats.host import Exchange
from ..formats.update import Update
from .cumulative import DIRECTORY_PARTS
from .kinds import kind_of

SCHEMA_ADMINS = 518
ENTERPRISE_ADMINS = 519
DOMAIN_ADMINS = 512
"""Last part of the security identifiers of these three groups, whose names depend on the language [V, MS-DTYP]."""
GROUPS = {SCHEMA_ADMINS: "Schema Admins", ENTERPRISE_ADMINS: "Enterprise Admins", DOMAIN_ADMINS: "Domain Admins"}
PREPARATION_METHODS = ("run", "person")
"""The ways to prepare it: a job of the run with the setup account, or an operator whom the run calls."""

_FRAGILE_WINDOWS = "Server 2025"
"""Windows of a schema master on which an extension of the schema can create duplicate values, which stops replication.

KB5068861 of November 2025 and later updates repair it [V, Exchange Team Blog].
"""


@dataclass(frozen=True)
class PendingPreparation:
    """The remaining preparation for a cumulative update."""

    update: Update
    """The cumulative update that requires it."""
    parts: tuple[str, ...]
    """The parts that setup has to prepare. If empty, all are prepared and only replication is missing."""
    domains: tuple[str, ...]
    """The domains to prepare, if the part domain is among them."""
    lowest_numbers: Mapping[str, int | None]
    """The lowest number of each part."""
    master_domain: str = ""
    """The domain of the schema master."""
    master_site: str = ""
    """The site of the schema master."""
    master_at_risk: str = ""
    """The name of the schema master, if its Windows needs an update before its schema is extended."""
    lagging_controllers: tuple[str, ...] = ()
    """Domain controllers that do not show all numbers yet."""
    unreadable_controllers: Mapping[str, str] = field(default_factory=dict)
    """Unreadable domain controllers, with the reason."""

    @property
    def required_numbers(self) -> dict[str, int]:
        """The number that the update requires for each part."""
        return {part: int(numbers_needed(self.update)[part]) for part in DIRECTORY_PARTS}

    @property
    def needs_schema_master(self) -> bool:
        """True if setup has to run in the domain and site of the schema master."""
        return bool({"schema", "organization"} & set(self.parts))

    @property
    def switches(self) -> tuple[str, ...]:
        """The switches with which setup has to be run, one run for each."""
        other_domains = [domain for domain in self.domains if domain != self.master_domain]
        if self.needs_schema_master:
            return ("/PrepareAD", "/PrepareAllDomains") if other_domains else ("/PrepareAD",)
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
        if self.needs_schema_master or len(self.domains) > 1:
            return (ENTERPRISE_ADMINS,)
        return (DOMAIN_ADMINS,)

    @property
    def rights(self) -> str:
        """The required groups, as text."""
        names = " and ".join(GROUPS[group] for group in self.groups)
        if self.groups == (DOMAIN_ADMINS,) and self.domains[0]:
            return f"{names} of {self.domains[0]}"
        return names

    @property
    def place(self) -> str:
        """The computers on which setup can run, as text."""
        where = "a computer in the domain and the site of the schema master"
        if not self.needs_schema_master:
            return "any computer in the forest that can reach the domain"
        return (
            f"{where} ({self.master_domain}, {self.master_site})" if self.master_domain and self.master_site else where
        )

    def commands(self, package: str = "") -> list[str]:
        """Return the command lines. ``package``: full path of Setup.exe, if it differs from the catalogue."""
        path = package or str(self.update["package"]["path"] or "Setup.exe")
        tenant = self.update["tenant_configuration"]
        # V: Microsoft's document on unattended setup; a hybrid organisation gives it with this switch alone.
        extra_arguments = {"/PrepareAD": f' /TenantOrganizationConfig:"{tenant}"'} if tenant else {}
        return [
            f'"{path}" {switch} {self.update["licence"]}{extra_arguments.get(switch, "")}' for switch in self.switches
        ]

    def missing_groups(self, groups: Iterable[int]) -> list[str]:
        """Return the required groups that are missing in ``groups``."""
        memberships = set(groups)
        if self.groups == (DOMAIN_ADMINS,) and ENTERPRISE_ADMINS in memberships:
            # Enterprise Admins are administrators of every domain.
            return []
        return [GROUPS[group] for group in self.groups if group not in memberships]


def most_demanding_update(updates: Iterable[Update]) -> Update | None:
    """Return the cumulative update with the highest requirements, or None if none has any."""
    with_requirements = [update for update in updates if kind_of(update).prepares_directory and update["directory"]]
    return max(
        with_requirements, key=lambda update: [numbers_needed(update)[part] for part in DIRECTORY_PARTS], default=None
    )


def find_pending_preparation(update: Update, preparation: Preparation) -> PendingPreparation | None:
    """Return the remaining preparation for an update, or None if all relevant domain controllers show that it is done.

    ``preparation``: as in directory_info. If it names no controllers, the one that was asked stands for all. If
    the account may not read the numbers (see ``unreadable_directory.py``), the result is None.
    """
    master = preparation.get("master") or {}
    master_domain = str(master.get("domain") or "")
    required = numbers_needed(update)
    controllers = preparation.get("controllers") or []
    readable = [controller for controller in controllers if controller["numbers"] is not None]
    if not readable:
        if preparation["unknown"]:
            return None
        readable = [_asked_controller(preparation, master_domain)]
    # A domain without any number has no objects of Exchange.
    domains = {controller["domain"] for controller in readable if _version_number(controller, "domain") is not None}
    domains = domains or {master_domain}

    def numbers(part: str, in_domains: Collection[str] = domains) -> list[int]:
        """Return the number of a part on each controller. A domain's number only counts in these domains."""
        relevant = [controller for controller in readable if part != "domain" or controller["domain"] in in_domains]
        return [_version_number(controller, part) or 0 for controller in relevant]

    unprepared_domains = [
        domain for domain in sorted(domains) if max(numbers("domain", [domain]), default=0) < required["domain"]
    ]
    unprepared_parts = [part for part in ("schema", "organization") if max(numbers(part)) < required[part]]
    if unprepared_domains:
        unprepared_parts.append("domain")
    lagging = [controller["name"] for controller in readable if _is_lagging(controller, required, domains)]
    if not lagging and not unprepared_domains:
        return None
    is_master_at_risk = "schema" in unprepared_parts and _FRAGILE_WINDOWS in str(master.get("system"))
    unreadable = [controller for controller in controllers if controller["numbers"] is None]
    return PendingPreparation(
        update=update,
        parts=tuple(unprepared_parts),
        domains=tuple(unprepared_domains),
        lowest_numbers={part: min(numbers(part), default=0) or None for part in DIRECTORY_PARTS},
        master_domain=master_domain,
        master_site=str(master.get("site") or ""),
        master_at_risk=str(master["name"]) if is_master_at_risk else "",
        lagging_controllers=tuple(lagging),
        unreadable_controllers={controller["name"]: str(controller["problem"]) for controller in unreadable},
    )


def _asked_controller(preparation: Preparation, domain: str) -> DomainController:
    """Return the domain controller from which the directory was read."""
    numbers = {
        "schema": preparation["schema"],
        "organization": preparation["organization"],
        "domain": preparation["domain"],
    }
    return {"name": "the one that was asked", "domain": domain, "numbers": numbers}


def lagging_controllers(update: Update, preparation: Preparation) -> dict[str, str]:
    """Return the relevant domain controllers that do not show the preparation yet, each with what it shows."""
    due = find_pending_preparation(update, preparation)
    controllers = {controller["name"]: controller for controller in preparation.get("controllers") or []}
    unreadable = {
        name: str(controller["problem"]) for name, controller in controllers.items() if controller["numbers"] is None
    }
    if due is None:
        return unreadable
    lagging = {
        name: _describe_low_numbers(due, controllers[name]) if name in controllers else ""
        for name in due.lagging_controllers
    }
    return lagging | unreadable


def _describe_low_numbers(due: PendingPreparation, controller: DomainController) -> str:
    """Return the numbers of a domain controller that are too low, as text."""
    numbers = {part: _version_number(controller, part) for part in DIRECTORY_PARTS}
    parts = [part for part in DIRECTORY_PARTS if (numbers[part] or 0) < due.required_numbers[part]]
    return ", ".join(f"{part} {numbers[part] or 'none'} instead of {due.required_numbers[part]}" for part in parts)


def relevant_controllers(
    controllers: Sequence[DomainController], sites: Iterable[str | None], master: str, only: Iterable[str] = ()
) -> list[DomainController]:
    """Return the relevant domain controllers: those from which Exchange and its setup read.

    These are the schema master, and all in sites with Exchange servers. If such a site has no controller, any may be
    used. ``only``: names that the operator has chosen instead.
    """
    chosen_names = {name.lower() for name in only}
    if chosen_names:
        return [
            controller
            for controller in controllers
            if {controller["name"], controller["name"].partition(".")[0]} & chosen_names
        ]
    exchange_sites = {site for site in sites if site}
    if exchange_sites - {controller["site"] for controller in controllers}:
        return list(controllers)
    return [
        controller for controller in controllers if controller["site"] in exchange_sites or controller["name"] == master
    ]


def hosts_able_to_prepare(
    due: PendingPreparation, servers: Mapping[str, Exchange], sites: Mapping[str, str | None]
) -> list[str]:
    """Return the hosts of the run on which setup can prepare the directory, best first.

    A computer with only the management tools comes last, because it may lack required features of Windows. ``servers``:
    host -> ``exchange`` as in exchange_info. ``sites``: computer name in capitals -> its site.
    """

    def is_near_master(host: str) -> bool:
        exchange = servers[host]
        return (
            _site_of(exchange, sites) == due.master_site and str(exchange["domain"] or "").lower() == due.master_domain
        )

    # An Edge Transport server has no domain.
    domain_members = [host for host in sorted(servers) if servers[host]["domain"]]
    domain_members.sort(key=lambda host: servers[host]["role"] == "tools")
    near_master = [host for host in domain_members if is_near_master(host)]
    if due.needs_schema_master:
        return near_master
    return [*near_master, *(host for host in domain_members if host not in near_master)]


def why_no_host_can_prepare(due: PendingPreparation, servers: Mapping[str, Exchange], preparation: Preparation) -> str:
    """Return why no host can prepare the directory. A server's primary DNS suffix counts as its domain."""
    domains = {due.master_domain, *(controller["domain"] for controller in preparation.get("controllers", []))}
    for host, exchange in sorted(servers.items()):
        suffix = str(exchange["domain"] or "").lower()
        if suffix and suffix not in domains and _site_of(exchange, preparation.get("sites", {})) == due.master_site:
            return (
                f"the run cannot tell whether {host} is in the domain {due.master_domain}, because its primary DNS "
                f"suffix is {suffix}, as in a disjoint namespace"
            )
    return "no server in this run can do that"


def _site_of(exchange: Exchange, sites: Mapping[str, str | None]) -> str | None:
    return sites.get(str(exchange["computer_name"] or "").upper()) or exchange.get("site")


def _version_number(controller: DomainController, part: str) -> int | None:
    return controller["numbers"][part] if controller["numbers"] else None


def _is_lagging(controller: DomainController, required: Mapping[str, int], exchange_domains: Iterable[str]) -> bool:
    parts = [part for part in DIRECTORY_PARTS if part != "domain" or controller["domain"] in exchange_domains]
    return any((_version_number(controller, part) or 0) < required[part] for part in parts)


def numbers_needed(update: Update) -> dict[str, int]:
    """Return the version numbers that an update needs in Active Directory. Empty if it needs none."""
    return update["directory"] or {}
