# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of update kinds, with the rollback texts for gate, plan and record."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.run import rollback
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.rollback import (
    describe_rollback,
    planned_hosts_by_update,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.kinds import KINDS, heaviest_kind, kind_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.rollback import rollback_plans
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import UPDATES, DagWorld
from ansible_collections.mailops.exchange.tests.support.data.planner_world import HOTFIX, IIS_FIX, SP2, WITH_FIX, World
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import view_of

KNOWN = load()


def test_each_update_of_the_catalogue_has_a_row() -> None:
    rows = {key: kind_of(update) for key, update in KNOWN.items()}
    assert set(rows.values()) == set(KINDS)
    assert {kind.shown_by for key, kind in rows.items() if key.startswith("exchange2019-cu15-")} == {"build"}
    assert all(kind.name == KNOWN[key]["kind"] for key, kind in rows.items())


def test_an_entry_of_a_plan_has_the_row_of_the_catalogue() -> None:
    """The entry in a plan lacks the result of the update."""
    kept = ("id", "kind", "product", "title")
    assert [key for key, each in KNOWN.items() if kind_of({name: each[name] for name in kept}) != kind_of(each)] == []


def test_an_incomplete_custom_update_has_no_kind() -> None:
    assert kind_of({"package": {"path": "x"}}).name == kind_of({"kind": "patch"}).name == ""


def test_a_run_is_of_the_kind_that_weighs_most() -> None:
    assert heaviest_kind([IIS_FIX, HOTFIX, SP2]) == "service_pack"
    assert heaviest_kind([IIS_FIX, HOTFIX]) == "hotfix"


def _gate(estate: dict[str, Any], updates: list[dict[str, Any]]) -> str:
    hosts = {name: {**found, "facts": {}} for name, found in estate["hosts"].items()}
    view = view_of(hosts=hosts, controllers={}, directory=estate["directory"], updates=updates, now=0)
    (found,) = rollback(view)
    return found.observed


def _security_updates() -> tuple[Any, list[dict[str, Any]]]:
    world = DagWorld()
    world.server("ex1")
    return world, UPDATES


def _service_pack() -> tuple[Any, list[dict[str, Any]]]:
    """Return a service pack that requires a Windows hotfix on cluster nodes, and a world without any."""
    world = World()
    world.server("mbx1")
    return world, [WITH_FIX, {**IIS_FIX, "prerequisite": True}]


@pytest.mark.parametrize(
    ("make", "said", "unsaid"),
    [
        (
            _security_updates,
            "for Exchange 2019 CU15 should not be uninstalled from ex1: Microsoft advises",
            "Exchange 2016",
        ),
        (_security_updates, "install the update again with the playbook reinstall", "from backup"),
        (_service_pack, "Service Pack 2 cannot be removed from mbx1. To roll back", "compression"),
    ],
)
def test_gate_plan_and_record_say_the_same(make: Any, said: str, unsaid: str) -> None:
    """Each text names only updates that a server gets. None says that one can be removed if another warns of that."""
    world, updates = make()
    estate = world.estate()
    plan = make_plan(estate, updates, {})
    texts = {
        "gate": _gate(estate, updates),
        "plan.md and record": " ".join(describe_rollback(plan["entries"], planned_hosts_by_update(plan))),
        "runbook": " ".join(runbook(plan).partition("Wave 1")[0].split()),
    }
    for where, text in texts.items():
        assert said in text, where
        assert unsaid not in text, where
        assert "Control Panel" not in text, where


def test_the_management_tools_go_back_in_their_own_way() -> None:
    update = KNOWN["exchange2019-cu15"]
    hosts = {update["id"]: ["ex1", "adm1"]}
    server, tools = rollback_plans([update], hosts, ["adm1"])
    assert "from ex1." in server.removal
    assert server.restoring
    assert tools.summary.startswith("On adm1 only the management tools are updated")
    assert rollback_plans([update], {}) == []
