# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Methods of a failover cluster's classes in root/MSCluster.

Names, parameters, and that only WillOfflineLoseQuorum returns a value: [V] Microsoft's documentation of the cluster's
WMI provider.
"""

from collections.abc import Callable

from ..errors import Win32Error
from ..windows import wmi
from ..windows.cluster import GROUP_NOT_FOUND
from ..windows.failover import asked_from
from .wmi_tasks import Method
lazy from ..windows.host import Host

Words = dict[str, str]
_NO_DRAIN = "0"


def _pause(host: Host, given: Words, keys: Words) -> str:
    cluster = asked_from(host)
    cluster.pause(cluster.find(keys["Name"]), drain=given["DrainType"] != _NO_DRAIN)
    return ""


def _resume(host: Host, given: Words, keys: Words) -> str:
    """Handle Resume. No cluster group moves back by itself here, whatever type of failback is requested."""
    if not given["FailbackType"].isdecimal():
        raise KeyError("FailbackType")
    cluster = asked_from(host)
    cluster.resume(cluster.find(keys["Name"]))
    return ""


def _would_lose(host: Host, unused: Words, keys: Words) -> str:
    """Handle WillOfflineLoseQuorum, which counts the current votes."""
    cluster = asked_from(host)
    lost = not cluster.has_quorum(without=cluster.find(keys["Name"]))
    return f"<p:ReturnValue>{str(lost).lower()}</p:ReturnValue>"


def _move(host: Host, given: Words, keys: Words) -> str:
    """Handle MoveToNewNode. The cluster group for free disks has none here, and is not moved."""
    cluster = asked_from(host)
    groups = {str(each["Name"]).lower(): each["GroupType"] for each in wmi.cluster_groups(host)}
    kind = groups.get(keys["Name"].lower())
    if kind is None:
        raise Win32Error(GROUP_NOT_FOUND, keys["Name"])
    target = cluster.find(given["NodeName"])
    if kind == wmi.CORE_GROUP:
        cluster.move_core(target)
    return ""


def _until_moved(host: Host, given: Words) -> tuple[Callable[[], bool], float]:
    """Return a condition for the end of the move, and the seconds to wait for it, which are TimeOut [V]."""
    cluster = asked_from(host)
    return lambda: not cluster.core_moves, float(given["TimeOut"])


METHODS = {
    (wmi.CLUSTER, "mscluster_node", "Pause"): Method(_pause, changes=True),
    (wmi.CLUSTER, "mscluster_node", "Resume"): Method(_resume, changes=True),
    (wmi.CLUSTER, "mscluster_node", "WillOfflineLoseQuorum"): Method(_would_lose, changes=False),
    (wmi.CLUSTER, "mscluster_resourcegroup", "MoveToNewNode"): Method(_move, changes=True, awaits=_until_moved),
}
