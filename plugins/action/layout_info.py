# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: read what a plan needs of an organisation of Exchange 2013 and later, in one session."""

from __future__ import annotations

from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import account_options
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.action import EXPECTED, ControlAction, display
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.cmdlets import organization_shell
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.dags import read_groups
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.organization import read_organization


class ActionModule(ControlAction):
    """Reads the DAGs and the mail routes."""

    accounts = (account_options.SHELL,)

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Read what is asked for. The DAGs are returned even if the routes cannot be read."""
        with organization_shell(self._connection, options, display.vvv) as shell:
            result: dict[str, Any] = {
                "dags": read_groups(shell, [], options["dead_members"]) if options["dags"] else {}
            }
            if options["routes_by"]:
                try:
                    organization, _problems = read_organization(shell, [options["routes_by"]], ["routes"], self._say)
                    result["routes"] = organization["routes"]
                except EXPECTED as error:
                    return {**result, **self._failure(error, changed=False)}
        return {**result, "msg": "The organization was read."}
