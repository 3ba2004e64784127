# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Manual work after updates since May 2022: preparing every domain once with their setup (CVE-2022-21978).

Command, rights, and that once is enough for the whole organisation: [V, Exchange Team Blog on the security updates of
May 2022]. The command is Setup.exe of the installed Exchange, which the update has renewed. Older installation media do
not do it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..formats.directory import DirectoryFacts, Preparation
from ..formats.results import FollowUp
from ..formats.update import Update
from ..wording.follow_up_tasks import task_for
from .directory_requirements import find_pending_preparation, most_demanding_update, numbers_needed
from .kinds import kind_of
from .versions import build_numbers

VULNERABILITY = "CVE-2022-21978"
# V: Microsoft's documents write paths of Exchange like this in a command prompt. Exchange may be on any drive.
_SETUP = r'"%ExchangeInstallPath%Bin\Setup.exe"'
# V: the same post. Exchange 2013 only accepts the plain switch, later versions only one on diagnostic data.
_LICENCE_SWITCH = "/IAcceptExchangeServerLicenseTerms_DiagnosticDataOFF"
_LICENCE_SWITCH_2013 = "/IAcceptExchangeServerLicenseTerms"
_VERSION_2013 = (15, 0)
_FIRST_HARDENING_NUMBER = 16761
"""Organisation number of Exchange 2019 CU13, the first cumulative update after May 2022 [V, CSS-Exchange].

From this one on, preparing a domain also includes the hardening.
"""

Updates = Sequence[Update]


@dataclass(frozen=True)
class RemainingPreparation:
    """The hardening that remains after a run."""

    domains: tuple[str, ...]
    """Domains that are not hardened."""
    unknown: Mapping[str, str]
    """Domains of which it is unknown, with the reason."""
    is_exchange_in_all_domains: bool
    """True if all domains of the forest have objects of Exchange."""
    hosts: tuple[str, ...]
    """Hosts of the run with its newest Exchange. Each of them can do it after its update."""
    is_exchange_2013: bool
    """True if that is Exchange 2013."""
    newer_server: str = ""
    """A server outside the run with a newer Exchange, which then has to do it."""

    @property
    def commands(self) -> list[str]:
        """The command lines. Domains without objects of Exchange are left out, as Exchange is not wanted there."""
        licence = _LICENCE_SWITCH_2013 if self.is_exchange_2013 else _LICENCE_SWITCH
        domains = self.domains or tuple(self.unknown)
        switches = (
            ["/PrepareAllDomains"]
            if self.is_exchange_in_all_domains
            else [f"/PrepareDomain:{name}" for name in domains]
        )
        return [f"{_SETUP} {switch} {licence}" for switch in switches]

    @property
    def rights(self) -> str:
        """The group of which the account has to be a member."""
        domains = self.domains or tuple(self.unknown)
        is_single_domain = not self.is_exchange_in_all_domains and len(domains) == 1
        return f"Domain Admins of {domains[0]}" if is_single_domain else "Enterprise Admins"

    @property
    def instructions(self) -> str:
        """The commands with place and rights, as text that follows a verb."""
        where = "a server that has the update"
        if self.newer_server:
            where = f"{self.newer_server}, if it has a security update of May 2022 or later"
        return (
            f"{' and '.join(self.commands)} (once, as a member of {self.rights}, in a command prompt with Run as"
            f" administrator, on {where})"
        )


def remaining_preparation(
    directory: DirectoryFacts | None, chains: Mapping[str, Updates]
) -> RemainingPreparation | None:
    """Return the hardening that remains or may remain, or None if there is none.

    ``directory``: as directory_info returns it. ``chains``: the hosts of the run that are in a domain, each with the
    updates that it gets.
    """
    if not directory or not (preparation := directory["preparation"]):
        return None

    final_builds = {}
    for host, chain in chains.items():
        if modern_updates := _modern_updates(chain):
            final_builds[host] = build_numbers(modern_updates[-1]["result"]["build"])

    # The run prepares the directory for its cumulative updates first, which may include the hardening.
    hardened_by_run = _hardened_by_run(preparation, [update for chain in chains.values() for update in chain])
    unhardened = []
    unknown = {}
    for domain in preparation.get("domains", []):
        if domain["exchange"] is False or domain["name"] in hardened_by_run:
            continue
        if domain["hardened"] is False:
            unhardened.append(domain["name"])
        elif domain["hardened"] is None:
            unknown[domain["name"]] = str(domain["problem"])
    if not final_builds or not (unhardened or unknown):
        return None

    newest_version = max(build[:2] for build in final_builds.values())
    versions_in_directory = {
        str(server.get("name")): build_numbers(server["full_build"])[:2]
        for server in directory["servers"].values()
        if server["role"] != "edge"
    }
    newer_servers = {name: version for name, version in versions_in_directory.items() if version > newest_version}
    return RemainingPreparation(
        domains=tuple(unhardened),
        unknown=unknown,
        is_exchange_in_all_domains=all(domain["exchange"] is not False for domain in preparation["domains"]),
        hosts=tuple(host for host, build in sorted(final_builds.items()) if build[:2] == newest_version),
        is_exchange_2013=newest_version == _VERSION_2013 and not newer_servers,
        newer_server=max(newer_servers, key=lambda name: newer_servers[name], default=""),
    )


def preparation_reminders(directory: DirectoryFacts | None, chains: Mapping[str, Updates]) -> list[FollowUp]:
    """Return the manual work after the run, for each host on which it can be done."""
    remaining = remaining_preparation(directory, chains)
    if remaining is None or not remaining.domains:
        return []
    domains = " and ".join(remaining.domains)
    return [
        task_for(host, f"{VULNERABILITY} stays unfixed in {domains} until somebody has run {remaining.instructions}.")
        for host in remaining.hosts
    ]


def _modern_updates(chain: Updates) -> list[Update]:
    return [update for update in chain if kind_of(update).is_shown_by_build]


def _hardened_by_run(preparation: Preparation, updates: Updates) -> set[str]:
    """Return the domains that the run hardens by preparing them for a cumulative update."""
    update = most_demanding_update(updates)
    if update is None or numbers_needed(update)["organization"] < _FIRST_HARDENING_NUMBER:
        return set()
    due = find_pending_preparation(update, preparation)
    if due is None or not due.parts:
        return set()
    domains = set(due.domains)
    if due.needs_schema_master:
        domains.add(due.master_domain)
    return domains
