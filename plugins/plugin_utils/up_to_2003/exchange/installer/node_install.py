# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installs an update on a server or cluster node of Exchange 2003 or earlier."""

from collections.abc import Sequence
from typing import Any

from ....exchange.installer.install import InstallOutcome, install
from ....exchange.installer.install_task import InstallTask
from ....exchange.installer.preparations import Preparation
from ....formats.cluster_node import NodeReport
from ....formats.host import CLUSTER_SERVICE, Exchange
from ....formats.update import Update
from ....hosts.errors import Unreadable
from ....hosts.session import Session
from ....updates.kinds import kind_of
from ....updates.procedures import procedure_for
from ....wording.servers import same_server
from ...cluster.model import ClusterState
from ...cluster.state_reader import read_cluster
from . import restarted_node
from .cluster55 import find_exchange_group
from .exchange55_outage import install_during_outage, outage_to_watch
from .operator_outage import install_by_operator


def install_on_node(
    session: Session, update: Update, *, peers: Sequence[NodeReport] = (), timeout: float = 7200, **options: Any
) -> InstallOutcome:
    """Run ``install.install``, and add ``events``. Only a service pack of Exchange 5.5 has any: the group's outage.

    ``peers``: current results of ``read_node`` on the other nodes of the cluster.
    """
    installs_in_place = kind_of(update).cluster55 == "in_place" and not procedure_for(update).needs_empty_node
    outage = outage_to_watch(session) if installs_in_place else None
    if outage is not None:
        return install_during_outage(session, update, outage, peers=peers, timeout=timeout, **options)
    run_installer = install_by_operator if options.get("method") == "operator" else install
    return {**run_installer(session, update, peers=peers, timeout=timeout, **options), "events": []}


def is_node_without_mail(session: Session, exchange: Exchange) -> bool:
    """Return whether the host is a cluster node that owns no virtual server, so that no user waits for it."""
    if not exchange["clustered"]:
        return False
    node = exchange["computer_name"] or session.host
    groups = read_cluster(session).groups.values()
    return not any(group.virtual_server and same_server(group.owner, node) for group in groups)


def node_preparations(task: InstallTask) -> list[Preparation]:
    """Return what a cluster node has at its prompt for Setup, and would lose by a restart. Nothing is read."""
    session = task.session
    node = task.before["computer_name"] or session.host
    if task.before["services"].get(CLUSTER_SERVICE, {}).get("state") == "stopped":
        return [restarted_node.stopped_cluster_service(session)]
    if task.installer.procedure.needs_empty_node:
        return []
    if task.installer.kind.cluster55 == "offline":
        return [restarted_node.offline_group(session, node, _require_exchange_group)]

    for cluster in filter(None, (peer["cluster"] for peer in task.peers)):
        group = find_exchange_group(cluster)
        if group and same_server(cluster["groups"][group]["owner"], node):
            return [restarted_node.online_group(session, node, group)]
    return []


def _require_exchange_group(state: ClusterState) -> str:
    group = find_exchange_group(state.to_dict())
    if group is None:
        raise Unreadable("the cluster shows no Exchange 5.5 group")
    return group
