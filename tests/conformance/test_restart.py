# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restart. Of a machine that is not the lab's, only with --restart."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.boot_times import boot_epoch, has_boot_time_changed
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.restart import restart_and_wait
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session

from .machine import Machine
from .page import relied_on_by


@relied_on_by(restart_and_wait, Session.restart)
def test_a_restart(machine: Machine, session: Session, pytestconfig: pytest.Config) -> None:
    """After shutdown.exe, Windows comes back with another start time, and has logged the events 1074 and 6005."""
    if pytestconfig.getoption("--windows") and not pytestconfig.getoption("--restart"):
        pytest.skip("it was not asked for (--restart)")
    before, asked = session.boot_time(), session.local_time()
    session.close()
    after = machine.do("host_restart", {"reason": "conformance tests", "boot_time": before})["after"]["boot_time"]
    assert has_boot_time_changed(before, after)
    assert boot_epoch(after) > asked
    assert {each.id for each in session.events("System", ids=[1074, 6005], since=asked - 2)} == {1074, 6005}
