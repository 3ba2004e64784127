# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Manual work after updates since May 2022: preparing every domain once with their setup (CVE-2022-21978).

Command, rights, and that once is enough for the whole organisation: [V, Exchange Team Blog on the security updates of
May 2022]. The command is Setup.exe of the installed Exchange, which the update has renewed. An older medium does not do
it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..formats.directory import DirectoryFacts, Preparation
from ..formats.update import Update
from .directory_requirements import find_due, newest, numbers_needed
from .kinds import kind_of
from .security import parts

NAME = "CVE-2022-21978"
# V: Microsoft's documents write paths of Exchange like this in a command prompt. Exchange may be on any drive.
_SETUP = r'"%ExchangeInstallPath%Bin\Setup.exe"'
# V: the same post. Exchange 2013 only accepts the first one, versions that still get updates only the other two.
_LICENCE, _OF_2013 = "/IAcceptExchangeServerLicenseTerms_DiagnosticDataOFF", "/IAcceptExchangeServerLicenseTerms"
_2013 = (15, 0)
_DONE_BY_SETUP = 16761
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
    everywhere: bool
    """True if all domains of the forest have objects of Exchange."""
    hosts: tuple[str, ...]
    """Hosts of the run with its newest Exchange. Each of them can do it after its update."""
    of_2013: bool
    """True if that is Exchange 2013."""
    elsewhere: str = ""
    """A server outside the run with a newer Exchange, which then has to do it."""

    @property
    def commands(self) -> list[str]:
        """The command lines. Domains without objects of Exchange are left out, as Exchange is not wanted there."""
        licence = _OF_2013 if self.of_2013 else _LICENCE
        domains = self.domains or tuple(self.unknown)
        switches = ["/PrepareAllDomains"] if self.everywhere else [f"/PrepareDomain:{name}" for name in domains]
        return [f"{_SETUP} {switch} {licence}" for switch in switches]

    @property
    def rights(self) -> str:
        """The group of which the account has to be a member."""
        domains = self.domains or tuple(self.unknown)
        alone = not self.everywhere and len(domains) == 1
        return f"Domain Admins of {domains[0]}" if alone else "Enterprise Admins"

    @property
    def how(self) -> str:
        """The commands with place and rights, as text that follows a verb."""
        where = "a server that has the update"
        if self.elsewhere:
            where = f"{self.elsewhere}, if it has a security update of May 2022 or later"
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
    own = {
        host: parts(chain[-1]["result"]["build"]) for host, each in chains.items() if (chain := _modern_updates(each))
    }
    domains = [each for each in preparation.get("domains", []) if each["exchange"] is not False]
    # The run prepares the directory for its cumulative updates first, which may include the hardening.
    done = _hardened_by_run(preparation, [update for chain in chains.values() for update in chain])
    due = tuple(each["name"] for each in domains if each["hardened"] is False and each["name"] not in done)
    unknown = {each["name"]: str(each["problem"]) for each in domains if each["hardened"] is None}
    unknown = {name: problem for name, problem in unknown.items() if name not in done}
    if not own or not (due or unknown):
        return None
    line = max(build[:2] for build in own.values())
    others = {
        str(each.get("name")): parts(each["full_build"])[:2]
        for each in directory["servers"].values()
        if each["role"] != "edge"
    }
    newer = {name: build for name, build in others.items() if build > line}
    return RemainingPreparation(
        domains=due,
        unknown=unknown,
        everywhere=all(each["exchange"] is not False for each in preparation["domains"]),
        hosts=tuple(host for host, build in sorted(own.items()) if build[:2] == line),
        of_2013=line == _2013 and not newer,
        elsewhere=max(newer, key=lambda name: newer[name], default=""),
    )


def preparation_reminders(directory: DirectoryFacts | None, chains: Mapping[str, Updates]) -> list[str]:
    """Return the manual work after the run: a text for each host on which it can be done ("HOST: what and why")."""
    remaining = remaining_preparation(directory, chains)
    if remaining is None or not remaining.domains:
        return []
    names = " and ".join(remaining.domains)
    return [
        f"{host}: {NAME} stays unfixed in {names} until somebody has run {remaining.how}." for host in remaining.hosts
    ]


def _modern_updates(chain: Updates) -> list[Update]:
    return [update for update in chain if kind_of(update).by_build]


def _hardened_by_run(preparation: Preparation, updates: Updates) -> set[str]:
    """Return the domains that the run hardens by preparing them for a cumulative update."""
    update = newest(updates)
    does = update is not None and numbers_needed(update)["organization"] >= _DONE_BY_SETUP
    due = find_due(update, preparation) if update and does else None
    if due is None or not due.parts:
        return set()
    return {*due.domains, *([due.home] if due.needs_schema_master else [])}
