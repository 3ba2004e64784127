# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data of the real servers, and their names in the estate."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..formats.checks import CheckResult
from ..formats.dag import DagFacts
from ..formats.directory import AccountLogon, DirectoryFacts
from ..formats.host import DirectoryServer, HostFacts, PreflightFacts
from ..formats.incoming import read_as
from ..formats.organization import OrganizationFacts
from ..formats.update import Update
from ..gates.model import preflight_facts
from ..updates.problems import why_not_read

EstatePart = dict[str, Any]
"""An estate of the lab, or a part of one, as it is written to the file."""

MAX_NAME_LENGTH = 15
"""Maximum length of the names of computers and clusters."""


@dataclass(frozen=True)
class ObservedServers:
    """The data that preflight has read."""

    hosts: Mapping[str, HostFacts]
    """By their names in the inventory, with ``facts``."""
    controllers: Mapping[str, HostFacts] = field(default_factory=dict)
    """By their names in the inventory."""
    directory: DirectoryFacts | None = None
    organization: OrganizationFacts = field(default_factory=lambda: read_as(OrganizationFacts, {}, ""))
    dags: Mapping[str, DagFacts] = field(default_factory=dict)
    connections: Mapping[str, str] = field(default_factory=dict)
    """The connection plugin of each host (winrm, rpc)."""
    settings_by_host: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    """The settings of each host from the inventory."""
    update_names: Sequence[str] = ()
    """The updates as the operator has specified them. A release has one name."""
    updates: Sequence[Update] = ()
    """The same updates and their prerequisites, as entries of the catalogue."""
    gates: Sequence[CheckResult] = ()
    """The results of the preflight checks."""

    def has_failed_check(self, gate: str, host: str | None = None) -> bool:
        """Return whether a check has failed, for any host or for the given one."""
        return any(
            row["id"] == gate and row["result"] == "failed" and host in (None, row["host"]) for row in self.gates
        )

    def directory_entry(self, name: str | None) -> DirectoryServer | None:
        """Return a server or virtual server as Active Directory shows it, if it does."""
        return self.directory["servers"].get(name or "") if self.directory else None

    @property
    def account(self) -> AccountLogon:
        """Active Directory's answers about the account that runs setups."""
        return self.directory.get("account", {}) if self.directory else {}

    @property
    def usable_hosts(self) -> dict[str, HostFacts]:
        """The hosts with sufficient data: they have Exchange, and the cluster of a node was read."""
        return {name: facts for name, facts in self.hosts.items() if not self.why_unusable(name)}

    def preflight_facts(self, host: str) -> PreflightFacts:
        """Return the facts that the preflight checks have read of a host. Empty if they have read none."""
        return preflight_facts(self.hosts[host])

    @property
    def time(self) -> float:
        """The latest time that a server has reported, in epoch seconds."""
        return max(float(self.preflight_facts(name)["time"] or 0) for name in self.usable_hosts)

    def why_unusable(self, host: str) -> str:
        """Return why a host cannot be in the estate, or "" if it can."""
        facts = self.hosts[host]
        if "exchange" not in facts or facts.get("unreachable"):
            return why_not_read(facts)[0]
        if not facts["exchange"]["installed"]:
            return "it has no Exchange."
        return str(facts["cluster_problem"]) if facts["exchange"]["clustered"] and not facts["cluster"] else ""


class EstateNames:
    """The names of computers in the estate. They are the real ones, spelled as in the inventory if possible."""

    def __init__(self, observed: ObservedServers) -> None:
        """Assign a name to every host that was read, and to every domain controller."""
        self.hosts: dict[str, str] = {}
        self.controllers: dict[str, str] = {}
        self._by_computer: dict[str, str] = {}
        for name, facts in observed.usable_hosts.items():
            computer = str(facts["exchange"]["computer_name"] or name.partition(".")[0])
            self.hosts[name] = self._choose_name(name, computer)
            self._by_computer[computer.upper()] = self.hosts[name]
        for name in observed.controllers:
            # The name of a domain controller is not read. It is the first label of the name in the inventory.
            self.controllers[name] = self.hosts.get(name) or self._choose_name(name, name.partition(".")[0])

    def _choose_name(self, inventory: str, computer: str) -> str:
        if inventory.upper() == computer.upper() == valid_computer_name(inventory).upper():
            return inventory
        return unused_name(
            valid_computer_name(computer).lower() or "host", {*self.hosts.values(), *self.controllers.values()}
        )

    def of(self, computer: object) -> str | None:
        """Return the name of a computer in the estate, or None if it is missing there."""
        return self._by_computer.get(str(computer).upper())

    def all_of(self, computers: Iterable[object]) -> list[str]:
        """Return the names of those computers that are in the estate."""
        return [name for computer in computers if (name := self.of(computer))]


def valid_computer_name(name: str) -> str:
    """Return the part of a name that a computer can have: letters, digits and hyphens, but not only digits."""
    cleaned = re.sub(r"[^A-Za-z0-9-]+", "-", name)[:MAX_NAME_LENGTH].strip("-")
    return f"h{cleaned}"[:MAX_NAME_LENGTH] if cleaned.isdecimal() else cleaned


def unused_name(name: str, taken: Iterable[str]) -> str:
    """Return the name, with a number at its end if it is already taken."""
    used = {other.casefold() for other in taken}
    candidate = name
    number = 1
    while candidate.casefold() in used:
        number += 1
        candidate = f"{name[: MAX_NAME_LENGTH - len(str(number))]}{number}"
    return candidate


def hours(value: object) -> float | None:
    """Return an age in the form of the estate, to a tenth of an hour, or None."""
    return round(float(str(value)), 1) if value is not None else None
