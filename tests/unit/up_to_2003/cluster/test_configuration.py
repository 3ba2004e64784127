# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cluster's configuration, read from the registry."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import keys_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.configuration import (
    CLUSTER_KEY,
    Configuration,
    is_virtual_server,
    network_name_of,
    read_configuration,
    system_attendant_of,
)


def sz(text: str) -> tuple[str, str]:
    return ("REG_SZ", text)


def multi(*texts: str) -> tuple[str, list[str]]:
    return ("REG_MULTI_SZ", list(texts))


def read(tree: dict[str, Any]) -> Configuration:
    return read_configuration(keys_of(CLUSTER_KEY, "n1", tree))


def tree() -> dict[str, Any]:
    return {
        "": {"ClusterName": sz("MAIL")},
        "Nodes\\1": {"NodeName": sz("N1")},
        "Nodes\\2": {"NodeName": sz("N2")},
        "Groups\\aa": {"Name": sz("Cluster Group"), "Contains": multi("q")},
        "Groups\\BB": {"Name": sz("EVS 1"), "Contains": multi("sa", "nn"), "PreferredOwners": multi("2", "1")},
        "Resources\\Q": {"Name": sz("Disk Q:"), "Type": sz("Physical Disk")},
        "Resources\\sa": {
            "Name": sz("SA"),
            "Type": sz("Microsoft Exchange System Attendant"),
            "DependsOn": multi("nn"),
            "PossibleOwners": multi("2"),
        },
        "Resources\\nn": {"Name": sz("EVS Name"), "Type": sz("Network Name")},
        "Resources\\nn\\Parameters": {"Name": sz("MAIL1")},
        "Quorum": {"Resource": sz("q")},
    }


def test_everything_has_its_name() -> None:
    found = read(tree())
    assert found.name == "MAIL"
    assert found.nodes == {"N1": 1, "N2": 2}
    assert found.groups == {"Cluster Group": [], "EVS 1": ["N2", "N1"]}
    assert found.quorum_resource == "Disk Q:"
    assert found.resources["SA"].depends_on == ["EVS Name"]
    assert found.resources["SA"].possible_owners == ["N2"]
    assert found.resources["SA"].group == "EVS 1"


def test_no_list_of_possible_owners_means_every_node() -> None:
    assert read(tree()).resources["Disk Q:"].possible_owners == ["N1", "N2"]


def test_a_group_fails_back_where_it_may_and_has_preferred_owners() -> None:
    entries = tree()
    assert read(entries).failback == frozenset()
    for group in ("Groups\\aa", "Groups\\BB"):
        entries[group]["AutoFailbackType"] = ("REG_DWORD", 1)
    assert read(entries).failback == {"EVS 1"}


def test_the_network_name_is_the_private_one_behind_the_system_attendant() -> None:
    found = read(tree())
    members = {name: entry for name, entry in found.resources.items() if entry.group == "EVS 1"}
    assert network_name_of(members) == "MAIL1"
    assert is_virtual_server(members)
    assert system_attendant_of(members) == "SA"
    assert system_attendant_of({"Disk Q:": found.resources["Disk Q:"]}) is None
    assert not is_virtual_server({"Disk Q:": found.resources["Disk Q:"]})
    assert network_name_of({"Disk Q:": found.resources["Disk Q:"]}) is None


def test_exchange_55_is_recognised_by_its_generic_service() -> None:
    entries = tree()
    entries["Resources\\sa"] = {"Name": sz("SA"), "Type": sz("Generic Service")}
    entries["Resources\\sa\\Parameters"] = {"ServiceName": sz("MSExchangeSA")}
    assert is_virtual_server({"SA": read(entries).resources["SA"]})


@pytest.mark.parametrize(
    ("key", "values", "message"),
    [
        ("Groups\\BB", {"Name": sz("EVS 1"), "PreferredOwners": multi("7")}, "7, which the cluster does not know"),
        ("Resources\\sa", {"Type": sz("x")}, "Name of .* is missing"),
        ("Groups\\BB", {"Name": sz("Cluster Group")}, "the same name"),
    ],
)
def test_what_does_not_hold_together_is_refused(key: str, values: Any, message: str) -> None:
    with pytest.raises(Unreadable, match=message):
        read({**tree(), key: values})


PERSISTENT_STATES = {
    "taken offline": ({"PersistentState": ("REG_DWORD", 0)}, 0),
    "set to start": ({"PersistentState": ("REG_DWORD", 1)}, 1),
    "online on NT 4.0 and 2000": ({}, 1),
    "online on Server 2003": ({"PersistentState": ("REG_DWORD", 0xFFFFFFFF)}, 1),
    "unreadable": ({"PersistentState": sz("perhaps")}, None),
}


@pytest.mark.parametrize(("values", "expected"), PERSISTENT_STATES.values(), ids=PERSISTENT_STATES)
def test_only_the_persistent_state_0_means_offline(values: dict[str, Any], expected: int | None) -> None:
    entries = tree()
    entries["Resources\\sa"] |= values
    assert read(entries).resources["SA"].persistent_state == expected
