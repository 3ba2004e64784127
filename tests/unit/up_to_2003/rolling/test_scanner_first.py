# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The agents start after a server's last installer and before its mail, with the digests of release 1.6.0."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.data import planner_exchange55
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import (
    HOTFIX,
    SP2,
    SP3_2000,
    World,
    two_nodes,
)


def scanned(world: Any) -> Any:
    for host in world.hosts.values():
        host["interfering"]["running"] = {"SMSMSE": {"display_name": "SMSMSE", "start_type": "auto", "why": ""}}
    return world


def single() -> World:
    world = World("2003")
    world.server("s1")
    return world


TOGETHER = {"canary": False}
"""The default of the release that has made these digests."""
PLANS = {
    "2003 server": lambda: make_plan(scanned(single()).estate(), [SP2, HOTFIX], TOGETHER),
    "2003 cluster": lambda: make_plan(scanned(two_nodes()).estate(), [SP2], TOGETHER),
    "2000 cluster": lambda: make_plan(scanned(two_nodes("2000")).estate(), [SP3_2000], TOGETHER),
    "5.5 server": lambda: planner_exchange55.plan_of(
        scanned(planner_exchange55.from_lab("exchange55_single")), **TOGETHER
    ),
    "5.5 hotfix": lambda: planner_exchange55.plan_of(scanned(planner_exchange55.hotfix_world()), **TOGETHER),
}
RELEASED = {
    "2003 server": "3def3231401aa071",
    "2003 cluster": "0f9cb04cd03e61c7",
    "2000 cluster": "3ff820bb09296273",
    "5.5 server": "953054348e133e3e",
    "5.5 hotfix": "37e35630d5fa1596",
}


@pytest.mark.parametrize(
    ("topology", "host", "previous", "following", "retry_by"),
    [
        ("2003 server", "s1", "restart_host", "verify_host", "s1"),
        ("2003 cluster", "n2", "verify_host", "take_offline", "n2"),
        ("2003 cluster", "n1", "restore_owners", "note_backup_due", "n1"),
        ("2000 cluster", "n2", "verify_host", "move_group", "n2"),
        ("5.5 server", "mbx1", "update_addon", "note_backup_due", None),
        ("5.5 hotfix", "n1", "verify_host", "stop_services", "n2"),
        # Exchange comes online on n1, and does not wait for the agents of n2.
        ("5.5 hotfix", "n2", "verify_virtual_server", "remove_note", None),
    ],
)
def test_the_place_of_the_start(topology: str, host: str, previous: str, following: str, retry_by: str | None) -> None:
    steps = PLANS[topology]()["steps"]
    (start,) = (step for step in steps if (step["step"], step["host"]) == ("start_services", host))
    assert [steps[start["index"] + offset]["step"] for offset in (-1, 1)] == [previous, following]
    assert start.get("retry_by") == retry_by


def test_the_digests_stay() -> None:
    assert {name: make()["digest"][:16] for name, make in PLANS.items()} == RELEASED


def test_a_rerun_of_55_starts_the_agents_of_the_first_node_before_exchange_returns_there() -> None:
    world = scanned(planner_exchange55.hotfix_world())
    for step in planner_exchange55.plan_of(world)["steps"]:
        if step["step"] == "start_services":
            break
        world.do(step)
    plan = planner_exchange55.plan_of(world)
    assert plan["waves"] == [["n2"], ["n1"]]
    assert plan["turns"]["n2"]["starts_agents_of"] == "n1"
