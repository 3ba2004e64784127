# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The versions and owners that a plan hands to the rescue and to the checks before an outage."""

from dataclasses import replace

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.forecast import make_forecast, server_of, view_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.model import Cluster, Group, Host
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.levels import Level
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import Problems
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import Updates

SP2 = "exchange2003-sp2"
SP3 = "exchange2000-sp3"
SP4 = "exchange55-sp4"
HOTFIX = "exchange2003-kb931832"


def node(service_pack, product="2003", *, lacks_upgrade=False, lacks_store=None):
    return Host(
        name="",
        computer="",
        product=product,
        level=Level(service_pack, None, frozenset()),
        lacks_virtual_server_update=lacks_upgrade,
        missing_store_updates=frozenset([lacks_store] if lacks_store else []),
    )


def server(state, owner="N1", name="EVS1", **fields):
    return Group(name, owner, state, virtual_server=True, **fields)


def estate(update, nodes, groups, **changes):
    """Return the arguments of a forecast. The nodes are called N1, N2 and so on."""
    hosts = {f"n{number}": host for number, host in enumerate(nodes, 1)}
    names = {host.upper(): host for host in hosts}
    owners = {group.name: group.owner for group in groups}
    cluster = Cluster("MAIL", names, frozenset(names), {group.name: group for group in groups}, owners)
    return replace(cluster, **changes), hosts, Updates([load()[update]], Problems())


def version(service_pack, *lacks):
    return {"service_pack": service_pack, "lacks": list(lacks)}


RTM = node(0, lacks_upgrade=True)
OLD = node(1, lacks_upgrade=True)
NEW = node(2)
OLD_2000 = node(2, "2000", lacks_upgrade=True, lacks_store=SP3)
OLD_5_5 = node(3, "5.5", lacks_store=SP4)
NEW_5_5 = node(4, "5.5")
NODE_VERSIONS = {
    "2003, before its service pack": (SP2, OLD, version(1, SP2)),
    "2003, after it": (SP2, NEW, version(2)),
    "a hotfix changes no version": (HOTFIX, replace(NEW, missing_updates=(HOTFIX,)), version(2)),
    "2000 lacks one update for two reasons": (SP3, OLD_2000, version(2, SP3)),
    "5.5 lacks the new store": (SP4, OLD_5_5, version(3, SP4)),
}


@pytest.mark.parametrize(("update", "host", "expected"), NODE_VERSIONS.values(), ids=NODE_VERSIONS)
def test_the_version_of_a_node(update, host, expected):
    assert make_forecast(*estate(update, [host], []))["nodes"] == {"N1": expected}


def known(state, service_pack, *, upgraded=True):
    """Return a virtual server on N1 whose service pack the directory shows."""
    return server(state, service_pack=service_pack, version_known=True, upgraded=upgraded)


SERVER_VERSIONS = {
    "online: that of its node": (SP2, [NEW, OLD], known("online", 1, upgraded=False), version(2)),
    "partly online: that of its node": (SP2, [NEW, OLD], known("mixed", 1, upgraded=False), version(2)),
    "parked on an old node": (SP2, [OLD, NEW], known("parked", 1, upgraded=False), version(1, SP2)),
    "parked on an updated node": (SP2, [NEW, OLD], known("parked", 1, upgraded=False), version(1, SP2)),
    "upgraded on an updated node": (SP2, [NEW, OLD], known("parked", 2), version(2)),
    "upgraded, and failed on an old node": (SP2, [OLD, NEW], known("failed", 2), version(2)),
    "older than its node": (SP2, [OLD, RTM], known("failed", 0, upgraded=False), version(0, SP2)),
    "unknown, on an old node": (SP2, [RTM, OLD], server("offline", upgraded=False), version(0, SP2)),
    "unknown: the newest old node": (SP2, [NEW, RTM, OLD], server("offline", upgraded=False), version(1, SP2)),
    "unknown, but upgraded": (SP2, [OLD, NEW], server("offline"), version(2)),
    "no old node is left": (SP2, [NEW, NEW], known("failed", 1, upgraded=False), version(1, SP2)),
    "no node is updated": (SP2, [OLD, OLD], known("failed", 2), version(2)),
    "a hotfix, and no version in the directory": (HOTFIX, [NEW, NEW], server("failed"), version(2)),
    "a hotfix, and older than all nodes": (HOTFIX, [NEW, NEW], known("failed", 1), version(1)),
    "2000, failed on an updated node": (
        SP3,
        [node(3, "2000"), OLD_2000],
        known("failed", 2, upgraded=False),
        version(2, SP3),
    ),
    "5.5, failed on an old node": (SP4, [OLD_5_5, NEW_5_5], server("failed"), version(3, SP4)),
    "5.5, failed on an updated node": (SP4, [NEW_5_5, OLD_5_5], server("failed"), version(4)),
}
"""The update, the nodes, the virtual server on the first of them, and its version."""


@pytest.mark.parametrize(("update", "nodes", "group", "expected"), SERVER_VERSIONS.values(), ids=SERVER_VERSIONS)
def test_the_version_of_a_virtual_server(update, nodes, group, expected):
    assert make_forecast(*estate(update, nodes, [group]))["virtual_servers"] == {"EVS1": expected}


TOGETHER = {"EVS1": "N1", "EVS2": "N1"}
APART = {"EVS1": "N1", "EVS2": "N2"}
SHARED = {
    "always apart": ("online", "N2", APART, False, []),
    "together from the start": ("online", "N1", TOGETHER, False, ["N1"]),
    "together before the update": ("online", "N2", TOGETHER, True, ["N1"]),
    "together by the plan": ("online", "N1", APART, False, ["N1"]),
    "parked beside the other": ("parked", "N1", APART, False, []),
    "found failed beside the other": ("failed", "N1", TOGETHER, False, []),
    "failed where the state file has it": ("failed", "N1", TOGETHER, True, ["N1"]),
}
"""The state and the node of EVS2, the original owners, whether a state file has them, and the shared nodes."""


@pytest.mark.parametrize(("state", "owner", "original", "is_saved", "expected"), SHARED.values(), ids=SHARED)
def test_the_nodes_that_may_run_several_virtual_servers(state, owner, original, is_saved, expected):
    groups = [server("online"), server(state, owner, "EVS2")]
    forecast = make_forecast(*estate(SP2, [OLD] * 3, groups, original_owners=original, has_saved_owners=is_saved))
    assert forecast["shared"] == expected


def test_the_forecast_has_the_product_and_only_virtual_servers():
    forecast = make_forecast(*estate(SP3, [OLD_2000] * 2, [server("offline", "N2"), Group("Files", "N1", "online")]))
    assert forecast["product"] == "2000"
    assert forecast["owners"] == {"EVS1": "N2"}


@pytest.mark.parametrize(
    ("update", "host", "may_be_newer"), [(SP2, OLD, False), (SP3, OLD_2000, True), (SP4, OLD_5_5, True)]
)
def test_only_a_store_that_upgrades_its_databases_may_be_newer_unobserved(update, host, may_be_newer):
    group = server("failed")
    cluster, hosts, updates = estate(update, [host], [group])
    assert server_of(group, view_of(cluster, hosts, updates), updates).may_be_newer is may_be_newer


def test_a_hold_and_a_stopped_node_count():
    group = server("online", possible_owners=("N1", "N2"), resource="Attendant", resource_owners=("N1",))
    cluster, hosts, updates = estate(SP2, [NEW, OLD], [group], up=frozenset({"N1"}))
    view = view_of(cluster, hosts, updates)
    assert view.up == {"N1"}
    assert server_of(group, view, updates).possible_owners == ("N1",)
