# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internal action host_info, when the host is late. ``tests/unit/action`` tests its facts."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.plugins.action import host_info
from ansible_collections.mailops.exchange.tests.unit.cluster.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import both_timeouts, responds_late
from ansible_collections.mailops.exchange.tests.unit.modules.servers import machine, run_task


@pytest.mark.release
@both_timeouts
def test_a_host_that_is_starting_is_waited_for(server: LabSession, timeout: int, in_time: bool) -> None:
    responds_late(machine(server))
    result = run_task(server, host_info.ActionModule, {"updates": ["exchange2003-sp2"], "reach_timeout": timeout})
    assert ("found" in result) is in_time
