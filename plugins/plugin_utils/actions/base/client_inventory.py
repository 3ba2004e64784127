# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of the actions that ask who covers for a server: it gives them what only the inventory knows."""

from collections.abc import Mapping, Sequence

from ...dag import client_cover
from ...exchange.servers.client_services import stopped_protocol_services
from ...formats.clients import InventoryHost
from ...formats.host import HostFacts
from ...gates.signed_statements import Override, is_retired
from ...hosts.addresses import without_brackets
from ...settings.scopes import by_setting, value_of
from ...settings.server_names import computer_of
from ..settings.setting_variables import Variables
from .action import ControlAction

_SETTINGS = ("load_balanced", "web_port", *(f"{check}_failure" for check in client_cover.HEALTH_CHECKS))


class ClientInventoryAction(ControlAction):
    """An action that needs the pools, addresses and settings of all Exchange servers."""

    def inventory_hosts(
        self, facts: Mapping[str, HostFacts], overrides: Sequence[Override] = ()
    ) -> dict[str, InventoryHost]:
        """Return the Exchange servers of the inventory by computer name. ``facts``: of those that were read."""
        task_vars = self._task_variables
        group = task_vars.get("groups", {}).get(self._setting(task_vars, "hosts"), ())

        hosts: dict[str, InventoryHost] = {}
        for host in dict.fromkeys([*facts, *group]):
            settings = by_setting(Variables(task_vars, self._templar).of(host, _SETTINGS))
            address = str(self._variable_reader(host)("ansible_host") or host)
            exchange = facts[host].get("exchange") if host in facts else None
            name = (exchange and exchange["computer_name"]) or computer_of(address) or computer_of(host) or host
            accepts = [name for name in client_cover.HEALTH_CHECKS if value_of(f"{name}_failure", settings) != "stop"]
            hosts.setdefault(
                name.upper(),
                {
                    "host": host,
                    "pool": value_of("load_balanced", settings) or None,
                    "address": without_brackets(address),
                    "port": value_of("web_port", settings),
                    "optional": _optional_services(facts[host]) if exchange else None,
                    "stopped": stopped_protocol_services(facts[host]) if exchange else None,
                    "component_requests": facts[host].get("component_requests", {}) if exchange else {},
                    "in_run": host in facts,
                    "retired": facts[host].get("retired", False) if exchange else is_retired(host, overrides),
                    "accepts": accepts,
                    "override": _override_reason(host, overrides),
                },
            )
        return hosts


def _optional_services(facts: HostFacts) -> list[str]:
    """Return the optional protocols that are in use. An inactive component stops its service, so auto counts, too."""
    in_use = {
        name.casefold()
        for name, service in facts["exchange"]["services"].items()
        if service.get("state") == "running" or service.get("start_type") == "auto"
    }
    return [name for name, service in client_cover.OPTIONAL_SERVICES.items() if service.casefold() in in_use]


def _override_reason(host: str, overrides: Sequence[Override]) -> str | None:
    for override in overrides:
        is_for_host = not override.hosts or override.names(host)
        if override.gate == client_cover.CHECK and is_for_host:
            return override.reason
    return None
