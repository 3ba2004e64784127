# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: read where databases are active, whether they are mounted, and how many of their copies are healthy."""

from typing import Any

from ..plugin_utils.actions.base.action import ControlAction, display
from ..plugin_utils.actions.cmdlets import organization_shell
from ..plugin_utils.actions.logon import account_options
from ..plugin_utils.exchange.maintenance import database_status
from ..plugin_utils.formats.action_results import DatabaseInfoResult


class ActionModule(ControlAction):
    """Reads all databases at once."""

    accounts = (account_options.SHELL,)

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Read from the first server that responds."""
        with organization_shell(self._connection, options, display.vvv) as shell:
            databases = database_status.read(shell, options["only_on"])
        dismounted = [name for name, database in databases.items() if database["mounted"] is False]
        without_spare_copy = [
            name for name, database in databases.items() if len(database["copies"]) > 1 and len(database["healthy"]) < 2
        ]
        summaries = [f"{len(databases)} databases"]
        summaries += [f"not mounted: {', '.join(dismounted)}"] if dismounted else []
        summaries += [f"down to one healthy copy: {', '.join(without_spare_copy)}"] if without_spare_copy else []
        result: DatabaseInfoResult = {"copies": databases, "msg": f"{'; '.join(summaries)}."}
        return dict(result)
