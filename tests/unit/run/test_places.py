# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client Access servers of Exchange 2013 after the Mailbox servers of their site; modern servers behind balancers."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import remarks_for_verdicts, runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.saved_progress import SETUP_AT_WORK
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import UPDATES, DagWorld

KNOWN = load()
SU = with_required(KNOWN, update_keys("exchange-2023-03-su", KNOWN))
OWA = {"set": "owa", "method": "hook", "state": "in"}


def server(name: str, role: str = "mailbox", **more: Any) -> dict[str, Any]:
    exchange = {
        **{"installed": True, "computer_name": name.upper(), "product": "2013", "service_pack": 0, "role": role},
        **{"build": "15.0.1497.2", "cumulative_update": "CU23", "hotfixes": [], "clustered": False, "domain": None},
        "os": {"name": "server2012r2", "service_pack": 0},
    }
    return {"exchange": exchange, "packages": {}, "installations": {}, "note": None, "maintenance": None, **more}


def plan(sites: dict[str, str], hosts: dict[str, Any] | None = None, **options: Any) -> dict[str, Any]:
    """Return a plan. Hosts with names in ca... are Client Access servers; ``sites`` are those of the directory."""
    usual = {name: server(name, "client_access" if name.startswith("ca") else "mailbox") for name in sites}
    servers = {name.upper(): {"role": "mailbox", "site": site or None} for name, site in sites.items()}
    return make_plan({"hosts": {**usual, **(hosts or {})}, "directory": {"servers": servers}}, SU, options)


TWO_SITES = {"ca1": "Rome", "ca2": "Rome", "ca3": "Bonn", "mb1": "Rome", "mb2": "Bonn"}


def test_one_after_the_other_when_the_mailbox_servers_are_done() -> None:
    made = plan(TWO_SITES, canary=False)
    assert made["waves"] == [["mb1"], ["mb2"], ["ca1", "ca3"], ["ca2"]]
    assert made["front_waves"] == 0
    assert made["turns"]["mb1"]["hand_to"] == ["mb2"]
    assert made["turns"]["ca1"]["hand_to"] != ["ca2"]


def test_messages_go_to_a_server_of_the_same_site_first() -> None:
    turns = plan({"mb1": "Rome", "mb2": "Bonn", "mb3": "Oslo", "mb4": "Rome"})["turns"]
    assert turns["mb1"]["hand_to"] == ["mb4", "mb2"]


def test_the_only_servers_of_their_sites_are_never_down_together() -> None:
    sites = {"ca1": "Rome", "ca2": "Bonn", "ca3": "Oslo", "ca4": "Oslo", "mb1": "Rome"}
    assert plan(sites, canary=False)["waves"] == [["mb1"], ["ca1", "ca3"], ["ca2", "ca4"]]
    outer = {"ca2": server("ca2", "client_access", internet_facing=True)}
    assert plan({"ca1": "Rome", "ca2": "Bonn", "mb1": "Rome"}, outer, canary=False)["waves"] == [
        ["ca2"],
        ["mb1"],
        ["ca1"],
    ]


@pytest.mark.parametrize(("members", "waves"), [(1, [1, 1, 1]), (2, [2, 2])])
def test_a_group_of_which_one_member_serves_goes_as_a_single_server_does(members: int, waves: list[int]) -> None:
    """If it were updated in parallel with a single server, no server would be left to take over messages."""
    world = DagWorld()
    found = plain(2, {})
    if members == 1:
        found["members"] = {"EX1": found["members"]["EX1"]}
        world.dag("DAG1", found)
        world.dag("DAG2", {**found, "members": {"EX2": found["members"]["EX1"]}, "manager": "EX2"})
    else:
        world.dag("DAG1", found)
        world.server("ex4")
    world.server("ex3")
    made = world.plan(canary=False)
    assert [len(wave) for wave in made["waves"]] == waves
    assert all(turn["hand_to"] for turn in made["turns"].values())


def test_a_site_is_done_before_the_next_one_begins_where_one_is_reached_from_the_internet() -> None:
    """It is enough to set this for the servers that clients reach."""
    outer = {"ca3": server("ca3", "client_access", internet_facing=True)}
    assert plan(TWO_SITES, outer)["waves"] == [["mb2"], ["ca3"], ["mb1"], ["ca1"], ["ca2"]]
    unknown = dict.fromkeys(TWO_SITES, "")
    assert plan(unknown, outer)["waves"] == [["mb1"], ["mb2"], ["ca1"], ["ca2"], ["ca3"]]


def test_each_kind_has_a_canary() -> None:
    made = plan(TWO_SITES, canary=True)
    assert [name for name, turn in made["turns"].items() if turn["canary"]] == ["mb1", "ca1"]


