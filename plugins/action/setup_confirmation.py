# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: wait until the operator has confirmed the Setups that have left no proof of their success."""

from typing import Any

from ..plugin_utils.actions.base.action import Session
from ..plugin_utils.actions.base.operator_action import OperatorAction
from ..plugin_utils.actions.base.update_action import UpdateAction
from ..plugin_utils.exchange.installer import confirmation_call
from ..plugin_utils.formats.results import Result


class ActionModule(UpdateAction, OperatorAction):
    """Prompts the operator only if there is such a Setup."""

    def perform(self, session: Session, options: dict[str, Any]) -> Result:
        """Ask and wait. A confirmation changes nothing on the server."""
        confirmed = confirmation_call.ask(
            session,
            self.known_updates(options, []),
            self.operator_options({**options, "step": None}),
            options["timeout"],
            only_service_pack=options["only_service_pack"],
        )
        titles = " and ".join(setup["title"] for setup in confirmed)
        message = f"The operator has confirmed Setup for {titles}." if confirmed else "No Setup lacks its proof."
        return {"changed": False, "msg": message}
