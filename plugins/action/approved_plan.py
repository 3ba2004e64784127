# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: save the approved plan on a server, for a run that continues it from another control node."""

from typing import Any, ClassVar

from ..plugin_utils.actions.base.action import HostAction, Session
from ..plugin_utils.actions.base.arguments import ArgumentRules
from ..plugin_utils.exchange.state_files import approved_plan
from ..plugin_utils.run.plan_text import pack


class ActionModule(HostAction):
    """Writes, removes or reads the plan."""

    rules: ClassVar[ArgumentRules] = {"required_if": [("state", "present", ["plan"])]}

    def perform(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        """Write the plan, remove it, or return what is there."""
        if options["state"] == "absent":
            return {"changed": approved_plan.remove(session), "msg": "There is no approved plan on the host."}
        if options["state"] == "present":
            changed = approved_plan.save(session, pack(options["plan"]))
            return {"changed": changed, "msg": "The approved plan is on the host, for a run that continues it."}
        stored = approved_plan.read(session)
        return {"packed": stored, "msg": "There is an approved plan." if stored else "There is no approved plan."}
