# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The running services of Exchange."""

lazy from ..windows.host import Host


def exchange_services(host: Host) -> list[str]:
    """Return Exchange's services that are not stopped, in the order in which they must stop."""
    names: list[str] = []
    for service in host.services.values():
        if service.name.startswith("MSExchange") and service.state != "stopped":
            for name in [*(s.name for s in host.service_manager.running_dependents(service.name)), service.name]:
                if name not in names:
                    names.append(name)
    return names
