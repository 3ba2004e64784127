# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server's clock is corrected during an update over RPC, as after the pause of a virtual machine."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench


def test_a_hotfix_succeeds_and_gets_its_restart(tmp_path: Path) -> None:
    server = {"os": "2000", "service_pack": 3, "clock_skew": -180, "setup": {"minutes": 2, "exit_code": 3010}}
    estate = {"update": "exchange2000-kb870540", "hosts": {"ex1": server}}
    six_minutes_ahead = {"host": "ex1", "on": "clock", "do": "step", "seconds": 360}

    with calm_bench(tmp_path, estate, six_minutes_ahead, wire=True, extra=QUICK) as lab:
        host = lab.world.hosts["ex1"]
        boot_time = host.boot_time
        run = lab.run()

    assert host.clock_skew == 180
    assert run.outcome == "done"
    assert host.boot_time > boot_time
    assert not host.pending_restart
