# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: lock a server at the start of a run, and decide whether the run can start."""

from typing import Any

from ..plugin_utils.actions.base.action import Session
from ..plugin_utils.formats.action_results import LockResult
from ..plugin_utils.formats.host import DirectoryServer, no_facts
from ..plugin_utils.formats.incoming import read_as
from ..plugin_utils.run.excluded_servers import last_servers_of_site
from ..plugin_utils.updates.saved_progress import saved_progress
from ..plugin_utils.updates.server_state import ServerState, lock_remedy, server_state
from ..plugin_utils.wording.servers import Server, same_server
from . import server_lock

_UNCHANGED = "Nothing was changed."


class ActionModule(server_lock.ActionModule):
    """Returns a refusal instead of a failure, because a failed task with ``run_once`` would skip the end of the run."""

    def perform(self, session: Session, options: dict[str, Any]) -> LockResult:
        """Read or write the lock. After a refusal, the remaining servers of the task are left alone."""
        if session.run_facts.knows(self._yielding_key):
            return {"msg": "This run yields to another one.", "locked": False}

        state = "observed" if options["only_read"] else "taken"
        result = super().perform(session, {**options, "state": state, "maintenance": None, "silent": False})
        host = self._host_name
        other = result["other"]
        facts = result.get("found") or no_facts()
        server = Server.of(host, facts)
        state_now = server_state(host, facts)
        if other and not (options["only_read"] and other["over"]):
            result["refusal"] = f"{host}: {result['msg']} {_UNCHANGED} {lock_remedy(other)}"
        # The plan itself evaluates the members of a DAG.
        elif state_now.is_left_by_run and not saved_progress(facts).policy:
            result["refusal"] = (
                f"{host} is out of service after an interrupted run, so"
                f" {', '.join(self._task_variables['ansible_play_hosts_all'])} must stay in service. {_UNCHANGED}"
                f" {host} has to be finished first, but --limit excludes it."
            )
        elif state_now is ServerState.MANUAL_MAINTENANCE and (last := self._last_servers_beside(server)):
            result["refusal"] = (
                f"{host} is in maintenance mode, so {', '.join(last)} is the last Mailbox server of its site."
                f" {_UNCHANGED} If {host} will not return, list it in mailops_exchange_dead_members."
            )

        # The playbook ready names every server that is in the way.
        if "refusal" in result and not self._task.check_mode:
            session.run_facts.remember(self._yielding_key)
        return {"locked": not (other or options["only_read"]), **result}

    def _last_servers_beside(self, server: Server) -> list[str]:
        """Return the server of this run that is the only other Mailbox server in the site, unless this one is dead."""
        variables = self._task_variables
        if any(same_server(server, name) for name in self._setting(variables, "dead_members") or ()):
            return []
        listed = (variables["exchange_roll_directory_info"].get("directory") or {}).get("servers") or {}
        directory = read_as(dict[str, DirectoryServer], listed, "servers")
        return last_servers_of_site(
            server, directory, map(self._server_in_run, variables["exchange_roll_current"]["turns"])
        )

    def _server_in_run(self, host: str) -> Server:
        facts = self._task_variables["hostvars"][host].get("exchange_roll_facts") or {}
        return Server(host, (facts.get("exchange") or {}).get("computer_name"))

    def _attempt(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return no failure. Preflight checks and plan decide whether the run depends on a server that is silent."""
        result = super()._attempt(options)
        is_unreachable = result.pop("unreachable", False)
        failed = result.pop("failed", False)
        if failed and not options["only_read"]:
            result["refusal"] = f"{self._host_name}: {result['msg']} {result.get('remedy', '')}".strip()
        # A server that responds later is locked before its update.
        return {"refusal": "", "locked": (is_unreachable or failed) and not options["only_read"], **result}
