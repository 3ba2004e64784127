# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The classes of root/MSCluster in the lab, read and called by pypsrp's own class for WS-Management."""

from collections.abc import Iterator
from xml.etree.ElementTree import Element, SubElement

import pytest
from pypsrp.exceptions import WSManFaultError
from pypsrp.wsman import SelectorSet, WSMan

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.failover import FailoverCluster
from ansible_collections.mailops.exchange.tests.support.sessions.wire_clients import make, wsman
from ansible_collections.mailops.exchange.tests.unit.lab.wmi_queries import question

WMI = "http://schemas.microsoft.com/wbem/wsman/1/wmi/root/mscluster/"


@pytest.fixture
def lab() -> Iterator[Lab]:
    with make(hosts={name: {"product": "2019"} for name in ("mbx1", "mbx2", "mbx3")}) as running:
        world = running.world
        with world.clock.lock:
            world.failover["DAG1"] = FailoverCluster(world, "DAG1", world.hosts.values())
        yield running
        assert running.trouble == []


@pytest.fixture
def client(lab: Lab) -> Iterator[WSMan]:
    with wsman(lab) as connection:
        yield connection


def select(client: WSMan, query: str) -> list[dict[str, str | None]]:
    answer = client.enumerate(f"{WMI}*", question(query, 100))
    return [{each.tag: each.text for each in one} for one in answer.iterfind(".//{*}XmlFragment")]


def call(client: WSMan, class_: str, name: str, method: str, **given: str) -> Element:
    keys = SelectorSet()
    keys.add_option("Name", name)
    body = Element(f"{{{WMI}{class_}}}{method}_INPUT")
    for parameter, value in given.items():
        SubElement(body, f"{{{WMI}{class_}}}{parameter}").text = value
    return client.invoke(f"{WMI}{class_}/{method}", f"{WMI}{class_}", body, selector_set=keys)


def test_nodes_and_their_methods(client: WSMan) -> None:
    nodes = "SELECT Name, State FROM MSCluster_Node"
    assert select(client, nodes) == [{"Name": name, "State": "0"} for name in ("MBX1", "MBX2", "MBX3")]
    answer = call(client, "MSCluster_Node", "MBX2", "Pause", DrainType="0", TargetNode="")
    assert answer.find(".//{*}ReturnValue") is None
    assert [each["State"] for each in select(client, nodes)] == ["0", "2", "0"]
    with pytest.raises(WSManFaultError) as caught:
        call(client, "MSCluster_Node", "MBX2", "Pause", DrainType="0", TargetNode="")
    assert caught.value.code == 0x80070000 | 5070
    call(client, "MSCluster_Node", "mbx2", "Resume", FailbackType="0")
    assert [each["State"] for each in select(client, nodes)] == ["0", "0", "0"]
    with pytest.raises(WSManFaultError):
        call(client, "MSCluster_Node", "MBX9", "Resume", FailbackType="0")
    with pytest.raises(WSManFaultError):
        call(client, "MSCluster_Node", "MBX1", "Pause")


def test_the_majority(client: WSMan, lab: Lab) -> None:
    def lost(node: str) -> str | None:
        return call(client, "MSCluster_Node", node, "WillOfflineLoseQuorum").findtext(".//{*}ReturnValue")

    assert lost("MBX1") == "false"
    with lab.world.clock.lock:
        lab.world.hosts["mbx3"].crash(comes_back=False)
        lab.world.clock.sleep(30)
    # if two nodes are left without a witness, only one of them has a vote
    assert lost("MBX1") == "true"
    assert lost("MBX2") == "false"


def test_the_core_group(client: WSMan, lab: Lab) -> None:
    groups = "SELECT Name, OwnerNode, GroupType FROM MSCluster_ResourceGroup WHERE IsCore=TRUE"
    assert {each["Name"]: each["GroupType"] for each in select(client, groups)} == {
        "Available Storage": "2",
        "Cluster Group": "1",
    }
    call(client, "MSCluster_ResourceGroup", "Cluster Group", "MoveToNewNode", NodeName="MBX3", TimeOut="60")
    assert lab.world.failover["DAG1"].core_owner.name == "mbx3"
    keys = SelectorSet()
    keys.add_option("Name", "DAG1")
    found = client.get(f"{WMI}MSCluster_Cluster", selector_set=keys)
    assert found.findtext(".//{*}Fqdn") == "DAG1.contoso.example"


def test_without_its_service_or_the_feature(client: WSMan, lab: Lab) -> None:
    with lab.world.clock.lock:
        lab.world.hosts["mbx1"].stop_service("ClusSvc")
    with pytest.raises(WSManFaultError):
        select(client, "SELECT Name FROM MSCluster_Node")
    lab.world.failover.clear()
    with pytest.raises(WSManFaultError) as caught:
        select(client, "SELECT Name FROM MSCluster_Node")
    assert caught.value.code == 0x8004100E
