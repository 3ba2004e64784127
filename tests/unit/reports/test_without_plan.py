# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a playbook that has no plan."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, ended, rolled

NOT_MEASURED = "This run had no plan, so it has not measured outages."


def after_a_module(result):
    record = Record(BEGIN)
    record.step_done("ex1", result, BEGIN)
    return record


@pytest.mark.parametrize("changed", [True, False])
def test_it_claims_no_update(changed):
    record = ended(after_a_module({"changed": changed}))
    assert record["outcome"] == "done"
    assert f"The playbook has ended. {NOT_MEASURED}" in render(record)
    assert "update is complete" not in render(record)
    assert (f"  {NOT_MEASURED}" in summary(record, "x")) is changed


def test_a_failed_playbook_claims_no_update_either():
    record = after_a_module({"changed": True})
    record.task_failed("ex1", "The disk is full.")
    assert f"The playbook has stopped before its end. {NOT_MEASURED}" in render(ended(record))


def test_maintenance_keeps_its_lines_about_who_is_out_of_service():
    result = {"changed": True, "after": {"serving": False}}
    maintenance = after_a_module(result)
    maintenance.maintenance_switched("ex1", result, BEGIN)
    record = ended(maintenance)
    assert summary(record, "x")[2].startswith("  OUT OF SERVICE: ex1 since")
    assert "OUT OF SERVICE: ex1 since" in render(record)


def test_an_update_with_a_plan_is_complete():
    record = ended(rolled(two_nodes()))
    assert "The update is complete on every server" in render(record)
    assert NOT_MEASURED not in render(record) + "".join(summary(record, "x"))
