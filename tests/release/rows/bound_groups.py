# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters with a group that may run on one node only, or on none, or whose possible owners cannot be read."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

CLUSTER = ESTATES["2003 cluster"]
WITH_BACKUP = {
    **CLUSTER,
    "clusters": {"mail": {**CLUSTER["clusters"]["mail"], "other_groups": {"Backup": {"owner": "n1"}}}},
}


def bind_the_backup(lab: Bench) -> None:
    """Let the group Backup run only on the node that is updated last."""
    lab.world.clusters["mail"].groups["Backup"].resources[-1].possible_owners = ["N1"]


def leave_no_common_owner(lab: Bench, name: str) -> None:
    """Bind two resources of a group to different nodes."""
    first, *_others, last = lab.world.clusters["mail"].groups[name].resources
    first.possible_owners = ["N1"]
    last.possible_owners = ["N2"]


def leave_the_backup_no_owner(lab: Bench) -> None:
    leave_no_common_owner(lab, "Backup")


def leave_the_virtual_server_no_owner(lab: Bench) -> None:
    leave_no_common_owner(lab, "EVS1")


def spoil_the_possible_owners(lab: Bench, **fault: object) -> None:
    """Bind the group Backup, and let a fault change what the registry says about that."""
    bind_the_backup(lab)
    share = lab.world.clusters["mail"].groups["Backup"].resources[-1]
    answer = rf"answer HKLM\Cluster\Resources\{share.guid} /v PossibleOwners"
    lab.world.faults.load([{"host": host, "on": answer, "times": 9999, **fault} for host in ("n1", "n2")])


def hide_the_possible_owners(lab: Bench) -> None:
    spoil_the_possible_owners(lab, do="missing")


def list_an_unknown_owner(lab: Bench) -> None:
    spoil_the_possible_owners(lab, do="other", value=["7"])


SETTINGS = extra("2003 cluster")
ROWS = {
    "a_group_of_one_node": Row(WITH_BACKUP, bind_the_backup, APPLY, SETTINGS),
    "a_group_of_no_node": Row(WITH_BACKUP, leave_the_backup_no_owner, APPLY, SETTINGS),
    "a_virtual_server_of_no_node": Row(WITH_BACKUP, leave_the_virtual_server_no_owner, APPLY, SETTINGS),
    "missing_possible_owners": Row(WITH_BACKUP, hide_the_possible_owners, APPLY, SETTINGS),
    "unreadable_possible_owners": Row(WITH_BACKUP, list_an_unknown_owner, APPLY, SETTINGS),
}
