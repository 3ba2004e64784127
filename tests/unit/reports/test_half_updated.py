# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes on which a virtual server may run, by the readings and the steps of a run."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.half_updated import HalfUpdatedClusters


def read(service_packs, owners=("N1", "N2", "N3"), original_owners=None, neighbour=None, product="2003"):
    """Return a cluster of three nodes, whose virtual server is on the first. ``neighbour``: the node of another."""
    group = {"virtual_server": True, "owner": "n1", "possible_owners": owners, "hold": {"possible_owners": owners}}
    group |= {"state": "online", "network_name": "EVS1"}
    groups = {"EVS1": group, **({"EVS2": {**group, "owner": neighbour}} if neighbour else {})}
    nodes = {node: {"state": "up"} for node in ("N1", "N2", "N3")}
    note = {"owners": {}, "possible_owners": {"EVS1": original_owners}} if original_owners else None
    clusters = HalfUpdatedClusters()
    for number, service_pack in enumerate(service_packs, 1):
        exchange = {"clustered": True, "product": product, "computer_name": f"N{number}", "service_pack": service_pack}
        facts = {
            "exchange": exchange,
            "note": note,
            "cluster": {"name": "MAIL", "nodes": nodes, "groups": groups, "resources": {}},
        }
        clusters.server_read(f"n{number}", facts)
    return clusters


def excluded(clusters, status=None):
    return clusters.to_dict(status).get("MAIL/EVS1", {}).get("excluded")


READINGS = {
    "equal nodes": (([1, 1, 1],), None),
    "one node is left": (([2, 2, 1],), ["N3"]),
    "it is not upgraded yet": (([1, 2, 1],), ["N2"]),
    "a node is unread": (([2, 2],), None),
    "the site's own owners": (([2, 2, 1], ["N1", "N2"]), None),
    "the other updated node is taken": (([2, 2, 1], ["N1", "N2", "N3"], None, "N2"), ["N2", "N3"]),
    "a taken node in a finished cluster": (([2, 2, 2], ["N1", "N2", "N3"], None, "N2"), None),
    "the owners are not restored": (([2, 2, 2], ["N1"], ["N1", "N2"]), ["N2"]),
}


@pytest.mark.parametrize(("arguments", "expected"), READINGS.values(), ids=READINGS)
def test_the_readings_alone(arguments, expected):
    assert excluded(read(*arguments)) == expected


def test_the_status_shows_the_last_owner():
    assert excluded(
        read([2, 1, 1]), {"servers": {}, "virtual_servers": {"MAIL/EVS1": {"owner": "N2", "state": "online"}}}
    ) == ["N1"]


@pytest.mark.parametrize(("after", "expected"), [(4, ["N2", "N3"]), (3, None)], ids=["service pack", "hotfix"])
def test_an_installer_continues_after_ctrl_c(after, expected):
    clusters = read([3, 3, 3])
    clusters.cut_off_while_installing(
        "n1", [{"host": "n1", "step": "install_update", "after": {"service_pack": after}}]
    )
    assert excluded(clusters) == expected


FAILED_ON_N1 = {"servers": {}, "virtual_servers": {"MAIL/EVS1": {"owner": "N1", "state": "failed"}}}


def test_no_node_is_named_for_a_failed_group_of_an_unsure_version():
    assert read([2, 3, 2]).to_dict(FAILED_ON_N1) == {"MAIL/EVS1": {"nodes": [], "excluded": []}}
    assert read([3, 3, 3]).to_dict(FAILED_ON_N1) == {}


def test_an_upgraded_group_that_has_fallen_back_belongs_on_the_updated_node():
    clusters = read([1, 2, 1])
    step = {"step": "upgrade_virtual_server", "host": "n2", "cluster": "MAIL", "object": "EVS1", "status": "ok"}
    clusters.step_taken({**step, "after": {"version": {"service_pack": 2, "build": 7638}}})
    assert clusters.to_dict(FAILED_ON_N1) == {"MAIL/EVS1": {"nodes": ["N2"], "excluded": ["N1", "N3"]}}


@pytest.mark.parametrize(("state", "nodes"), [("partially_online", []), ("online", ["N2"])])
def test_after_a_failed_upgrade_only_a_running_store_proves_its_node(state, nodes):
    clusters = read([1, 2, 1])
    step = {"step": "upgrade_virtual_server", "host": "n2", "cluster": "MAIL", "object": "EVS1", "status": "failed"}
    clusters.step_taken(step)
    group = {"owner": "N2", "state": state, "has_mail": state == "online"}
    assert clusters.to_dict({"servers": {}, "virtual_servers": {"MAIL/EVS1": group}})["MAIL/EVS1"]["nodes"] == nodes


