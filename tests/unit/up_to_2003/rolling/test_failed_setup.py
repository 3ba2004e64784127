# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans for a server whose registry shows a service pack, although its Setup has failed."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data import planner_exchange55
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import (
    HOTFIX,
    SP2,
    SP3_2000,
    World,
    two_nodes,
)


def fail(world: Any, host: str, update: dict[str, Any]) -> None:
    level = {key: update["result"][key] for key in ("service_pack", "build")}
    world.hosts[host]["exchange"].update(level, failed_setup="failed.txt")


def installations(plan: dict[str, Any]) -> list[tuple[str, str]]:
    return [(step["host"], step["object"]) for step in plan["steps"] if step["step"] == "install_update"]


def single(service_pack: int) -> World:
    world = World("2003")
    world.server("s1", service_pack)
    world.hosts["s1"]["exchange"]["failed_setup"] = "failed.txt"
    return world


@pytest.mark.parametrize(("product", "update"), [("2003", SP2), ("2000", SP3_2000)])
def test_setup_is_repeated_before_a_virtual_server_moves_there(product: str, update: dict[str, Any]) -> None:
    world = two_nodes(product)
    fail(world, "n2", update)
    plan = make_plan(world.estate(), [update])
    assert installations(plan) == [("n2", update["id"]), ("n1", update["id"])]
    assert [server["group"] for server in plan["turns"]["n2"]["virtual_servers"]] == ["EVS1"]


def test_the_active_node_of_55_repeats_setup_before_the_passive_one_begins() -> None:
    world = planner_exchange55.cluster55()
    fail(world, "n1", planner_exchange55.SP4)
    assert [host for host, unused in installations(planner_exchange55.plan_of(world))] == ["n1", "n2"]


@pytest.mark.parametrize("service_pack", [1, 2])
def test_the_same_or_a_later_service_pack_repairs_it(service_pack: int) -> None:
    plan = make_plan(single(service_pack).estate(), [SP2, HOTFIX])
    assert installations(plan) == [("s1", SP2["id"]), ("s1", HOTFIX["id"])]


def test_a_hotfix_alone_is_refused_with_both_ways_on() -> None:
    with pytest.raises(NoPlan, match="Service pack 2 is unfinished") as refusal:
        make_plan(single(2).estate(), [HOTFIX])
    assert refusal.value.problems[0]["remedy"] == (
        "A run with this service pack repeats Setup. If you have completed Setup manually, for example with Retry, "
        "delete failed.txt on the server instead. Restart the server if the installer asks for that."
    )
