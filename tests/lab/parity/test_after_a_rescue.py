# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rerun after a failed Setup compares the stores with the time before the first attempt."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage


@pytest.mark.parametrize("is_started", [False, True], ids=["service stopped", "service started"])
def test_a_store_that_never_mounts_again_holds_the_next_server(tmp_path: Path, is_started: bool) -> None:
    with Stage(Topology("2003", "single"), tmp_path) as stage:
        stage.build(imitated=False)
        host = stage.hosts["ex1"]
        stage.fault(host, "install", "exit", times=1, code=1603)
        assert stage.run().outcome == "stopped"
        stage.fault(host, "mount Mailbox Store")
        with stage.world.clock.lock:
            host.stop_service("MSExchangeIS")
        stage.lab.settle()
        if is_started:
            with stage.world.clock.lock:
                host.start_service("MSExchangeIS")
            stage.lab.settle()
        assert [stage.run().outcome for _ in range(2)] == ["stopped", "refused"]
        assert host.service_running("MSExchangeIS")
        assert "ex2" not in stage.installations
