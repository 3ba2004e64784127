# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a health check could read before an update, and cannot read after it, has not passed."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage, last_lines

UNREAD_HEALTH_SETS = {"on": "answer Get-HealthReport", "do": "refused", "after": "restart"}
STOP = {"mailops_exchange_health_failure": "stop"}


def test_it_stops_the_run_and_its_rerun_until_it_can_be_read(tmp_path: Path) -> None:
    with Stage(Topology("se", "single"), tmp_path) as stage:
        stage.build()
        stage.fault(stage.hosts["ex1"], **UNREAD_HEALTH_SETS)
        run = stage.run(extra=STOP)
        assert "ex1 is updated, but this is unknown since: Exchange's health sets" in last_lines(run)
        assert stage.unserved() == []

        assert stage.run(extra=STOP).outcome != "done"
        assert stage.installations == ["ex1"]

        stage.repair()
        assert stage.run(extra=STOP).outcome == "done"


def test_an_aspect_that_stops_no_run_may_be_unknown(tmp_path: Path) -> None:
    with Stage(Topology("se", "single"), tmp_path) as stage:
        stage.build(names=("ex1",))
        stage.fault(stage.hosts["ex1"], **UNREAD_HEALTH_SETS)
        assert stage.run().outcome == "done"


def test_what_the_operator_has_accepted_as_unknown_may_stay_so(tmp_path: Path) -> None:
    with Stage(Topology("se", "single"), tmp_path) as stage:
        stage.build(names=("ex1",))
        stage.fault(stage.hosts["ex1"], "answer Get-HealthReport", "refused")
        overrides = [{"gate": "health_readable", "reason": "the monitoring watches the health sets"}]
        assert stage.run(extra={**STOP, "mailops_exchange_overrides": overrides}).outcome == "done"