def test_the_remedy_names_an_updated_node_that_is_down():
    (remedy,) = read([1, 2, 1]).remedies_for_failed({**FAILED_ON_N1, "servers": {"n2": {"cluster_service": None}}})
    assert (
        "If it has ever started on an updated node, it needs N2, which is not up. Bring that node back into the"
        ' cluster, and move EVS1 there (cluster group "EVS1" /moveto:"N2").'
    ) in remedy


MOVE = 'move it there first (cluster group "EVS1" /moveto:"N2"). '
ONLINE = 'Bring the group online (cluster group "EVS1" /on)'
SEARCH_HAS_FAILED = {"has_mail": True, "failed": ["Search"], "dispensable": ["Search"]}
REMEDIES = {
    "equal nodes": ([2, 2, 2], {}, f"{ONLINE}."),
    "on an old node": (
        [1, 2, 1],
        {},
        f"If it has ever started on an updated node, it needs such a node: {MOVE}{ONLINE}.",
    ),
    "on the updated node": (
        [2, 1, 1],
        {},
        f"Unless it has been upgraded, it needs a node that is not updated: {MOVE}{ONLINE}.",
    ),
    "mail works": (
        [1, 2, 1],
        SEARCH_HAS_FAILED,
        f'{ONLINE}. Or go on without what mail does not need: take it offline (cluster res "Search" /off), and override'
        " the check cluster_groups (mailops_exchange_overrides). For a failed resource, error 5038 is expected, and it"
        " may still show Failed.",
    ),
}


@pytest.mark.parametrize(("service_packs", "details", "expected"), REMEDIES.values(), ids=REMEDIES)
def test_the_remedy_for_a_failed_group(service_packs, details, expected):
    status = {"servers": {}, "virtual_servers": {"MAIL/EVS1": {"owner": "N1", "state": "failed", **details}}}
    assert read(service_packs).remedies_for_failed(status) == [
        f"No update continues while MAIL/EVS1 is failed, so repair it first. {expected}"
    ]


def test_a_group_that_the_rerun_starts_needs_no_remedy():
    status = {"servers": {}, "virtual_servers": {"MAIL/EVS1": {"owner": "N1", "state": "partially_online"}}}
    assert read([2, 1, 1]).remedies_for_failed(status) == []


def take_step(clusters, step, host, subject, status="ok"):
    clusters.step_taken({"step": step, "host": host, "cluster": "MAIL", "object": subject, "status": status})


def test_a_node_that_is_out_of_the_cluster_is_not_offered():
    clusters = read([1, 2, 1])
    assert excluded(clusters, {"servers": {"n3": {"cluster_service": None}}, "virtual_servers": {}}) == ["N2", "N3"]
    take_step(clusters, "stop_cluster_service", "n3", "N3")
    assert excluded(clusters) == ["N2", "N3"]
    take_step(clusters, "start_cluster_service", "n3", "N3")
    assert excluded(clusters) == ["N2"]


def plan_from(clusters, version):
    forecast = {
        "nodes": {"N1": version, "N2": version, "N3": version},
        "virtual_servers": {"EVS1": version},
        "shared": [],
    }
    clusters.plan_made({"turns": {"n2": {"wave": 0, "cluster": "MAIL", "forecast": forecast}}})


def test_the_plan_proves_the_version_until_an_upgrade_is_tried():
    clusters = read([1, 2, 1])
    plan_from(clusters, {"service_pack": 1, "lacks": ["sp2"]})
    assert excluded(clusters, FAILED_ON_N1) == ["N2"]
    take_step(clusters, "upgrade_virtual_server", "n2", "EVS1", status="failed")
    assert excluded(clusters, FAILED_ON_N1) == []


def test_a_hotfix_of_exchange_2000_makes_nodes_differ():
    clusters = read([3, 3, 3], product="2000")
    plan_from(clusters, {"service_pack": 3, "lacks": ["rollup"]})
    take_step(clusters, "install_update", "n2", "rollup")
    on_updated_node = {"servers": {}, "virtual_servers": {"MAIL/EVS1": {"owner": "N2", "state": "online"}}}

    assert excluded(clusters) is None
    assert excluded(clusters, on_updated_node) == ["N1", "N3"]
    assert MOVE in clusters.remedies_for_failed(FAILED_ON_N1)[0]


def test_the_only_node_of_a_failed_group_is_offered_to_no_other():
    clusters = read([1, 2, 2], neighbour="N2")
    clusters.directory_read({"EVS1": {"service_pack": 2}})
    found = clusters.to_dict(FAILED_ON_N1)
    assert found["MAIL/EVS1"]["nodes"] == ["N3"]
    assert found["MAIL/EVS2"]["nodes"] == ["N2"]
