# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action cluster_state_file: it saves the owners of the groups on a node, once."""

from ansible_collections.mailops.exchange.plugins.action.cluster_state_file import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import node_session, run_task
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged

OWNERS = {"owners": {"EVS1": "N1"}, "possible_owners": {"EVS1": ["N1", "N2"]}}


def test_a_different_state_file_is_not_overwritten() -> None:
    node = node_session("n1")
    run_task(node, ActionModule, OWNERS)
    with unchanged(node.world):
        result = run_task(node, ActionModule, {"owners": {"EVS1": "N2"}})
    assert result["failed"] is True
    assert result["changed"] is False
    assert result["details"]["note"].items() >= OWNERS.items()


def test_check_mode_predicts_the_change() -> None:
    node = node_session("n1")
    result = run_task(node, ActionModule, OWNERS, check_mode=True)
    assert result["changed"] is True
    assert result["before"] == {"owners": None}
    assert result["after"] == OWNERS
    planned = {**OWNERS, "step": {"step": "note_owners", "before": {"owners": None}, "after": OWNERS}}
    assert run_task(node, ActionModule, planned, check_mode=True)["changed"]
    assert run_task(node, ActionModule, {**planned, "possible_owners": {}}, check_mode=True)["failed"]


def test_owners_are_required() -> None:
    assert "missing: owners" in run_task(node_session("n1"), ActionModule, {})["msg"]
