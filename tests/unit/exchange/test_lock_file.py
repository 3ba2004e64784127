# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The note by which a run claims a server, and its heartbeats."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import lock_file
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.lock_file import (
    HEARTBEAT_INTERVAL,
    LONG_WORK_TIMEOUT,
    Run,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of


@pytest.mark.parametrize("allowed", [LONG_WORK_TIMEOUT, 0.0])
def test_signs_of_life_leave_it_to_the_run_how_long_it_may_be_silent(allowed: float) -> None:
    """Custom tasks may take long. They can contain tasks of this collection, which copy files and send heartbeats."""
    session = LabSession(world_of(CLUSTER), "n1")
    lock_file.acquire(session, Run("run-1"), lambda seen: False, silent=allowed)
    signs = lock_file.Heartbeat(session, "run-1")

    def silent() -> float:
        session.clock.sleep(HEARTBEAT_INTERVAL)
        signs()
        seen = lock_file.read(session)
        assert seen is not None
        assert seen.seconds_since_heartbeat < HEARTBEAT_INTERVAL
        return seen.lock.silent

    assert silent() == allowed
    signs(lasts=True)
    assert silent() == LONG_WORK_TIMEOUT
    signs(lasts=False)
    assert silent() == allowed
