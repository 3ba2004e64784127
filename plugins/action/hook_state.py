# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: save on a server which hooks are pending there."""

from typing import Any

from ..plugin_utils.actions.base.action import HostAction, Session
from ..plugin_utils.exchange.state_files import pending_hooks
from ..plugin_utils.formats.results import Result


class HookResult(Result, total=False):
    """The result of ``hook_state``."""

    pending: list[str]


class ActionModule(HostAction):
    """Writes the state file. This does not count as a change of the server."""

    def observe(self, session: Session, options: dict[str, Any]) -> HookResult:
        """Return the pending hooks."""
        return _result(pending_hooks.read(session))

    def perform(self, session: Session, options: dict[str, Any]) -> HookResult:
        """Add and remove pending hooks. A hook may have restarted the server, so wait for it."""
        if session.read_only:
            return self.observe(session, options)
        return _result(
            self.read_with_retries(
                session,
                lambda: pending_hooks.update(session, options["pending"], options["finished"]),
                options["reach_timeout"],
            )
        )


def _result(pending: list[str]) -> HookResult:
    return {"pending": pending, "msg": f"Pending hooks: {', '.join(pending) or 'none'}."}
