# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the word Failed of a cluster means, and which resource is the store."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.configuration import (
    INFORMATION_STORE,
    Configuration,
    ResourceConfiguration,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.model import (
    ClusterState,
    Group,
    Resource,
)


def failed_group(states, kind=INFORMATION_STORE, service=""):
    """Return a cluster whose group shows Failed. Its resources are a, b and c."""
    group = Group("N1", "failed", [], ["N1"], virtual_server=True, quorum=False, network_name="EVS1")
    resources = {
        name: Resource("EVS1", "N1", state, kind, ["N1"], []) for name, state in zip("abc", states, strict=False)
    }
    configured = dict.fromkeys(resources, ResourceConfiguration("EVS1", kind, ["N1"], [], {"servicename": service}, ""))
    configuration = Configuration("mail", {"N1": 1}, {"EVS1": []}, configured, None)
    return ClusterState("running", groups={"EVS1": group}, resources=resources, configuration=configuration)


NORMALIZED = {
    "a failure": (["failed", "online"], [], "failed", "failed"),
    "taken offline": (["failed", "online"], ["a"], "offline", "partially_online"),
    "all taken offline": (["failed", "offline"], ["a", "b"], "offline", "offline"),
    "a second failure": (["failed", "failed", "online"], ["a"], "offline", "failed"),
    "another is pending": (["failed", "online_pending"], [], "failed", "pending"),
    "another is unknown": (["failed", "unknown"], ["a"], "offline", "failed"),
    "no resource explains it": (["online", "offline"], ["a"], "online", "failed"),
}


@pytest.mark.parametrize(("states", "taken_offline", "resource", "group"), NORMALIZED.values(), ids=NORMALIZED)
def test_what_failed_means(states, taken_offline, resource, group):
    state = failed_group(states).normalized(taken_offline)

    assert state.resources["a"].state == resource
    assert state.groups["EVS1"].state == group
    assert state.as_shown == failed_group(states)


@pytest.mark.parametrize(
    ("kind", "service", "state", "is_in_service"),
    [
        (INFORMATION_STORE, "", "online", True),
        (INFORMATION_STORE, "", "online_pending", False),
        ("Generic Service", "MSExchangeIS", "online", True),
        ("Generic Service", "MSExchangeIS", "offline", False),
        ("Generic Service", "MSExchangeDS", "online", False),
    ],
)
def test_a_group_is_in_service_while_its_store_runs(kind, service, state, is_in_service):
    assert failed_group([state], kind, service).is_in_service("EVS1") == is_in_service
