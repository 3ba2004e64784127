# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses that a run reads from the lab's servers, and that a test may use, are on loopback."""

import sys
from ipaddress import ip_address
from typing import Any
from unittest.mock import Mock

import pytest
from sansldap import LDAPFilter, SearchScope

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.lab.rehearsal.replay_book import Book
from ansible_collections.mailops.exchange.lab.rehearsal.replay_directory import ReplayedDirectory
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import VIRTUAL_SERVERS, Lab
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

WITH_CLUSTER = [path.name for path in sorted(ESTATES.glob("*.yml")) if "cluster" in path.read_text(encoding="utf-8")]


def cluster_addresses(world: World) -> list[str]:
    resources = [resource for cluster in world.clusters.values() for resource in cluster.resources.values()]
    return [resource.private["Address"] for resource in resources if resource.type == "IP Address"]


def test_the_clusters_of_all_estates_have_only_loopback_addresses() -> None:
    addresses = [each for name in WITH_CLUSTER for each in cluster_addresses(make_world(load_estate(ESTATES / name)))]
    assert len(addresses) > len(WITH_CLUSTER)
    assert [address for address in addresses if not ip_address(address).is_loopback] == []


def test_so_have_the_virtual_servers_for_which_the_lab_does_not_listen() -> None:
    numbers = range(len(VIRTUAL_SERVERS) + 1)
    hosts = {f"n{number}{node}": {"cluster": f"c{number}"} for number in numbers for node in "ab"}
    clusters = {f"c{number}": {"virtual_servers": {f"EVS{number}": {"owner": f"n{number}a"}}} for number in numbers}
    with Lab(complete({"speed": 0, "hosts": hosts, "clusters": clusters})) as lab:
        addresses = cluster_addresses(lab.world)
        assert sum(lab.smtp_port in lab.ports().get(address, ()) for address in addresses) == len(VIRTUAL_SERVERS)
    assert [address for address in addresses if not ip_address(address).is_loopback] == []


def test_a_replay_names_no_further_domain_controller_that_a_run_would_look_up() -> None:
    def search(base: str, *entries: tuple[str, str]) -> dict[str, Any]:
        found = [{"dn": dn, "attributes": {"dNSHostName": [name]}} for dn, name in entries]
        question = {"search": "(objectClass=*)", "base": base, "scope": "subtree", "attributes": ["dNSHostName"]}
        return {"server": "directory", **question, "entries": found}

    base = "CN=Configuration,DC=name1"
    servers = [(f"CN={name},CN=Servers,CN=name2,CN=Sites,{base}", f"{name}.name1") for name in ("server1", "server2")]
    book = Book({"capture": 1, "answers": [search("", ("", "server1.name1")), search(base, *servers)]})
    directory = ReplayedDirectory(book, "replay.example", Mock(), Mock(), Mock())

    found = directory.search(base, SearchScope.SUBTREE, LDAPFilter.from_string("(objectClass=*)"), ["dNSHostName"])

    assert [entry.attributes["dNSHostName"] for entry in found] == [["server1.name1"], ["127.255.0.2"]]


@pytest.mark.parametrize(
    "event", [("socket.connect", None, ("192.0.2.1", 25)), ("socket.getaddrinfo", "ex1.invalid", 25, 0, 0, 0)]
)
def test_no_test_can_dial_or_resolve_anything_else(event: tuple[Any, ...]) -> None:
    """The test raises only audit events; it opens no socket."""
    with pytest.raises(OSError, match="cannot connect outside this machine"):
        sys.audit(*event)
