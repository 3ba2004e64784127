# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: read whether a host has Active Directory Connector, its version, and whether its map files are customised."""

from typing import Any

from ..plugin_utils.actions.base.action import HostAction, Session
from ..plugin_utils.actions.base.update_action import UpdateAction
from ..plugin_utils.facts.shared_reads import describe_skipped_connector
from ..plugin_utils.formats.host import Connector
from ..plugin_utils.up_to_2003.exchange.servers.connector import read_connector


class ActionModule(UpdateAction, HostAction):
    """Reads the connector of a host."""

    def perform(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        """Read the connector. None is a valid result."""
        known = self.known_updates(options, options["updates"])
        updates = [known[key] for key in options["updates"]]
        shipped = options["shipped_maps"]
        maps = options["maps"] or {}
        connector = self.read_with_retries(
            session, lambda: read_connector(session, updates, shipped, maps), options["reach_timeout"]
        )
        result: dict[str, Any] = {"connector": connector, "msg": _describe_connector(connector)}
        if connector and connector["due"] and options["leave"]:
            result["due"] = [describe_skipped_connector(session.host, connector, known)]
        return result


def _describe_connector(connector: Connector | None) -> str:
    if connector is None:
        return "Active Directory Connector is not installed."
    due = ""
    if connector["due"]:
        due = " Its upgrade was started." if connector["begun"] else " It needs an upgrade."
    custom = {True: "customized", False: "unchanged", None: "possibly customized"}[connector["custom_maps"]]
    return (
        f"Active Directory Connector {connector['version'] or 'of unknown version'}; its map files are {custom}.{due}"
    )
