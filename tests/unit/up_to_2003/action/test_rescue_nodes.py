# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes on which a rescue tries a virtual server, by the plan, the directory and the version of its own node."""

from dataclasses import dataclass
from types import SimpleNamespace

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions import rescue_nodes
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions.rescue_nodes import (
    NodeFinder,
    remembering_upgrade,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.model import (
    ClusterState,
    Group,
    Node,
    Resource,
)

SP2_OF_2003 = "exchange2003-sp2"
SP3_OF_2000 = "exchange2000-sp3"
SP3_OF_5_5 = "exchange55-sp3"
SP4_OF_5_5 = "exchange55-sp4"
HOTFIX = "exchange2003-kb931832"
OLD_LEVELS = {SP2_OF_2003: 1, SP3_OF_2000: 2, SP3_OF_5_5: 2, SP4_OF_5_5: 3, HOTFIX: 2}
"""Update -> the service pack of all nodes before it."""
NODES = ["N1", "N2", "N3"]
STORE = "Microsoft Exchange Information Store"


@pytest.fixture(autouse=True)
def registry_from_the_table(monkeypatch):
    monkeypatch.setattr(rescue_nodes, "computer_name", lambda session: session.host)
    monkeypatch.setattr(rescue_nodes, "read_version_facts", lambda session, hotfixes: session.exchange)


@dataclass
class Rescue:
    """The store of EVS1 has failed during the update of N2. The plan expects EVS1 on N1, with the old version."""

    update: str = SP2_OF_2003
    owner: str = "N2"
    this_node: str = "N2"
    is_updated: bool = True
    """Whether this node has the service pack."""
    in_directory: int | None = None
    """The service pack of EVS1 there, or None without a directory."""
    fallback: str | None = None
    down: str = ""
    possible_owners: tuple[str, ...] = tuple(NODES)
    plan: dict | None = None
    """Changes to the forecast."""
    has_run: bool = True

    def finder(self):
        catalogue = load()
        update = catalogue[self.update]
        old_level = OLD_LEVELS[self.update]
        new_level = update["result"].get("service_pack", old_level)

        def at_level(level):
            build = update["result"].get("build", 1) if level == new_level else 1
            return {"product": update["product"], "service_pack": level, "build": build}

        exchange = no_exchange() | at_level(new_level if self.is_updated else old_level)
        session = SimpleNamespace(host=self.this_node, exchange=exchange, run_facts=RunFacts(), progress=print)
        entry = at_level(self.in_directory)
        directory = None if self.in_directory is None else SimpleNamespace(servers=lambda: {"EVS1": entry})

        old = {"service_pack": old_level, "lacks": [] if self.update == HOTFIX else [self.update]}
        forecast = {
            "product": update["product"],
            "nodes": dict.fromkeys(NODES, old),
            "virtual_servers": {"EVS1": old},
            "owners": {"EVS1": "N1"},
            "shared": [],
            "updating": "N2",
            **(self.plan or {}),
        }
        return NodeFinder(session, update, directory, self.fallback, forecast if self.has_run else None, catalogue)

    def state(self):
        nodes = {name: Node(number, "down" if name == self.down else "up") for number, name in enumerate(NODES, 1)}
        owners = list(self.possible_owners)
        group = Group(self.owner, "failed", [], owners, virtual_server=True, quorum=False, network_name="evs1")
        store = Resource("EVS1", self.owner, "failed", STORE, owners, [])
        return ClusterState("running", nodes=nodes, groups={"EVS1": group}, resources={"Store": store})

    def nodes(self, finder=None):
        return " ".join((finder or self.finder()).find(self.state(), "EVS1"))


OLD = {"service_pack": 1, "lacks": [SP2_OF_2003]}
NEW = {"service_pack": 2, "lacks": []}
N3_IS_UPDATED = {"nodes": {"N1": OLD, "N2": OLD, "N3": NEW}}


def exchange55(service_pack):
    return {"service_pack": service_pack, "lacks": []}


def active_turn(before=3):
    return {"nodes": dict.fromkeys(NODES, exchange55(before)), "owners": {"EVS1": "N2"}}


PASSIVE_TURN = {"nodes": {"N1": exchange55(4), "N2": exchange55(2), "N3": exchange55(2)}}
RESCUES = {
    "not upgraded": (Rescue(in_directory=1), "N1 N3"),
    "upgraded": (Rescue(in_directory=2, owner="N1"), "N2"),
    "upgraded, beside another updated node": (Rescue(in_directory=2, plan=N3_IS_UPDATED), "N2 N3"),
    "upgraded before this update": (Rescue(plan={**N3_IS_UPDATED, "virtual_servers": {"EVS1": NEW}}), "N2 N3"),
    "Setup has changed nothing": (Rescue(in_directory=1, is_updated=False), "N2 N1 N3"),
    "the plan knows better than the directory": (Rescue(in_directory=0), "N1 N3"),
    "this node knows better than the plan": (Rescue(in_directory=1, plan={"updating": None}), "N1 N3"),
    "its planned node comes first": (Rescue(in_directory=1, plan={"owners": {"EVS1": "N3"}}), "N3 N1"),
    "its previous node comes first": (Rescue(in_directory=1, fallback="n3.example.com"), "N3 N1"),
    "its previous node was updated": (Rescue(in_directory=1, fallback="N3", plan=N3_IS_UPDATED), "N1"),
    "a node is down": (Rescue(in_directory=1, down="N1"), "N3"),
    "a node may not own it": (Rescue(in_directory=1, possible_owners=("N1", "N2")), "N1"),
    "no node has its version": (Rescue(in_directory=2, is_updated=False), ""),
    "from another node, the updating one is last": (
        Rescue(in_directory=1, this_node="N1", is_updated=False),
        "N1 N3 N2",
    ),
    "without a run, not upgraded": (Rescue(has_run=False, in_directory=1, fallback="N3"), "N3 N1"),
    "without a run, upgraded": (Rescue(has_run=False, in_directory=2, owner="N1", fallback="N1"), "N2 N3"),
    "without a run, as old as this node": (Rescue(has_run=False, in_directory=1, is_updated=False), "N2 N1 N3"),
    "without a run, older than this node": (Rescue(has_run=False, in_directory=0, is_updated=False), "N1 N3"),
    "a hotfix suits every node": (Rescue(HOTFIX), "N2 N1 N3"),
    "without a run, a hotfix lets it stay": (Rescue(HOTFIX, has_run=False, owner="N3"), "N3 N2 N1"),
    "2000, never on the updated node": (Rescue(SP3_OF_2000, in_directory=2, owner="N1"), "N1 N3"),
    "2000, on the updated node": (Rescue(SP3_OF_2000, in_directory=2), "N2 N1 N3"),
    "2000, upgraded": (Rescue(SP3_OF_2000, in_directory=3, owner="N1"), "N2"),
    "5.5, failed on the active node": (Rescue(SP4_OF_5_5, plan=active_turn()), "N2"),
    "5.5, failed over from the active node": (Rescue(SP4_OF_5_5, owner="N1", plan=active_turn()), "N2"),
    "5.5, after two service packs": (Rescue(SP3_OF_5_5, plan=active_turn(before=2)), "N2"),
    "5.5, an earlier run has saved another owner": (Rescue(SP4_OF_5_5, fallback="N1", plan=active_turn()), "N2"),
    "5.5, from the old node while the active one is down": (
        Rescue(SP4_OF_5_5, owner="N1", this_node="N1", is_updated=False, down="N2", plan=active_turn()),
        "",
    ),
    "5.5, the passive node has the service pack": (Rescue(SP4_OF_5_5, owner="N1", plan=PASSIVE_TURN), "N1 N2"),
    "5.5, failed over to the updated passive node": (Rescue(SP4_OF_5_5, plan=PASSIVE_TURN), "N2 N1"),
    "5.5, the passive node lacks it": (Rescue(SP4_OF_5_5, is_updated=False, plan=PASSIVE_TURN), "N1"),
    "5.5, the passive node has only the first of two": (Rescue(SP3_OF_5_5, plan=PASSIVE_TURN), "N1"),
}


@pytest.mark.parametrize(("rescue", "expected"), RESCUES.values(), ids=RESCUES)
def test_the_nodes_and_their_order(rescue, expected):
    assert rescue.nodes() == expected


UNREADABLE = {
    "not upgraded": (Rescue(in_directory=1), "N1 N3 N2"),
    "upgraded": (Rescue(in_directory=2), "N2"),
    "5.5, the active node": (Rescue(SP4_OF_5_5, owner="N1", plan=active_turn()), "N2"),
    "5.5, the passive node": (Rescue(SP4_OF_5_5, plan=PASSIVE_TURN), "N1"),
    "2000, whose databases it might upgrade": (Rescue(SP3_OF_2000, in_directory=2, owner="N1"), "N1 N3"),
}


@pytest.mark.parametrize(("rescue", "expected"), UNREADABLE.values(), ids=UNREADABLE)
def test_the_version_of_this_node_cannot_be_read(monkeypatch, rescue, expected):
    def unreadable(*arguments):
        raise Unreadable("access is denied")

    monkeypatch.setattr(rescue_nodes, "read_version_facts", unreadable)
    assert rescue.nodes() == expected


def test_a_rescue_from_another_node_knows_what_the_updating_node_has_read():
    first = Rescue(in_directory=1).finder()
    Rescue().nodes(first)
    rescue = Rescue(in_directory=1, this_node="N1", is_updated=False)
    second = rescue.finder()
    second.session.run_facts = first.session.run_facts
    assert rescue.nodes(second) == "N1 N3"


def test_databases_may_be_newer_after_a_failover_from_the_updated_node():
    rescue = Rescue(SP3_OF_2000, in_directory=2)
    finder = rescue.finder()
    rescue.nodes(finder)
    rescue.owner = "N1"
    assert rescue.nodes(finder) == "N2 N1 N3"


@pytest.mark.parametrize(("was_issued", "expected"), [(True, "N2 N1 N3"), (False, "N1 N3")])
def test_databases_may_be_newer_after_a_move_of_this_run(was_issued, expected):
    rescue = Rescue(SP3_OF_2000, in_directory=2, owner="N1")
    finder = rescue.finder()
    with remembering_upgrade(finder.session, {"object": "EVS1", "upgrades": True, "forecast": finder.forecast}):
        finder.session.mutated = was_issued
    assert rescue.nodes(finder) == expected


@pytest.mark.parametrize(("source", "expected"), [("MSExchangeIS Private", "N2"), ("Backup", "N1 N3")])
def test_event_1197_of_the_store_proves_newer_databases(source, expected):
    rescue = Rescue(SP3_OF_2000, in_directory=2, owner="N1")
    finder = rescue.finder()
    finder.session.events = lambda log, **options: [SimpleNamespace(source=source)]
    finder.read_failure(rescue.state(), "EVS1", since=0)
    assert rescue.nodes(finder) == expected


@pytest.mark.parametrize(
    ("first_owner", "logged", "is_own", "expected"),
    [
        ("N2", [("MSExchangeCluster", "N1")], True, "N2"),
        ("N2", [], True, "N1 N3"),
        ("N2", [("Backup", "N1")], True, "N1 N3"),
        ("N2", [("MSExchangeCluster", "n2")], True, "N1 N3"),
        ("N1", [("MSExchangeCluster", "N1")], True, "N1 N3"),
        ("N2", [("MSExchangeCluster", "EVS1")], True, "N1 N3"),
        ("N2", [("MSExchangeCluster", "N1")], False, "N1 N3"),
    ],
    ids=[
        "on the old node",
        "no event",
        "another source",
        "on the updated node",
        "never on an updated node",
        "no node",
        "another virtual server",
    ],
)
def test_event_1025_proves_an_upgrade_that_the_directory_does_not_show(first_owner, logged, is_own, expected):
    rescue = Rescue(in_directory=1, owner=first_owner)
    finder = rescue.finder()
    assert rescue.nodes(finder) == "N1 N3"

    rescue.owner = "N1"
    resource = next(iter(rescue.state().resources_of("EVS1"))) if is_own else "System Attendant of another one"
    events = [
        SimpleNamespace(source=source, computer=computer, strings=[resource], text="") for source, computer in logged
    ]
    finder.session.events = lambda log, ids, since: events if ids == [1025] else []
    finder.read_failure(rescue.state(), "EVS1", since=0)
    assert rescue.nodes(finder) == expected


def test_a_virtual_server_that_awaits_its_upgrade_needs_the_directory():
    with pytest.raises(Refused, match="unknown without Active Directory"):
        Rescue().nodes()
