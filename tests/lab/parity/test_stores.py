# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stores of Exchange 2003 that fail at the failback, without proof of their past, or with a sparser log."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import report
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage

SINGLE = Topology("2003", "single")
CLUSTER = Topology("2003", "cluster")


def test_a_store_that_fails_only_on_the_last_node_counts_until_it_is_mounted(tmp_path: Path) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build(imitated=False)
        stage.fault(stage.hosts["ex1"], "mount Mailbox Store")
        run = stage.run()
        assert run.outcome == "stopped"
        assert stage.unserved() == ["EVS1"]
        assert "Mailbox Store (EVS1)" in report(run)
        assert stage.run("verify").status != 0
        stage.repair()
        assert stage.run().status == 0


@pytest.mark.parametrize("copies_events", [True, False])
def test_a_failure_needs_no_proof_from_the_other_node(tmp_path: Path, copies_events: bool) -> None:
    with Stage(CLUSTER, tmp_path) as stage:
        stage.build()
        stage.group.cluster.copies_events = copies_events
        node = stage.hosts["ex2"]
        node.events = [event for event in node.events if copies_events or not event.computer]
        stage.fault(node, "mount Mailbox Store")
        run = stage.run()
        assert run.outcome == "stopped"
        assert "Mailbox Store (EVS1)" in report(run)


def test_a_store_that_logs_no_mounts_is_still_judged_and_the_setting_leads_past_it(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build()
        stage.world.stores.logs_mounts = False
        stage.fault(stage.hosts["ex1"], "mount Mailbox Store")
        assert stage.run().outcome == "stopped"
        assert stage.installations == ["ex1"]
        stage.repair()
        rerun = stage.run(extra={"mailops_exchange_databases_failure": "continue"})
        assert rerun.outcome == "done"
        assert stage.installations == ["ex1", "ex2"]
