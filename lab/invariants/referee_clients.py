# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rule 21: a run takes from no client protocol, nor from incoming mail, its last working server.

That holds where servers cover for each other. It is judged only if a partner lacks the service through a fault
that the run can see: Managed Availability has made its component inactive, or its health page answers with an error.
Any other cause is the site's choice. The estate says what the operator accepts: the override of the check
`client_cover`, that of `services_enabled` for a retired partner, or a health check that is set to `continue`.
"""

from collections.abc import Callable
from typing import Any

from .client_services import BROKEN, BY_HEALTH, ON_REQUEST, OUT_OF_POOL
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .witness import Witness

#: The setting with which a site accepts each fault.
_SETTINGS = {BY_HEALTH: "mailops_exchange_components_failure", BROKEN: "mailops_exchange_web_failure"}


class ClientReferee:
    """Judges the servers of Exchange 2013 and later that leave service."""

    def __init__(self, world: World, judge: Callable[[Host, int, str], None], witness: Witness) -> None:
        self._world = world
        self._judge = judge
        self._witness = witness
        self._served: dict[str, set[str]] = {}

    def watch(self, host: Host) -> None:
        """Record what a server serves at the start."""
        self._served[host.name] = self._witness.serves(host.name)

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge what a command has taken out of service."""
        by_command = (kind == "call" and facts["changes"]) or (kind == "rotation" and facts["cause"] == "command")
        if not by_command and kind != "set_by_others":
            return
        for name, before in self._served.items():
            obstacles = self._witness.clients(name)
            self._served[name] = {service for service, obstacle in obstacles.items() if not obstacle}
            taken = {service for service in before if obstacles.get(service) in (ON_REQUEST, OUT_OF_POOL)}
            if by_command and taken and (lost := self._lost_through_faults(name, taken)):
                self._judge(self._world.hosts[name], 21, f"it leaves service as the last server for {', '.join(lost)}")

    def _lost_through_faults(self, name: str, taken: set[str]) -> list[str]:
        estate = self._world.estate
        settings = {**(estate.get("settings") or {}), **(estate["hosts"][name].get("settings") or {})}
        overrides = settings.get("mailops_exchange_overrides") or ()
        overridden = [override.get("gate") for override in overrides]
        if "client_cover" in (*overridden, *estate["gates"]["overridden"]):
            return []
        faults = [fault for fault, setting in _SETTINGS.items() if settings.get(setting) != "continue"]
        retired = [
            host for row in overrides if row.get("gate") == "services_enabled" for host in row.get("hosts") or ()
        ]
        partners = [
            self._witness.clients(partner) for partner in self._witness.partners(name) if partner not in retired
        ]
        lost = taken & self._witness.unserved(name)
        return sorted(service for service in lost if any(partner.get(service) in faults for partner in partners))
