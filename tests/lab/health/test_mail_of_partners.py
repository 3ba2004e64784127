# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A test message of one DAG member that goes to a database on another."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.health.changes import at_installer, blamed, places_after_failback
from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.faults.administrator import server
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage


@pytest.mark.parametrize("site", ["no way in", "no tracking"])
def test_it_fails_a_member_whose_own_test_cannot_show_that_it_does_not_deliver(tmp_path: Path, site: str) -> None:
    with Stage(Topology("se", "dag"), tmp_path) as stage:
        hardened = {"pickup_folder": False, "settings": {"mailops_exchange_mail_port": 0}}
        stage.build(hosts={"ex1": hardened if site == "no way in" else {}}, imitated=site == "no way in")
        server(stage.lab, "ex1").tracks_messages = site != "no tracking"
        stage.on("installer_started", lambda host: host.name == "ex1" and stage.fault(host, "mail", "undelivered"))
        for run in (stage.run(), stage.run()):
            assert (run.outcome, blamed(run)) == ("stopped", {"ex1"})
            assert "mail does not flow through ex1, as the test of ex2 shows" in str(run.record["problems"])
        stage.world.faults.faults.clear()
        assert stage.run().outcome == "done"


def test_a_member_whose_own_port_25_is_broken_gets_its_update_again(tmp_path: Path) -> None:
    with Stage(Topology("se", "dag"), tmp_path) as stage:
        stage.build()
        at_installer(stage, 2, lambda: stage.fault(stage.hosts["ex1"], "mail", "refuse"))
        assert stage.run().outcome == "stopped"
        assert places_after_failback(stage) == {"DB": "ex1"}
        at_installer(stage, 3, stage.world.faults.faults.clear)
        run = stage.run("reinstall", limit=["ex1"])
        assert (run.outcome, stage.installations) == ("done", ["ex2", "ex1", "ex1"])
