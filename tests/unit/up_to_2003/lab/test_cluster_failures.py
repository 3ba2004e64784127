# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's rules for a second virtual server on a node, a failed resource and a stranded group."""

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import mail, make, many_nodes, rest, wait
from ansible_collections.mailops.exchange.tests.support.sessions.console import Console

SEARCH = "Exchange MS Search Instance (EVS1)"
ATTENDANT = "Exchange System Attendant (EVS1)"


def cluster(nodes, servers=2, host=None, **keys):
    settings = many_nodes(nodes, servers)
    settings["clusters"]["mail"] |= keys
    for node in settings["hosts"].values():
        node |= host or {}
    return settings


SECOND_SERVER = {
    "three nodes": (cluster(3), "N1"),
    "two nodes": (cluster(2), "N2"),
    "Exchange 2000": (cluster(3, host={"product": "2000", "os": "2000"}), "N2"),
    "switched off": (cluster(3, second_virtual_server="starts"), "N2"),
    "shared from the start": (cluster(3, servers=4), "N2"),
    "the other is offline": (
        cluster(3, virtual_servers={"EVS1": {}, "EVS2": {"owner": "n2", "state": "offline"}}),
        "N2",
    ),
}


@pytest.mark.parametrize(("settings", "owner"), SECOND_SERVER.values(), ids=SECOND_SERVER)
def test_where_a_move_to_the_node_of_another_virtual_server_ends(settings, owner):
    world = make(settings)
    mail(world).move_group("EVS1", "N2")
    rest(world, mail(world).group("EVS1"))

    assert mail(world).group("EVS1").owner == owner
    assert mail(world).group("EVS1").state == "online"


def test_a_failover_prefers_a_free_node():
    found = mail(make(cluster(3)))
    assert [node.name for node in found.candidates(found.group("EVS1"), {"N1"})] == ["N3", "N2"]


def with_failed_search(**keys):
    console = Console(settings=cluster(2, servers=1, **keys))
    mail(console.world).resource(SEARCH).state = "failed"
    return console


@pytest.mark.parametrize(
    ("keys", "code", "state"), [({}, 5038, "failed"), ({"failed_resource": "goes_offline"}, 0, "offline")]
)
def test_a_failed_resource_is_taken_offline(keys, code, state):
    console = with_failed_search(**keys)
    search = mail(console.world).resource(SEARCH)

    assert console.code(f'cluster res "{SEARCH}" /off') == code
    assert search.state == state
    assert console.code("cluster group EVS1 /moveto:N2 /wait:900") == 0
    assert search.state == "offline"


@pytest.mark.parametrize(("keys", "state"), [({}, "failed"), ({"failed_resource": "goes_offline"}, "pending")])
def test_a_group_has_a_failed_and_a_pending_resource(keys, state):
    world = with_failed_search(**keys).world
    store = mail(world).resource("Exchange Information Store (EVS1)")
    mail(world).offline_resource(store.name)
    wait(world, lambda: store.state == "offline_pending")

    assert mail(world).group("EVS1").state == state


@pytest.mark.parametrize(
    ("host", "online"), [({}, ("REG_DWORD", 0xFFFFFFFF)), ({"product": "2000", "os": "2000"}, None)]
)
def test_the_persistent_state_in_the_registry(host, online):
    world = make(cluster(2, servers=1, host=host))
    key = f"HKLM\\Cluster\\Resources\\{mail(world).resource(SEARCH).guid}"
    assert world.hosts["n1"].registry.values(key).get("PersistentState") == online

    mail(world).offline_resource(SEARCH)

    assert world.hosts["n1"].registry.values(key)["PersistentState"] == ("REG_DWORD", 0)


def bound_to_n1(**keys):
    console = Console(settings=cluster(2, servers=1, **keys))
    mail(console.world).remove_possible_owner(ATTENDANT, "N2")
    return console.world, mail(console.world).group("EVS1")


def later(world):
    with world.clock.lock:
        world.clock.sleep(600)


@pytest.mark.parametrize("reading", ["offline", "partially_online"])
@pytest.mark.parametrize("loss", ["crash", "restart", "crash of both"])
def test_a_group_is_stranded_until_somebody_moves_it(loss, reading):
    world, group = bound_to_n1(stranded_group=reading)
    if loss == "restart":
        world.hosts["n1"].shutdown(restart=True, cause="operator")
    else:
        world.mishaps.crash(world.hosts["n1"], 5)
    if loss == "crash of both":
        world.mishaps.crash(world.hosts["n2"], 1)
    later(world)

    assert mail(world).node("N1").state == "up"
    assert (group.owner, group.state) == ("N2", reading)

    mail(world).move_group("EVS1", "N1")
    rest(world, group)

    assert (group.owner, group.state) == ("N1", "online")


def test_a_stranded_group_can_be_made_to_return_by_itself():
    world, group = bound_to_n1(stranded_group="returns")
    world.mishaps.crash(world.hosts["n1"], 5)
    wait(world, lambda: group.owner == "N2")
    later(world)

    assert (group.owner, group.state) == ("N1", "online")


@pytest.mark.parametrize("reading", ["offline", "partially_online"])
def test_a_stranded_group_starts_only_on_request_and_on_a_possible_owner(reading):
    world, group = bound_to_n1(stranded_group=reading)
    world.hosts["n1"].crash(comes_back=False)
    later(world)

    with pytest.raises(Win32Error) as of_group:
        mail(world).online_group("EVS1")
    with pytest.raises(Win32Error) as of_resource:
        mail(world).online_resource(SEARCH)
    assert of_group.value.code == 5015
    assert of_resource.value.code == 5071

    mail(world).add_possible_owner(ATTENDANT, "N2")
    later(world)
    assert group.state == reading

    mail(world).online_group("EVS1")
    rest(world, group)
    assert (group.owner, group.state) == ("N2", "online")
