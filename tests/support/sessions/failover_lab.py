# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A running lab with a failover cluster of modern Windows."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.failover import FailoverCluster as Simulated
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.failover import FailoverCluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import opened
from ansible_collections.mailops.exchange.tests.support.sessions.wire_clients import make


@contextmanager
def cluster_of(*faults: dict[str, Any], **options: Any) -> Iterator[tuple[FailoverCluster, Lab]]:
    """Run a lab with three nodes and no witness, and yield the cluster as n1 sees it."""
    hosts = {name: {"product": "2019"} for name in ("n1", "n2", "n3")}
    with make(list(faults), hosts=hosts, language="de") as lab:
        world = lab.world
        with world.clock.lock:
            world.failover["DAG1"] = Simulated(world, "DAG1", world.hosts.values())
        with opened(lab, WindowsSession, **options) as session:
            session.clock.min_real_seconds = 0.0
            yield FailoverCluster(session, timeout=60), lab
