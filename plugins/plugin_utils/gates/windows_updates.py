# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Findings on updates of Windows: packages (.msu) that wusa.exe would refuse, and a Windows that updates itself."""

from collections.abc import Iterator

from ..formats.update import Update
from ..updates.kinds import kind_of
from ..updates.levels import later_hotfixes
from ..wording.lists import join_names
from .model import FAILED, PASSED, WARNING, Finding, View

_INSTALLER_SERVICES = {"wuauserv": "Windows Update", "trustedinstaller": "Windows Modules Installer"}
"""Services without which wusa.exe ends with 0x80070422 [V, sous-chefs/powershell#40]. That the second one is needed:
[V, public scripts that repair servicing]."""


def automatic_updates(view: View) -> Iterator[Finding]:
    """Check that no policy lets a server restart by itself, also one that only covers for others in this run."""
    for host in filter(view.is_modern, view.readable_hosts if view.hosts_to_update else ()):
        if view.facts(host).get("automatic_updates"):
            yield Finding(
                host,
                WARNING,
                "a policy lets Windows install updates and restart by itself, also while another server is in "
                "maintenance mode",
                "Set the Group Policy Configure Automatic Updates to download or notify only (AUOptions 3 or 2).",
            )
        elif view.facts(host).get("automatic_updates") is not None:
            yield Finding(host, PASSED, "no policy schedules the installation of updates")


def disabled_services(view: View, host: str) -> Finding | None:
    """Return a finding if a server gets an update of Windows while a service that installs it is disabled."""
    services = view.facts(host).get("services") or {}
    disabled = [
        name
        for name, service in services.items()
        if name.casefold() in _INSTALLER_SERVICES and service["start_type"] == "disabled"
    ]
    if not disabled or not _windows_packages(view, host):
        return None
    service_names = join_names([f"{_INSTALLER_SERVICES[name.casefold()]} ({name})" for name in disabled])
    commands = "; ".join(f"sc config {name} start= demand" for name in disabled)
    return Finding(
        host,
        FAILED,
        f"Windows updates cannot be installed (0x80070422), because this is disabled: {service_names}",
        f"Set the start type to manual ({commands}), also in a Group Policy that sets it.",
    )


def maybe_superseded(view: View) -> Iterator[Finding]:
    """Yield a warning for each update of Windows that is older than one that its server has."""
    for host in view.hosts_to_update:
        for update in _windows_packages(view, host):
            if later := later_hotfixes(update, view.readable_hosts[host]["exchange"]["hotfixes"]):
                yield Finding(
                    host,
                    WARNING,
                    f"{update['result']['hotfix']} may be superseded: the server has the newer {join_names(later)}",
                    f"If one of these is a Windows cumulative update, remove {update['id']} from "
                    "mailops_exchange_update. Otherwise the run tries it, and skips it if Windows declines it.",
                )


def _windows_packages(view: View, host: str) -> list[Update]:
    """Return the packages of Windows that a server with Exchange 2013 or later still gets."""
    updates = view.chain(host) if view.is_modern(host) else []
    return [update for update in updates if kind_of(update).has_package and not kind_of(update).is_for_exchange]
