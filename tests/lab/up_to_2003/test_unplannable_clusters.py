# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""``ready`` names why a cluster cannot be planned, together with the problems of other servers."""

from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, NT4
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge, write

CORE_SERVICES = ("MSExchangeSA", "MSExchangeDS", "MSExchangeIS", "MSExchangeMTA")


def test_exchange_5_5_beside_a_cluster(tmp_path: Path) -> None:
    node = {**NT4, "cluster": "mail", "edition": "standard"}
    estate = {
        "update": "exchange55-sp4",
        "speed": 0,
        "hosts": {"n1": node, "n2": node, "s1": {**NT4, "pending_restart": True}},
        "clusters": {"mail": {"virtual_servers": {}}},
    }
    with bench(complete(estate), tmp_path) as lab:
        with lab.world.clock.lock:
            for service in CORE_SERVICES:
                lab.world.hosts["n1"].service_manager.set_at_once(service, "running", "boot")
        run = lab.run("ready")
    assert run.status == 2
    assert "beside the cluster" in str(run.record["problems"])
    assert any("s1" in str(problem) and "restart" in problem["what"] for problem in run.record["problems"])


def test_a_service_pack_that_upgrades_no_virtual_server(tmp_path: Path) -> None:
    other_server = {"s1": {"pending_restart": True}}
    with bench(complete(merge(ESTATES["2003 cluster"], {"speed": 0, "hosts": other_server})), tmp_path) as lab:
        catalogue = yaml.safe_load((tmp_path / CATALOGUE).read_text())
        write(tmp_path, CATALOGUE, merge(catalogue, {"exchange2003-sp2": {"upgrades_virtual_server": False}}))
        run = lab.run("ready")
    assert run.status == 2
    assert "upgrades_virtual_server: false" in str(run.record["problems"])
    assert any("s1" in str(problem) and "restart" in problem["what"] for problem in run.record["problems"])
