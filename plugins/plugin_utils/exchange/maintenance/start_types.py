# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start type of a service, and what it does not show: whether an automatic service starts only after the others.

sc.exe removes that delay when it sets a service to "auto" [R]. Therefore the delay is saved next to the start type.
"""

from collections.abc import Collection
from typing import cast

from ...formats.state_files import SavedService
from ...formats.states import ServiceState, StartSetting, StartType
from ...hosts.session import Session

SERVICES_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services"


def delayed_services(session: Session, names: Collection[str]) -> set[str]:
    """Return the automatic services with a delayed start [V, DelayedAutostart in exported keys]."""
    keys = session.registry_keys([f"{SERVICES_KEY}\\{name}" for name in names]) if names else []
    return {name for name, key in zip(names, keys, strict=True) if key.value("DelayedAutostart", 0)}


def entry_to_save(start_type: StartType | None, state: ServiceState, *, delayed: bool) -> SavedService:
    """Return the entry of a service for a state file."""
    entry: SavedService = {"start_type": start_type, "state": state}
    if delayed:
        entry["delayed"] = True
    return entry


def saved_start_type(saved: SavedService) -> StartSetting:
    """Return the start type to restore, in the words of a session."""
    # A state file with an unknown start type is refused when it is read.
    return (
        "delayed" if saved["start_type"] == "auto" and saved.get("delayed") else cast("StartType", saved["start_type"])
    )
