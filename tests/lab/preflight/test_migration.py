# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that a migration has left behind: parked, without the paid updates, or removed from their DAG."""

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

SE = {"product": "se"}
PARKED = {"product": "2016", "components": {"ServerWideOffline": {"Maintenance": "Inactive"}}}


def lab_of(folder, hosts, **more):
    estate = {"speed": 0, "update": "exchange-2026-10-su", "hosts": hosts, **more}
    return bench(complete(estate), folder)


@pytest.mark.parametrize(("dead", "status"), [([], 2), (["old"], 0)], ids=["parked", "declared dead"])
def test_ready_and_apply_agree_on_an_excluded_server(tmp_path, dead, status):
    with lab_of(tmp_path, {"ex1": SE, "old": PARKED}) as lab:
        options = {"limit": ["ex1"], "extra": {"mailops_exchange_dead_members": dead}}
        ready = lab.run("ready", **options)
        assert not [call for call in ready.calls if call["changes"]]
        assert ready.status == lab.run("apply", **options).status == status
        assert ("mailops_exchange_dead_members" in str(ready.record["problems"])) == bool(status)


def test_the_last_public_update_is_named_and_installed_on_request(tmp_path):
    key = "exchange2019-cu15-kb5066367"
    package = {"product": "2019", "build": "15.2.1748.39", "hotfix": "KB5066367", "file": "KB5066367.exe"}
    hosts = {"ex1": {"product": "2019", "build": "15.2.1748.10"}}
    with lab_of(tmp_path, hosts, update=key, packages={key: package}) as lab:
        run = lab.run(extra={"mailops_exchange_update": "exchange-newest-su"})
        assert f"apply --limit ex1 -e mailops_exchange_update={key}" in str(run.record["due"])
        assert lab.world.hosts["ex1"].exchange_build == "15.2.1748.10"
        run = lab.run(limit=["ex1"], extra={"mailops_exchange_update": key})
        assert lab.world.hosts["ex1"].exchange_build == package["build"]
        assert key not in str(run.record["due"])


def test_a_former_dag_member_is_told_of_its_cluster_service(tmp_path):
    with lab_of(tmp_path, {"ex1": {**SE, "services": {"ClusSvc": {"state": "stopped"}}}}) as lab:
        assert "disable its ClusSvc" in str(lab.run("ready").record["problems"])