def test_those_of_a_set_leave_their_balancer_one_at_a_time() -> None:
    behind = {name: server(name, "client_access", rotation=OWA) for name in ("ca1", "ca2", "ca3")}
    made = plan(TWO_SITES, behind)
    assert made["waves"][-3:] == [["ca1"], ["ca2"], ["ca3"]]
    words = [step["step"] for step in (*made["turns"]["ca1"]["steps"], *made["turns"]["ca1"]["after"])]
    assert words[0] == "leave_rotation"
    assert words[1] == "begin_maintenance"
    assert words[-1] == "join_rotation"
    behind["ca3"]["rotation"] = {**OWA, "state": "out"}
    assert plan(TWO_SITES, behind)["waves"][-3:] == [["ca3"], ["ca1"], ["ca2"]]


def test_members_of_two_groups_behind_one_balancer() -> None:
    """Groups are updated in parallel, except for members that replace each other. One outside the rotation is first."""
    world = DagWorld()
    for name, first in (("DAG1", 1), ("DAG2", 3)):
        found = plain(2, {})
        found["members"] = {f"EX{first + number}": each for number, each in enumerate(found["members"].values())}
        world.dag(name, {**found, "manager": f"EX{first}"})
    assert [len(wave) for wave in world.plan(canary=False)["waves"]] == [2, 2]
    for host in world.hosts.values():
        host["rotation"] = OWA
    assert [len(wave) for wave in world.plan(canary=False)["waves"]] == [1, 1, 1, 1]
    first = world.plan(canary=False)["waves"][0][0]
    (other,) = {"ex1", "ex2"} - {first}
    world.hosts[other]["rotation"] = {**OWA, "state": "draining"}
    assert world.plan(canary=False)["turns"][other]["wave"] < world.plan(canary=False)["turns"][first]["wave"]


def across(*sites: str, groups: int = 2) -> DagWorld:
    """Return groups with a member in each of these sites."""
    world = DagWorld()
    for group in range(groups):
        found = plain(len(sites), {})
        members = zip(found["members"].values(), sites, strict=True)
        found["members"] = {f"EX{group}{number}": {**each, "site": site} for number, (each, site) in enumerate(members)}
        world.dag(f"DAG{group}", {**found, "manager": f"EX{group}0"})
    return world


def emptied(made: dict[str, Any]) -> list[list[str]]:
    """Return the waves that contain all servers of a site."""
    sites = {site: {host for host, at in made["sites"].items() if at == site} for site in made["sites"].values()}
    return [wave for wave in made["waves"] if any(hosts <= set(wave) for hosts in sites.values())]


def test_of_the_mailbox_servers_of_a_site_one_always_serves() -> None:
    """No load-balanced set is named here. If the sites have other servers, the groups are updated in parallel."""
    made = across("Rome", "Milan").plan(canary=False)
    assert emptied(made) == []
    assert len(made["waves"]) == 3
    assert emptied(across("Rome", "Milan", groups=9).plan(canary=False)) == []
    others = {"EX8": {"role": "mailbox", "site": "Milan"}, "EX9": {"role": "mailbox", "site": "Rome"}}
    found = {**across("Rome", "Milan").estate(), "directory": {"servers": others}}
    assert [len(wave) for wave in make_plan(found, UPDATES, {"canary": False})["waves"]] == [2, 2]


def test_members_at_once_leave_somebody_in_each_site() -> None:
    made = across("Milan", "Rome", "Rome", "Milan", "Rome", "Rome", groups=1).plan(members_at_once=2, canary=False)
    assert emptied(made) == []
    assert len(made["waves"]) == 3


def test_a_site_with_one_server_is_named() -> None:
    made = across("Rome", "Rome", "Milan", groups=1).plan()
    (notice,) = [text for text in made["notices"] if "the only known Mailbox server" in text]
    assert notice.startswith("ex02 (Milan): ")


def test_single_servers_of_several_sites_at_once() -> None:
    sites = {"a1": "A", "a2": "A", "a3": "A", "b1": "B", "c1": "C", "c2": "C"}
    one_by_one = [[name] for name in sites]
    assert plan(sites, canary=False)["waves"] == one_by_one
    assert "sites_at_once" not in plan(sites, canary=False)["options"]
    made = plan(sites, sites_at_once="most", canary=False)
    assert made["waves"] == [["a1", "b1", "c1"], ["a2", "c2"], ["a3"]]
    assert made["turns"]["a1"]["shells"] == ["a1", "b1", "c1"]
    assert made["turns"]["a1"]["hand_to"] == ["a2", "a3"]
    assert plan(sites, sites_at_once="most", canary=True)["waves"] == [["a1"], ["a2", "b1", "c1"], ["a3", "c2"]]
    assert plan(sites, sites_at_once=2, canary=False)["waves"] == [["a1", "b1"], ["a2", "c1"], ["a3", "c2"]]
    outer = {"b1": server("b1", internet_facing=True)}
    assert plan(sites, outer, sites_at_once="most", canary=False)["waves"] == [
        ["b1"],
        ["a1", "c1"],
        ["a2", "c2"],
        ["a3"],
    ]
    # Any other server may be in the site of one whose site is unknown.
    made = plan({**sites, "c2": ""}, sites_at_once="most", canary=False)
    assert made["waves"] == one_by_one
    assert any("c2: the site is unknown" in text for text in made["notices"])


