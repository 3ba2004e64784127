# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preparation of Active Directory in a plan: it is the first step, on a server that is suited to it."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.expected_outages import manual_steps
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.tests.unit.rolling.unprepared_forest import HOME, KEY, OLD, plan

NEW = {**OLD, "organization": 16763}


def test_it_comes_first_where_it_can_be_done() -> None:
    made = plan(OLD, OLD)
    step = made["steps"][0]
    assert step["step"] == "prepare_directory"
    assert step["host"] == "ex2"
    assert step["object"] == KEY
    assert step["before"] == OLD
    assert step["after"] == NEW
    assert step["by_hand"] is False
    assert "Enterprise Admins" in step["reason"]
    assert f"({HOME}, Rome)" in step["reason"]
    assert [each["step"] for each in made["steps"]].count("prepare_directory") == 1
    done = plan(NEW, NEW)
    assert "prepare_directory" not in [each["step"] for each in done["steps"]]
    assert made["digest"] != done["digest"], "the same roll goes on"
    assert made["scope_digest"] == done["scope_digest"], "the same roll goes on"


def test_replication_alone_is_waited_for() -> None:
    step = plan(NEW, OLD, directory_preparation="person")["steps"][0]
    assert step["step"] == "prepare_directory"
    assert not step["by_hand"]
    assert f"dc2.{HOME} does not show it yet" in step["reason"]


@pytest.mark.parametrize(("who", "host"), [("run", None), ("person", "ex1")])
def test_no_server_is_where_it_can_be_done(who: str, host: str | None) -> None:
    """An operator can do it elsewhere while the run waits. Without one, the gate refuses, and a notice says why."""
    made = plan(OLD, OLD, {"EX1": "Milan", "EX2": "Milan"}, directory_preparation=who)
    assert [each["host"] for each in made["steps"] if each["step"] == "prepare_directory"] == [host] * bool(host)
    assert any("/PrepareAD" in text for text in made["notices"]) == (host is None)
    asked = [each["words"] for each in manual_steps(made, make_schedule(made, {}))]
    assert asked == ["Prepare Active Directory for Exchange 2019 CU15, as a member of Enterprise Admins"] * bool(host)
