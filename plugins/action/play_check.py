# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: check that the play which calls the role of a topology can follow the plan."""

from __future__ import annotations

from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.action import ControlAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.written_plays import in_batches
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling import own_play
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.host_results import read_host_results
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.progress import Hosts


class ActionModule(ControlAction):
    """Compares the hosts, batches and strategy of its play with the plan."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return the refusal, which the role reports when it has released the locks. Fail at once without a run."""
        variables = self._task_variables
        in_play = list(variables["ansible_play_hosts_all"])
        facts = read_host_results(variables["hostvars"]) or variables["hostvars"]
        plan: Any = facts[self._host_name].get("exchange_roll_current")
        hosts = Hosts(plan, self._host_name, facts, in_play, in_play)
        has_ended = hosts.run.in_apply and not hosts.run.started
        if not plan or has_ended:
            return {"failed": True, "refused": True, "msg": own_play.NO_START}
        if hosts.run.in_apply and bool(self._task.check_mode) != bool(variables["ansible_check_mode"]):
            return {"refusal": own_play.OTHER_CHECK_MODE}

        order = own_play.servers_in_order(plan)
        play = self._task.get_play()
        described = own_play.OwnPlay(
            batches=in_batches(in_play, play.serial),
            strategy=str(play.strategy),
            follows_start_run=hosts.run.in_apply,
            group_is_in_order=order == [host for host in self._groups().get(own_play.GROUP, ()) if host in order],
        )
        # With strategy free, other servers of this batch may be ahead. They must all get the same answer.
        batch = variables["ansible_play_batch"]
        done = [host for host in hosts.those(order, lambda state: state.has_turn) if host not in batch]
        return {"refusal": own_play.play_refusal(plan, described, done)}
