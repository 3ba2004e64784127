# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One mishap on a cluster with several virtual servers. After the printed advice, one rerun finishes the update."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from itertools import count
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import statements
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import on_host
from ansible_collections.mailops.exchange.tests.support.estates.larger_clusters import UPDATES, cluster_of
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, QUICK, WEB
from ansible_collections.mailops.exchange.tests.support.faults.administrator import kill, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.faults.closing_window import END, OPEN, close_window
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import Screen, type_command

COMMAND = re.compile(r'cluster (?:group|res) "[^"]+" /(?:on|moveto|addowner)\b(?::"?\w+"?)?')


class Site:
    """The lab, what happens in it, and its operator."""

    def __init__(self, lab: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
        self.lab = lab
        self.world = lab.world
        self.monkeypatch = monkeypatch
        self.groups = lab.world.clusters["mail"].groups
        self.resources = [each for cluster in lab.world.clusters.values() for each in cluster.resources.values()]
        self.settings: dict[str, Any] = {}
        self.records: list[dict[str, Any]] = []
        self.host = None
        """The host of the event that has brought the mishap, if it has one."""

    def type(self, command: str) -> Screen:
        screen = type_command(self.lab, command, self.settings, self.records)
        self.records.append(screen.run.record)
        return screen

    def follow(self, screen: Screen) -> None:
        """Type the printed commands of cluster.exe. Each must succeed."""
        for line in dict.fromkeys(COMMAND.findall(" ".join(f"{screen.last_lines} {screen.heading}".split()))):
            member = next(node for node in self.world.clusters["mail"].nodes.values() if node.member)
            on_host(self.lab.lab, f"{line} /wait:3600", member.host.name)

    def store(self, server: str) -> Any:
        return next(each for each in self.groups[server].resources if each.service == "MSExchangeIS")

    def possible_owners(self) -> list[list[str]]:
        return [sorted(each.possible_owners) for each in self.resources]

    def cure(self) -> None:
        """Remove the cause, but leave the groups as they are."""
        self.settings.pop(END, None)
        with self.world.clock.lock:
            self.world.faults.faults.clear()
            for resource in self.resources:
                resource.fails_on.clear()
        self.lab.settle()
        with self.world.clock.lock:
            for host in self.world.hosts.values():
                if not host.up:
                    host.boot()
        wait(self.lab, 900)

    def pass_a_day(self, mishap: Act) -> None:
        wait(self.lab, 20 * 3600)
        with self.world.clock.lock:
            for host in self.world.machines.values():
                self.world.backups.take(host)
            mishap(self)
        wait(self.lab, 1200)
        self.settings["mailops_exchange_statements"] = statements(self.lab.lab)


Act = Callable[[Site], object]


@dataclass
class Moment:
    """So many seconds after the n-th event of a kind that meets a condition."""

    event: str
    number: int = 1
    seconds: float = 0
    condition: Callable[[dict[str, Any]], bool] = lambda facts: True

    def schedule(self, site: Site, act: Act) -> list[object]:
        """Return a list that stays empty until the act is done."""
        done: list[object] = []
        numbers = count(1)

        def observe(kind: str, facts: dict[str, Any]) -> None:
            if kind == self.event and self.condition(facts) and next(numbers) == self.number:
                site.host = facts.get("host")
                site.world.clock.after(self.seconds, lambda: done.append(act(site)))

        site.world.observers.append(observe)
        return done


def in_setup(number: int) -> Moment:
    return Moment("installer_started", number, seconds=120)


def before_setup(number: int) -> Moment:
    """Return the moment at which so many nodes have left the cluster."""
    return Moment("node", number, condition=lambda facts: facts["state"] == "down" and facts["cluster"].name == "mail")


def at_prompt(number: int) -> Moment:
    """Return the time between the move of a virtual server for its upgrade and the operator's reaction."""
    return Moment("owner", number, seconds=180, condition=lambda facts: is_parked(facts["group"]))


def is_parked(group: Any) -> bool:
    return not all(resource.persistent_state for resource in group.resources)


def stops_in_evs2(facts: dict[str, Any]) -> bool:
    return facts["group"].name == "EVS2" and facts["state"] == "offline" and is_parked(facts["group"])


def upgrades_databases(facts: dict[str, Any]) -> bool:
    group = facts["group"]
    host = group.cluster.nodes[group.owner].host
    return facts["state"] == "online_pending" and group.cluster.rules.seconds(group, facts["resource"], host) > 0


def moves_in_updated_cluster(facts: dict[str, Any]) -> bool:
    return all(node.member and node.host.service_pack == 2 for node in facts["cluster"].nodes.values())


def kills(site: Site) -> None:
    kill(site.lab)


def setup_fails(site: Site) -> None:
    (node,) = [node for node in site.world.clusters["mail"].nodes.values() if not node.member]
    site.world.faults.load([{"host": node.host.name, "on": "install", "do": "exit", "code": 1603, "times": 9}])


def window_closes(site: Site) -> None:
    close_window(site.monkeypatch)


def stays_down(site: Site) -> None:
    site.host.crash(comes_back=False)


def restarts(host: str) -> Act:
    return lambda site: site.world.hosts[host].crash()


def owner_restarts(site: Site) -> None:
    site.world.hosts[site.groups["EVS1"].owner.lower()].crash()


def prompting_node_restarts(site: Site) -> None:
    (group,) = filter(is_parked, site.groups.values())
    site.world.hosts[group.owner.lower()].shutdown(cause="boot")


def fails_over(server: str) -> Act:
    """Return an act by which a store fails on its node, for five minutes."""

    def act(site: Site) -> None:
        store = site.store(server)
        store.fails_on.add(site.groups[server].owner)
        site.groups[server].cluster.fail_resource(store.name)
        site.world.clock.after(300, store.fails_on.clear)

    return act


def cannot_start_on_updated_node(server: str) -> Act:
    return lambda site: site.store(server).fails_on.add(site.host.computer_name)


def attended(estate: dict[str, Any]) -> dict[str, Any]:
    return {**estate, "operator": {"upgrades_virtual_servers": True, "reacts_after": 300}}


def with_large_databases(estate: dict[str, Any]) -> dict[str, Any]:
    return {**estate, "hosts": {name: {**host, "database_minutes": 4} for name, host in estate["hosts"].items()}}


def organization() -> dict[str, Any]:
    """Return a pool, a server with the Active Directory Connector, a 2+1 cluster, and an active/active one."""
    estate = cluster_of("2003", 2, 1)
    server = UPDATES["2003"][1]
    estate["hosts"] |= {"fe1": server | WEB, "fe2": server | WEB, "mbx1": server}
    estate["hosts"] |= {name: {**server, "cluster": "pair"} for name in ("p1", "p2")}
    estate["clusters"]["pair"] = {"virtual_servers": {"POST1": {"owner": "p1"}, "POST2": {"owner": "p2"}}}
    return {**estate, "directory_connector": {"host": "mbx1", "service_pack": 1}}


@dataclass
class Night:
    estate: dict[str, Any]
    moment: Moment
    mishap: Act
    next_day: Act | None = None
    minutes: float | None = 20
    """The longest outage that is right. None if it lasts until the operator comes."""


PAIR = cluster_of("2003", 2, 0)
PAIR_2000 = cluster_of("2000", 2, 0)
FOUR = cluster_of("2003", 3, 1)
ONE_TURN = 45
"""Minutes. The run notices a failed virtual server when the node in its hands is back."""
NIGHTS = {
    "pair, restart at a prompt": Night(attended(PAIR), at_prompt(2), prompting_node_restarts),
    "pair, a store fails": Night(PAIR, in_setup(1), cannot_start_on_updated_node("EVS2"), minutes=None),
    "pair, kill while going offline": Night(PAIR, Moment("resource", condition=stops_in_evs2), kills),
    "pair, Setup fails": Night(PAIR, before_setup(1), setup_fails, fails_over("EVS1")),
    "2000, window closes": Night(PAIR_2000, in_setup(1), window_closes, owner_restarts, minutes=None),
    "2000, kill in a database upgrade": Night(
        with_large_databases(cluster_of("2000 hotfix", 2, 0)), Moment("resource", 2, 30, upgrades_databases), kills
    ),
    "3+1, Setup fails": Night(FOUR, before_setup(2), setup_fails),
    "3+1, a node stays down": Night(FOUR, Moment("installer_ended", 3, seconds=60), stays_down),
    "3+1, restart at a prompt": Night(attended(FOUR), at_prompt(2), prompting_node_restarts),
    "3+1, kill in the failover test": Night(FOUR, Moment("move_requested", 4, 10, moves_in_updated_cluster), kills),
    "3+1, window closes": Night(FOUR, in_setup(2), window_closes, fails_over("EVS1")),
    "3+1, a store fails": Night(
        cluster_of("2003", 3, 1, restricted=True), in_setup(1), cannot_start_on_updated_node("EVS3"), minutes=None
    ),
    "organization, Setup fails": Night(organization(), before_setup(2), setup_fails),
    "3+1, restart in the first Setup": Night(FOUR, in_setup(1), restarts("n2"), minutes=ONE_TURN),
    "3+1, restart in the second Setup": Night(FOUR, in_setup(2), restarts("n1"), minutes=ONE_TURN),
    "5+2, failover in Setup": Night(cluster_of("2003", 5, 2), in_setup(2), fails_over("EVS4"), minutes=ONE_TURN),
    "7+1, restart in a hotfix": Night(cluster_of("2003 hotfix", 7, 1), in_setup(1), restarts("n7"), minutes=ONE_TURN),
    "3+1, restart in a hotfix": Night(cluster_of("2003 hotfix", 3, 1), in_setup(2), restarts("n1"), minutes=ONE_TURN),
    "2+1, restart next day": Night(cluster_of("2003", 2, 1), before_setup(3), setup_fails, restarts("n3"), None),
    "3+1, restart next day": Night(FOUR, before_setup(3), setup_fails, restarts("n4"), None),
}


def assert_finished(site: Site, screen: Screen, owners: list[list[str]]) -> None:
    assert screen.run.outcome == "done"
    assert site.type("verify").run.record["problems"] == []
    assert unavailable(site.lab) == []
    assert site.possible_owners() == owners


@pytest.mark.explore(release=["3+1, restart in a hotfix", "2+1, restart next day"])
@pytest.mark.parametrize("night", NIGHTS.values(), ids=NIGHTS)
def test_after_the_printed_advice_one_rerun_finishes(tmp_path, monkeypatch, night):
    is_attended = night.estate["operator"]["upgrades_virtual_servers"]
    with calm_bench(tmp_path, night.estate, extra=QUICK if is_attended else QUICK | BY_TOOL, imitated=True) as lab:
        site = Site(lab, monkeypatch)
        owners = site.possible_owners()
        has_happened = night.moment.schedule(site, night.mishap)
        site.settings[END] = OPEN

        screen = site.type("apply")
        assert has_happened
        site.cure()
        if not screen.run.killed:
            site.follow(screen)

        if night.next_day:
            assert screen.run.outcome != "done"
            site.pass_a_day(night.next_day)
            if any(group.state == "failed" for group in site.groups.values()):
                # No run has seen this failure yet, so the advice is in a refusal.
                screen = site.type("apply")
                assert screen.run.outcome == "refused"
                site.follow(screen)

        if screen.run.outcome != "done":
            screen = site.type("apply")
        assert_finished(site, screen, owners)

        outages = lab.world.referee.availability.outages.values()
        longest = max(outage.until - outage.since for of_server in outages for outage in of_server) / 60
        print(f"The longest outage took {longest:.0f} minutes.")
        assert night.minutes is None or longest <= night.minutes


def test_a_limit_to_a_part_of_the_cluster_is_refused(tmp_path, monkeypatch):
    with calm_bench(tmp_path, FOUR, extra=QUICK | BY_TOOL, imitated=True) as lab:
        site = Site(lab, monkeypatch)
        owners = site.possible_owners()

        screen = site.type("apply --limit n4,n2")
        assert screen.run.outcome == "refused"
        assert "--limit" in screen.last_lines

        assert_finished(site, site.type("apply"), owners)
