# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The security update that a modern server still needs from a release: its own package, none, or a refusal."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.kinds import kind_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.security import (
    LAST_UPDATE_BY_CU,
    last_update_by_cu,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.security_levels import server

KNOWN = load()
UPDATES = with_required(KNOWN, update_keys("exchange-2026-10-su", KNOWN))


def plan(**hosts: dict[str, Any]) -> dict[str, Any]:
    return make_plan({"hosts": hosts, "directory": None}, UPDATES)


def test_each_gets_its_own_one_after_the_other() -> None:
    made = plan(ex1=server("15.2.1748.24"), ex2=server("15.2.2562.17", "EX2"), ex3=server("15.1.2507.77", "EX3"))
    installed = {step["host"]: step["object"] for step in made["steps"] if step["step"] == "install_update"}
    assert installed == {"ex1": "exchange2019-cu15-kb5128896", "ex2": "exchangese-rtm-kb5128895"}
    assert made["waves"] == [["ex1"], ["ex2"]]
    assert made["turns"]["ex1"]["hand_to"] == ["ex2.contoso.example", "ex3.contoso.example"]
    assert made["turns"]["ex2"]["shells"] == ["ex2.contoso.example"]
    words = [step["step"] for step in made["turns"]["ex1"]["steps"]]
    assert words == ["begin_maintenance", "install_update", "restart_host", "verify_host", "end_maintenance"]
    assert made["title"] == "Security update of October 2026"


def test_a_server_on_an_older_cumulative_update_does_not_hold_up_the_others() -> None:
    served = last_update_by_cu([entry for entry in KNOWN.values() if kind_of(entry).is_security_update])
    updates = [{**entry, LAST_UPDATE_BY_CU: served} for entry in UPDATES]
    hosts = {"ex1": server("15.2.1748.24"), "ex2": server("15.2.1258.12", "EX2"), "ex3": server("15.2.1118.7", "EX3")}
    made = make_plan({"hosts": hosts, "directory": None}, updates)
    assert [step["host"] for step in made["steps"] if step["step"] == "install_update"] == ["ex1"]
    two, three = map(describe_task, made["staying"])
    assert two.startswith("ex2: ")
    assert "the server has CU13" in two
    assert "Install a newer cumulative update on the server first, or also specify" in two
    assert "exchange2019-cu13-kb5049233" in two
    assert "exchange2019-cu12-kb5032146" in three


def test_a_server_left_out_of_service_by_a_run_is_returned() -> None:
    left = {**server("15.2.1748.55"), "maintenance": {"offline": True}}
    assert [step["step"] for step in plan(ex1=left)["steps"]] == ["end_maintenance"]
    newest = make_plan({"hosts": {"ex1": left}}, with_required(KNOWN, update_keys("exchange-newest-su", KNOWN)))
    assert newest["title"] == "Security update of October 2026", "not those of other versions"


@pytest.mark.parametrize(
    ("host", "what", "remedy"),
    [
        (server("15.2.1118.40"), "the server has CU12 (build 15.2.1118.40)", "newer cumulative update"),
        (server("15.2.2562.57"), "already has build 15.2.2562.57, which is newer", "exchange-newest-su"),
        (server("15.2.1748.24", clustered=True), "does not update clusters of Exchange 2019", "from this run"),
    ],
)
def test_an_update_that_does_not_fit_is_refused(host: dict[str, Any], what: str, remedy: str) -> None:
    with pytest.raises(NoPlan) as refused:
        plan(ex1=host)
    (problem,) = refused.value.problems
    assert what in problem["what"]
    assert remedy in problem["remedy"]
