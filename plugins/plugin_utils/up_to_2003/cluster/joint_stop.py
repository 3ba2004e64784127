# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a task from stopping the Cluster service of two nodes together. Each of them would still see the other up."""

from collections.abc import Sequence
from typing import NamedTuple

from ...hosts.errors import Refused
from ...hosts.run_folder import RunFacts
from .model import ClusterState


class Batch(NamedTuple):
    """A task that Ansible runs on several hosts at once."""

    task: str
    """Its id, which is the same in the next batch."""
    own_host: str
    other_hosts: Sequence[str]


def reserve_stop(run_facts: RunFacts, batch: Batch, cluster: ClusterState, node: str) -> None:
    """Let the first node of a cluster that reaches the task stop. Raises Refused for the others."""

    def reservation(stopping_node: str, host: str) -> str:
        return f"task {batch.task} stops {stopping_node} of {cluster.name} in the batch of {host}"

    with run_facts.exclusively(f"a node of {cluster.name} stops"):
        for other in cluster.nodes.keys() - {node}:
            if run_facts.knows(reservation(other, batch.own_host)) and run_facts.knows(_stopped(other)):
                raise Refused(
                    f"the Cluster service of {node} was not stopped: the task also stops that of {other}, and only one "
                    "node of a cluster may be down at a time",
                    remedy=f"Set serial: 1 in the play, and start the Cluster service of {other} first.",
                    rule="one-away",
                )
        run_facts.remember(_stopped(node))
        for host in batch.other_hosts:
            run_facts.remember(reservation(node, host))


def release_stop(run_facts: RunFacts, node: str) -> None:
    """Let the next node stop. In a handler, or with the strategy free, it reaches the same task much later."""
    run_facts.forget(_stopped(node))


def _stopped(node: str) -> str:
    return f"the Cluster service of {node.upper()} is stopped"
