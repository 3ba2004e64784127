# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What stays online while a virtual server is upgraded: a vendor's disk does, and a scanner does not."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.cluster import STAY_ONLINE_TYPES
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.staying_online import staying_online

USUAL = {
    "address": ("IP Address", []),
    "name": ("Network Name", ["address"]),
    "disk": ("Vendor Disk", []),
    "attendant": ("Microsoft Exchange System Attendant", ["name", "disk"]),
    "store": ("Microsoft Exchange Information Store", ["attendant"]),
}
CASES = {
    "a vendor's disk": ({}, set()),
    "a scanner after the store": ({"scanner": ("Scanner", ["store"])}, set()),
    "a scanner before the store": ({"scanner": ("Scanner", ["disk"]), "store": ("Store", ["scanner"])}, set()),
    "a scanner before the System Attendant": (
        {"scanner": ("Generic Service", ["disk"]), "attendant": ("Generic Service", ["name", "scanner"])},
        set(),
    ),
    "the same with a type of its own": (
        {
            "disk": ("Physical Disk", []),
            "scanner": ("Scanner", ["disk"]),
            "attendant": ("Microsoft Exchange System Attendant", ["name", "scanner"]),
        },
        set(),
    ),
    "a service that the disk needs": (
        {"mirror": ("Generic Service", []), "disk": ("Physical Disk", ["mirror"])},
        {"mirror"},
    ),
    "a circle, and a resource that is missing": ({"disk": ("Vendor Disk", ["disk", "gone"])}, set()),
}


def cluster_with(changes):
    resources = {
        name: {"group": "EVS1", "type": kind, "depends_on": needs} for name, (kind, needs) in (USUAL | changes).items()
    }
    resources["quorum"] = {"group": "Cluster Group", "type": "Physical Disk", "depends_on": []}
    return {"groups": {"EVS1": {"hold": {"resource": "attendant"}}}, "resources": resources}


@pytest.mark.parametrize(("changes", "further"), CASES.values(), ids=CASES)
def test_what_the_system_attendant_needs_stays_online(changes, further):
    assert staying_online(cluster_with(changes), "EVS1") == {"address", "name", "disk", *further}


def test_the_case_of_a_type_does_not_matter():
    changes, _ = CASES["the same with a type of its own"]
    cluster = cluster_with(changes | {"disk": ("PHYSICAL DISK", [])})
    assert staying_online(cluster, "EVS1") == {"address", "name", "disk"}


@pytest.mark.parametrize(
    ("types", "kept"),
    [([], set()), (["ip address"], {"address"}), ([*STAY_ONLINE_TYPES, "File Share"], {"address", "name", "disk"})],
)
def test_a_task_that_keeps_fewer_types_keeps_nothing_else(types, kept):
    assert staying_online(cluster_with({}), "EVS1", types) == kept
