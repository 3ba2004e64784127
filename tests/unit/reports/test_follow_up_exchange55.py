# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks that a plan leaves to an operator: they are due once their host has the update, not before."""

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.follow_up import planned_follow_up_tasks
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import no_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import task_for

PLAN = {
    "due": [
        task_for("n1", "the Performance Optimizer."),
        task_for("n2", "the Performance Optimizer."),
        task_for("n2", "the upgrade of the Active Directory Connector.", "connector"),
    ]
}


def install(host: str, status: str = "ok") -> dict[str, object]:
    return {"step": "install_update", "host": host, "status": status, "changed": True}


def test_only_of_hosts_that_were_updated() -> None:
    assert planned_follow_up_tasks(PLAN, [], []) == []
    assert planned_follow_up_tasks(PLAN, [install("n2", "failed")], []) == []
    assert planned_follow_up_tasks(PLAN, [install("n1")], []) == [task_for("n1", "the Performance Optimizer.")]
    assert planned_follow_up_tasks(PLAN, [install("n1"), install("n2")], []) == PLAN["due"]
    assert planned_follow_up_tasks(no_plan(), [install("n1")], []) == []


def test_what_an_action_has_said_itself_is_not_said_again() -> None:
    told = [task_for("n2", "Active Directory Connector is left as it is.", "connector")]
    assert planned_follow_up_tasks(PLAN, [install("n2")], told) == [task_for("n2", "the Performance Optimizer.")]
