# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One computer under two names: the gates and the planner refuse it with the same sentence."""

import copy
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.judge import judge
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.duplicate_hosts import DUPLICATE_HOSTS_REMEDY
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World, two_nodes
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import estate, view_of


def rows(given: dict[str, Any]) -> list[tuple[str, str, str]]:
    """Return host, result and observation of the gate, which is the first one."""
    found = judge(view_of(**given))["gates"]
    assert found[0]["id"] == "computer_names"
    return [(row["host"], row["result"], row["observed"]) for row in found if row["id"] == "computer_names"]


def twice(given: dict[str, Any], name: str, second: str, **exchange: Any) -> dict[str, Any]:
    """Return the estate with a second name for a computer. ``exchange`` changes it into another computer."""
    found = copy.deepcopy(given["hosts"][name])
    found["exchange"] |= exchange
    given["hosts"][second] = found
    return given


def test_each_name_its_own_computer() -> None:
    assert rows(estate()) == [("", "passed", "each name is a separate computer")]


@pytest.mark.parametrize("second", ["mbx1.contoso.example", "10.0.0.7", "another-source"])
def test_a_second_name(second: str) -> None:
    (first, last) = sorted(["mbx1", second])
    same = f"{first} and {last} are the same computer, MBX1"
    assert rows(twice(estate(), "mbx1", second)) == [("", "failed", same)]


def test_the_other_gates_see_each_computer_once() -> None:
    found = judge(view_of(**twice(estate(), "n1", "n1.contoso.example")))
    assert {row["id"] for row in found["gates"] if row["result"] == "failed"} - {"release_notes"} == {"computer_names"}
    assert "n1.contoso.example" not in {row["host"] for row in found["gates"]}


def test_three_names_and_two_computers() -> None:
    given = twice(twice(twice(estate(), "mbx1", "a"), "mbx1", "b"), "n1", "evs1")
    assert [observed for unused, unused_too, observed in rows(given)] == [
        "a, b and mbx1 are the same computer, MBX1",
        "evs1 and n1 are the same computer, N1",
    ]


def test_the_same_name_in_another_domain_is_another_computer() -> None:
    given = estate()
    given["hosts"]["mbx1"]["exchange"]["domain"] = "contoso.example"
    twice(given, "mbx1", "mbx1.fabrikam.example", domain="fabrikam.example")
    assert [result for unused, result, unused_too in rows(given)] == ["passed"]


def test_a_domain_controller_that_is_an_exchange_server_too() -> None:
    given = estate()
    given["controllers"]["mbx1"] = given["controllers"]["dc1"]
    assert [result for unused, result, unused_too in rows(given)] == ["passed"]


def test_the_name_of_a_virtual_server_in_place_of_its_node() -> None:
    given = estate()
    for name in ("n1", "n2"):
        for group in given["hosts"][name]["cluster"]["groups"].values():
            group["network_name"] = "EVS1" if group.get("virtual_server") else None
    given["hosts"]["evs1.contoso.example"] = given["hosts"].pop("n1")
    assert rows(given) == [("evs1.contoso.example", "failed", "this name belongs to a cluster; its node N1 has it now")]


def test_no_plan_is_made_of_it() -> None:
    world = two_nodes()
    world.server("mbx1")
    world.hosts["mbx1.contoso.example"] = world.hosts["mbx1"]
    with pytest.raises(NoPlan) as caught:
        make_plan(world.estate(), [SP2], {})
    assert caught.value.problems == [
        {
            "host": "",
            "what": "mbx1 and mbx1.contoso.example are the same computer, MBX1.",
            "remedy": DUPLICATE_HOSTS_REMEDY,
        }
    ]


def test_a_second_name_that_is_not_in_the_run_is_no_other_front_end() -> None:
    world = World()
    world.server("fe1", front_end=True)
    world.server("mbx1")
    given = world.estate()
    again = {"front_end": True, "limited_out": True, "set": None, "exchange": world.hosts["fe1"]["exchange"]}
    given["inventory"] = {"web-a": again}
    assert sorted(make_plan(given, [SP2], {})["turns"]) == ["fe1", "mbx1"]
