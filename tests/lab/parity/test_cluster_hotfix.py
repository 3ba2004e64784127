# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a hotfix, a virtual server can return to the old node. The failure on the updated one still counts."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.faults.administrator import wait
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage, last_lines

FAULTS = {
    "mail": {"cluster": "mail", "on": "mail EVS1", "do": "stay", "times": 99, "after": "install"},
    "store": {"host": "ex2", "on": "mount Mailbox Store", "do": "fail", "times": 99},
}


@pytest.mark.parametrize("fault", FAULTS)
def test_the_last_good_node_is_not_updated_until_the_fault_is_repaired(tmp_path: Path, fault: str) -> None:
    with Stage(Topology("2003", "cluster"), tmp_path) as stage:
        stage.build({"service_pack": 2}, update="exchange2003-kb912442", mail_test="mailtest@contoso.example")
        stage.world.faults.load([dict(FAULTS[fault])])
        run = stage.run()
        assert run.outcome == "stopped"
        assert stage.installations == ["ex2"]
        assert ("previous node may help" in last_lines(run)) is (fault == "store")
        with stage.world.clock.lock:
            stage.group.cluster.move_group("EVS1", "EX1")
        wait(stage.lab, 600)
        assert stage.run().outcome == "stopped"
        assert stage.installations == ["ex2"]
        assert stage.unserved() == []
        stage.repair()
        assert stage.run().outcome == "done"
        assert stage.installations == ["ex2", "ex1"]
