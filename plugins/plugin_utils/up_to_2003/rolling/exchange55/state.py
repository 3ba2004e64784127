# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planner's data on Exchange 5.5 on one server, except its level: services, optimizer, add-ons."""

from collections.abc import Mapping
from dataclasses import dataclass

from ....formats.host import HostFacts
from ....formats.states import ServiceState
from ....rolling.model import Host
from ....updates.problems import Problems
from ....updates.updates import Updates

PRODUCT = "5.5"
ADDONS_WITH_SETUP = frozenset({"mailbox_manager"})
"""Add-ons with a setup program. The files of the other one are copied [V, Q238573]."""
DUE = "due"
BEGUN = "begun"


@dataclass(frozen=True)
class State55:
    """Exchange 5.5 on a server."""

    running: tuple[str, ...] = ()
    """Services of Exchange that are not stopped."""
    saved_services: Mapping[str, ServiceState] | None = None
    """Services that an earlier run has stopped -> their state before."""
    optimizer: str | None = None
    """State of the Performance Optimizer in its state file: due, begun (an earlier run has started it), or None."""
    tuning_saved: bool = False
    """True if the values that the optimizer overwrites were saved."""
    addons: tuple[str, ...] = ()
    """Add-ons that are older than the service pack of the run."""
    versions: Mapping[str, str | None] | None = None
    """Versions of these add-ons."""

    @property
    def unfinished(self) -> bool:
        """True if an earlier run has stopped Exchange, or if its Performance Optimizer still has to run."""
        return self.saved_services is not None or bool(self.optimizer)


def read_state(name: str, facts: HostFacts, updates: Updates, problems: Problems) -> State55:
    """Return the state of a host with Exchange 5.5 from the entry ``exchange55`` of the host's data.

    Add-ons are due only if the run has a service pack. On a cluster node the cluster controls the services, and neither
    the optimizer nor the setup of an add-on is run.
    """
    is_clustered = bool(facts["exchange"].get("clustered"))
    has_service_pack = updates.service_pack(PRODUCT) is not None
    exchange55 = facts["exchange55"]
    if not exchange55:
        if not is_clustered:
            problems.add(
                name,
                "The state of the Exchange 5.5 services on the host is unknown.",
                "Find out why the host's services cannot be listed.",
                "seen",
            )
        return State55()

    addons = exchange55.get("addons") or {}
    outdated_addons = tuple(
        sorted(addon for addon, row in addons.items() if has_service_pack and (row or {}).get("due"))
    )
    versions = {addon: (addons[addon] or {}).get("version") for addon in outdated_addons}
    if is_clustered:
        return State55(addons=outdated_addons, versions=versions)

    optimizer = exchange55.get("optimizer")
    if optimizer not in (None, DUE, BEGUN):
        problems.add(
            name,
            f"The Performance Optimizer's state file on the host has the unknown value {optimizer!r}.",
            "Check mailops\\roll in the host's Windows folder, and delete the state file once the optimizer has run.",
        )

    # ``note`` is the state file with the services that an earlier run has stopped.
    state_file = exchange55.get("note")
    saved_services: dict[str, ServiceState] | None = None
    if state_file is not None:
        saved_services = {service: (row or {}).get("state") or "running" for service, row in sorted(state_file.items())}

    return State55(
        running=tuple(sorted(exchange55.get("running") or {})),
        saved_services=saved_services,
        optimizer=optimizer,
        tuning_saved=bool(exchange55.get("tuning_saved")),
        addons=outdated_addons,
        versions=versions,
    )


def state55_of(host: Host) -> State55:
    """Return the data on Exchange 5.5 on a host."""
    return host.product_state if isinstance(host.product_state, State55) else State55()