@pytest.mark.parametrize(
    ("routes", "outer", "second"),
    [
        ({}, (), "b1"),
        ({"send_connectors": {"Internet": ["C1", "D1", "EX9"], "Fax": ["C1"], "Partner": ["A1", "EX9"]}}, (), "d1"),
        ({"hub_sites": ["C", "D"]}, (), "d1"),
        ({}, ("c1", "d1"), "d1"),
    ],
)
def test_sites_at_once_leave_a_server_for_what_they_do_for_others(
    routes: dict[str, Any], outer: tuple[str, ...], second: str
) -> None:
    """The organisation itself needs one, too: it takes over messages, and runs the cmdlets for the others."""
    hosts = {name: server(name, internet_facing=name in outer) for name in ("a1", "b1", "c1", "d1")}
    servers = {name.upper(): {"role": "mailbox", "site": name[0].upper()} for name in hosts}
    # The directory also lists servers that are switched off, so EX9 does not count.
    servers["EX9"] = {"role": "mailbox", "site": "C"}
    estate = {"hosts": hosts, "directory": {"servers": servers}, "routes": routes}
    waves = make_plan(estate, SU, {"sites_at_once": "most", "canary": False})["waves"]
    if outer:
        assert waves == [["c1"], ["d1"], ["a1", "b1"]]
    else:
        later = {"b1", second}
        assert waves == [sorted(hosts.keys() - later), sorted(later)]
    assert len(make_plan(estate, SU, {"canary": False})["waves"]) == 4


def test_exchange_2013_and_later_is_never_a_front_end() -> None:
    with pytest.raises(NoPlan) as caught:
        plan({"mb1": "Rome"}, {"mb1": server("mb1", front_end=True)})
    assert caught.value.problems[0]["remedy"] == "Remove mailops_exchange_front_end from the host."


def test_a_server_that_an_earlier_run_has_left_out_of_service_comes_first() -> None:
    """Its users are waiting, and every other server in maintenance would be a second one without mail."""
    hosts = {name: server(name) for name in ("s1", "s2", "s3")}
    hosts["s3"]["maintenance"] = {"offline": True, "policy": None}
    assert plan({}, hosts)["waves"] == [["s3"], ["s1"], ["s2"]]
    # If several are out of service, an earlier run was at work in their sites at the same time.
    several = {
        name: {**host, "maintenance": hosts["s3"]["maintenance"]} for name, host in hosts.items() if name != "s1"
    }
    assert plan({"s1": "A", "s2": "B", "s3": "C"}, several, canary=True)["waves"] == [["s2", "s3"], ["s1"]]
    # The server also precedes the servers of a site that is reached from the internet.
    hosts["s2"]["internet_facing"] = True
    assert plan({}, hosts)["waves"] == [["s3"], ["s2"], ["s1"]]
    assert plan({}, hosts, canary=True)["waves"] == [["s3"], ["s2"], ["s1"]]


def test_a_server_with_a_running_installer_is_not_planned_yet() -> None:
    """The other members of its group have to wait, too, as their turns depend on it. Other servers get their turns."""
    busy = {"unreachable": "WMI is silent", SETUP_AT_WORK: {"words": "an installer works there.", "computer": "EX01"}}
    world = across("Rome", "Rome", groups=1)
    found = world.estate()
    alone = server("s1")
    alone["exchange"] |= {"product": "2019", "build": "15.2.1748.10", "cumulative_update": "CU15"}
    found["hosts"] |= {"ex01": busy, "s1": alone}
    made = make_plan(found, UPDATES, {})
    assert made["waves"] == [["s1"]]
    assert [words.partition(":")[0] for words in made["setup_at_work"]] == ["ex01", "ex00"]
    assert remarks_for_verdicts(made) == made["setup_at_work"]
    made = make_plan({"hosts": {"ex01": busy}}, UPDATES, {})
    assert made["changes"] is False
    assert made["setup_at_work"] == ["ex01: an installer works there."]
    assert "Nothing can be planned yet" in runbook(made)
