# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The note of services and checks that were still unhealthy after an update."""

from __future__ import annotations

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.incomplete_recovery import (
    observe,
    save_health_baseline,
)
from ansible_collections.mailops.exchange.tests.unit.cluster.lab_session import CLUSTER, LabSession, world_of


def test_who_only_reads_leaves_it_as_it_is() -> None:
    world = world_of(CLUSTER)
    ill = {"at": world.clock.time, "found": {"web": {"owa": ""}}}
    save_health_baseline(LabSession(world, "n1"), ill)
    session = LabSession(world, "n1", read_only=True)
    save_health_baseline(session, None)
    assert (observe(session) or {})["before"] == ill
