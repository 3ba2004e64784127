# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the groups without Exchange that a run leaves offline, because it has stopped their only possible owner."""

from ..formats.cluster import ClusterFacts
from ..formats.cluster_resources import shows_stranded
from ..formats.results import FollowUp
from ..wording.failed_groups import advise_move_back, describe_stranded
from ..wording.follow_up_tasks import task_for


class StrandedGroups:
    """Follows the readings of the clusters. The last one of each counts, because a group may return."""

    def __init__(self) -> None:
        self._seen_online: set[str] = set()
        self.follow_up_tasks: dict[str, FollowUp] = {}
        """CLUSTER/GROUP -> its task."""

    def cluster_read(self, cluster: ClusterFacts) -> None:
        """Record which groups are online, and which of those that were online are stranded now."""
        for name, group in cluster["groups"].items():
            key = f"{cluster['name']}/{name}"
            self.follow_up_tasks.pop(key, None)
            if group["state"] == "online" and not group.get("virtual_server"):
                self._seen_online.add(key)
            elif key in self._seen_online and shows_stranded(cluster, name):
                place = describe_stranded(name, group["state"], group["owner"])
                advice = advise_move_back(name, group["possible_owners"])
                self.follow_up_tasks[key] = task_for(str(cluster["name"]), f"{place}. {advice}")
