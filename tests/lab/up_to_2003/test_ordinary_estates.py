# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates that are unlike the lab's usual ones, and need neither a confirmation nor an override."""

from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, NT4
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

SP2 = {"update": "exchange2003-sp2", "speed": 0, "weather": "calm"}


def test_stores_that_cannot_have_a_backup_need_none_before_or_after(tmp_path: Path) -> None:
    disabled = {"MSExchangeIS": {"state": "stopped", "start_type": "disabled"}}
    hosts = {
        "fe1": {"role": "front_end", "services": disabled, "backups": {"databases": None}},
        "mbx1": {"recovery_storage_group": True},
    }
    with bench(complete({**SP2, "hosts": hosts}), tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert lab.world.referee.report()["violations"] == [], run.record["problems"]
        with lab.world.clock.lock:
            lab.world.clock.sleep(3600)
            lab.world.backups.take(lab.world.hosts["mbx1"])
        assert lab.run("verify").record["due"] == []
        assert [task.partition(":")[0] for task in run.record["due"] if "backup" in task] == ["mbx1"]


def test_a_virtual_server_on_a_vendors_disk_is_upgraded(tmp_path: Path) -> None:
    hosts = {"n1": {"cluster": "mail"}, "n2": {"cluster": "mail"}}
    clusters = {"mail": {"virtual_servers": {"EVS1": {"disk_type": "Vendor Disk"}}}}
    with bench(complete({**SP2, "hosts": hosts, "clusters": clusters}), tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert lab.world.referee.report()["violations"] == [], run.record["problems"]


def with_package(folder: Path, key: str, path: str) -> dict[str, list[str]]:
    """Return the setting for a catalogue file that has nothing but a package."""
    file = folder / "site-updates.yml"
    file.write_text(yaml.safe_dump({key: {"package": {"path": path, "sha256": "a" * 64}}}))
    return {"mailops_exchange_catalogue": [str(file)]}


@pytest.mark.parametrize(("key", "host"), [("exchange2003-sp2", {}), ("exchange55-sp4", NT4)], ids=["WinRM", "RPC"])
def test_an_operator_installs_from_a_cd(tmp_path: Path, key: str, host: dict[str, object]) -> None:
    with bench(complete({**SP2, "update": key, "hosts": {"s1": dict(host)}}), tmp_path) as lab:
        run = lab.run(extra=with_package(tmp_path, key, r"X:\setup\i386\update.exe"))
        assert run.outcome == "done", run.record["problems"]
        assert [row["result"] for row in run.record["gates"] if row["id"] == "package"] == ["warning"]


@pytest.mark.parametrize(
    ("name", "key", "result"),
    [
        ("2003 cluster", "exchange2003-sp2", "warning"),
        ("availability group", "exchange2019-cu15-kb5128896", "information"),
    ],
)
def test_ready_warns_of_an_unread_file_server_only_up_to_2003(tmp_path: Path, name: str, key: str, result: str) -> None:
    estate = complete({"speed": 0, "weather": "calm", **ESTATES[name]})
    with bench(estate, tmp_path) as lab:
        path = rf"\\files\updates\{lab.world.packages.package(key)['file']}"
        record = lab.run("ready", extra=with_package(tmp_path, key, path)).record
        seen = {(row["result"], path in row["observed"]) for row in record["gates"] if row["id"] == "package"}
        assert seen == {(result, True)}, record["problems"]
