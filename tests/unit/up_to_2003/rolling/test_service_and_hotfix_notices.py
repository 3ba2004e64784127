# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a plan says about pcAnywhere, and about a site's own hotfix whose number a server already shows."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.interfering import services_to_stop
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import HOTFIX, SP2, World

DISPLAY_NAMES = {
    "awhost32": "Symantec pcAnywhere Host Service",
    "ccEvtMgr": "Symantec Event Manager",
    "BackupExecAgentAccelerator": "Symantec Backup Exec Remote Agent",
}
SERVICES = {name: {"display_name": display, "state": "running"} for name, display in DISPLAY_NAMES.items()}
OWN_HOTFIX = {**HOTFIX, "own_hotfix": {"is_short": True, "own_keys": ["package"]}}
NUMBER = HOTFIX["result"]["hotfix"]


def plan_with_services(names: list[str], keep: tuple[str, ...] = ()) -> Any:
    world = World("2003")
    world.server("s1")["interfering"]["running"] = services_to_stop({name: SERVICES[name] for name in names}, keep=keep)
    return make_plan(world.estate(), [SP2, HOTFIX], {"canary": False})


def notices_with(plan: Any, words: str) -> list[str]:
    return [notice for notice in plan["notices"] if words in notice]


def test_a_plan_that_stops_pcanywhere_says_how_to_keep_it() -> None:
    assert notices_with(plan_with_services(["awhost32"]), "pcAnywhere") == [
        "s1: the run stops pcAnywhere (awhost32) during the update. If an operator needs it to reach the console, add"
        " awhost32 to mailops_exchange_keep_services."
    ]


def test_a_plan_that_stops_only_pcanywhere_keeps_its_released_digest() -> None:
    assert plan_with_services(["awhost32"])["digest"].startswith("3def3231401aa071")


def test_a_site_that_keeps_pcanywhere_still_stops_the_other_products_of_its_maker() -> None:
    plan = plan_with_services(list(SERVICES), keep=("awhost32",))
    (step,) = [step for step in plan["steps"] if step["step"] == "stop_services"]
    assert set(step["after"]["services"]) == {"ccEvtMgr", "BackupExecAgentAccelerator"}
    assert notices_with(plan, "pcAnywhere") == []


@pytest.mark.parametrize("listed", [[], ["awhost32"]], ids=["by default", "listed by the site"])
def test_all_products_of_symantec_are_stopped(listed: list[str]) -> None:
    assert set(services_to_stop(SERVICES, extra=listed)) == set(SERVICES)


def test_pcanywhere_is_not_called_an_antivirus_program() -> None:
    assert "remote control" in services_to_stop(SERVICES)["awhost32"]["why"]


@pytest.mark.parametrize(("listed", "stopped"), [([], []), (["awhost32"], ["awhost32"])])
def test_pcanywhere_without_the_name_of_its_maker_is_stopped_only_on_request(
    listed: list[str], stopped: list[str]
) -> None:
    services = {"awhost32": {"display_name": "pcAnywhere Host Service", "state": "running"}}
    assert list(services_to_stop(services, extra=listed)) == stopped


@pytest.mark.parametrize(
    ("update", "patched", "named"),
    [
        pytest.param(OWN_HOTFIX, ["s1", "s2"], "s1, s2", id="nothing to do"),
        pytest.param(OWN_HOTFIX, ["s2"], "s2", id="one server has the number"),
        pytest.param(OWN_HOTFIX, [], "", id="no server has it"),
        pytest.param(HOTFIX, ["s1", "s2"], "", id="built in"),
    ],
)
def test_a_plan_says_that_only_the_number_of_an_own_hotfix_is_compared(
    update: Any, patched: list[str], named: str
) -> None:
    world = World("2003")
    for name in ("s1", "s2"):
        world.server(name, 2)["exchange"]["hotfixes"] += [NUMBER] if name in patched else []
    notice = (
        f"{named}: {NUMBER} is already installed. Only the number is compared, so a later release of the same hotfix is"
        " skipped. Install such a release manually."
    )
    assert notices_with(make_plan(world.estate(), [update]), "Only the number") == ([notice] if named else [])
