# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edge Transport servers in the lab: their queues, their accounts, and the referee's rules for them."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.exchange.edge import COUNTERS, SERVICE
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.world import World

SU = "exchangese-rtm-kb5128895"


@pytest.fixture
def world() -> World:
    edge = {"product": "se", "role": "edge"}
    hosts = {"ex1": {"product": "se"}, "edge1": edge, "edge2": edge}
    return make_world(complete({"speed": 0, "update": SU, "hosts": hosts}))


def queued(world: World) -> list[Any]:
    host = world.hosts["edge1"]
    instances = host.counters[COUNTERS.lower()][1]
    return [sum(number for name, number in each.items() if "Aggregate" in name) for each in instances(host)]


def test_a_paused_server_delivers_what_it_has(world: World) -> None:
    """A paused server accepts no new mail, and shows its queues only while the transport service runs."""
    services = world.hosts["edge1"].service_manager
    assert queued(world) == [40]
    services.pause(SERVICE)
    world.clock.sleep(60)
    assert queued(world) == [20]
    world.clock.sleep(61)
    assert queued(world) == [0]
    services.resume(SERVICE)
    assert queued(world) == [40]
    services.set_at_once(SERVICE, "stopped", "installer")
    assert queued(world) == []
    with pytest.raises(Win32Error, match="1052"):
        services.pause("ADAM_MSExchange")


def test_it_is_in_no_domain(world: World) -> None:
    """The server has its own administrator, unknown to other hosts, and no entry in the directory."""
    assert world.hosts["edge1"].administrators == ["EDGE1\\edgeadmin"]
    assert "EDGE1\\edgeadmin" not in world.hosts["ex1"].administrators
    assert not [entry for entry in world.directory if entry["attributes"]["cn"] == ["EDGE1"]]


def test_the_referee_wants_it_paused_and_another_one_open(world: World) -> None:
    """An installer on a server that accepts mail is a violation, and so is a site where no server accepts mail."""
    first, second = world.hosts["edge1"], world.hosts["edge2"]
    package = world.packages.package(SU)
    world.emit("installer_started", host=first, package={**package, "key": SU}, logon="batch")
    first.service_manager.pause(SERVICE)
    second.service_manager.pause(SERVICE)
    found = {(each["host"], each["rule"]) for each in world.referee.report()["violations"]}
    assert found >= {("edge1", 11), ("edge2", 12), ("edge1", 14), ("edge2", 14)}
    assert world.referee.report()["final"]["edge1"]["messages_left"] == 40
