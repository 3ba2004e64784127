# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates of Exchange 2003 that are unlike the lab's usual ones, and need neither a confirmation nor an override."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.lab.driven.lab_runs import bench

SP2 = {"update": "exchange2003-sp2", "speed": 0, "weather": "calm"}


def test_stores_that_cannot_have_a_backup_need_none_before_or_after(tmp_path: Path) -> None:
    disabled = {"MSExchangeIS": {"state": "stopped", "start_type": "disabled"}}
    hosts = {
        "fe1": {"role": "front_end", "services": disabled, "backups": {"databases": None}},
        "mbx1": {"recovery_storage_group": True},
    }
    with bench(complete({**SP2, "hosts": hosts}), tmp_path, imitated=True) as lab:
        run = lab.run()
        assert (run.outcome, lab.world.referee.report()["violations"]) == ("done", []), run.record["problems"]
        with lab.world.clock.lock:
            lab.world.clock.sleep(3600)
            lab.world.backups.take(lab.world.hosts["mbx1"])
        assert lab.run("verify").record["due"] == []
        assert [task.partition(":")[0] for task in run.record["due"] if "backup" in task] == ["mbx1"]


def test_a_virtual_server_on_a_vendors_disk_is_upgraded(tmp_path: Path) -> None:
    hosts = {"n1": {"cluster": "mail"}, "n2": {"cluster": "mail"}}
    clusters = {"mail": {"virtual_servers": {"EVS1": {"disk_type": "Vendor Disk"}}}}
    with bench(complete({**SP2, "hosts": hosts, "clusters": clusters}), tmp_path, imitated=True) as lab:
        run = lab.run()
        assert (run.outcome, lab.world.referee.report()["violations"]) == ("done", []), run.record["problems"]
