# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: save on a host the owners of the groups before an update, and the possible owners of virtual servers."""

from typing import Any, ClassVar

from ..plugin_utils.actions.base.action import HostAction, Session
from ..plugin_utils.actions.base.arguments import ArgumentRules
from ..plugin_utils.rolling.data_format import Step, no_step
from ..plugin_utils.up_to_2003.exchange.state_files import owners

NO_STATE_FILE: dict[str, Any] = {"owners": None}


class ActionModule(HostAction):
    """Writes or removes the state file."""

    rules: ClassVar[ArgumentRules] = {"required_if": [("state", "present", ["owners"])]}

    def expected_state(self, options: dict[str, Any], step: Step) -> dict[str, Any]:
        """Return what is saved afterwards."""
        if options["state"] == "absent":
            return dict(NO_STATE_FILE)
        return dict(owners.make_state_file(options["owners"], options["possible_owners"], options["offline"]))

    def observe(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        """Return the content of the state file."""
        return dict(owners.read_state_file(session) or NO_STATE_FILE)

    def preview(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        """Return the state file before and after the change."""
        return {"before": self.observe(session, options), "after": self.expected_state(options, no_step())}

    def perform(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        """Write or remove the state file. An existing one keeps its owners, because they are the original ones."""
        before = self.observe(session, options)
        after = self.expected_state(options, no_step())
        if options["state"] == "absent":
            changed = owners.remove_state_file(session)
            return {"changed": changed, "before": before, "after": after, "msg": "There is no state file on the host."}
        saved = owners.make_state_file(after["owners"], after["possible_owners"], after.get("offline"))
        changed = owners.write_state_file(session, saved)
        return {
            "changed": changed,
            "before": before,
            "after": after,
            "msg": f"Saved: {owners.describe_state_file(saved)}.",
        }
