# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: read what a plan needs of an organisation of Exchange 2013 and later, in one session."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ..plugin_utils.actions import account_options
from ..plugin_utils.actions.action import EXPECTED_ERRORS, display
from ..plugin_utils.actions.client_inventory import ClientInventoryAction
from ..plugin_utils.actions.cmdlets import organization_shell
from ..plugin_utils.cmdlets.result_fields import Answer
from ..plugin_utils.cmdlets.shell import ExchangeShell
from ..plugin_utils.exchange.maintenance.dags import read_dags
from ..plugin_utils.exchange.servers import client_services
from ..plugin_utils.exchange.servers.organization import read_organization
from ..plugin_utils.formats.action_results import DagInfoResult
from ..plugin_utils.formats.dag import DagFacts
from ..plugin_utils.formats.host import read_hosts
from ..plugin_utils.gates.signed_statements import read_overrides
from ..plugin_utils.hosts.errors import HostError, Refused


class ActionModule(ClientInventoryAction):
    """Reads the DAGs, the mail routes, and what the servers serve to clients."""

    accounts = (account_options.SHELL,)

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Read what is asked for. Only the DAGs and the routes are needed for a plan."""
        try:
            with organization_shell(self._connection, options, display.vvv) as shell:
                return self._read(shell, options)
        except HostError as error:
            if options["dags"] or options["routes_by"]:
                raise
            unread: DagInfoResult = {"dags": {}, "msg": "The organization was not read."}
            return {**unread, **_without_clients(error)}

    def _read(self, shell: ExchangeShell, options: dict[str, Any]) -> dict[str, Any]:
        """Return the parts of the result. The DAGs are returned even if the routes cannot be read."""
        component_rows: dict[str, list[Answer]] = {}
        dags = read_dags(shell, [], options["dead_members"], component_rows) if options["dags"] else {}
        result: dict[str, Any] = dict(DagInfoResult(dags=dags))
        if options["routes_by"]:
            try:
                organization, _problems = read_organization(shell, [options["routes_by"]], ["routes"], self._say)
                result["routes"] = organization["routes"]
            except EXPECTED_ERRORS as error:
                return {**result, **self._failure(error, changed=False)}
        if options["clients_of"]:
            result |= self._read_clients(shell, options, dags, component_rows)
        return {**result, "msg": "The organization was read."}

    def _read_clients(
        self,
        shell: ExchangeShell,
        options: dict[str, Any],
        dags: dict[str, DagFacts],
        component_rows: dict[str, list[Answer]],
    ) -> dict[str, Any]:
        facts = read_hosts(options["clients_of"], "clients_of")
        overrides = []
        # The preflight checks report a mistake in them.
        with suppress(Refused):
            overrides = read_overrides(options["overrides"])
        dag_of = {member: name for name, dag in dags.items() for member in dag["members"]}
        down = {name for dag in dags.values() for name, member in dag["members"].items() if not member.get("up")}
        try:
            servers = client_services.list_servers(shell, self.inventory_hosts(facts, overrides), dag_of)
            # A member of the run that is down comes back before another one leaves.
            servers = [server for server in servers if server["name"] not in down or server["host"] in facts]
            return {"clients": client_services.read_with_partners(shell, servers, facts, component_rows)}
        except HostError as error:
            return _without_clients(error)


def _without_clients(error: HostError) -> dict[str, list[str]]:
    return {"warnings": [f"It is unknown whether the servers cover for each other's clients: {error.message}"]}
