# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Later checks up to Exchange 2003, while a failed Setup has left another server without mail."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage, last_lines


def with_failing_setup(stage: Stage, host: str) -> None:
    """Let Setup fail once, with Exchange stopped. SMTP stops with IIS."""
    services = stage.hosts[host].service_manager
    stage.on("installer_started", lambda it: it.name == host and services.set_at_once("SMTPSVC", "stopped", "setup"))
    stage.world.faults.load([{"host": host, "on": "install", "times": 1, "do": "services_stopped"}])


def test_the_stopped_server_is_finished_although_an_updated_one_has_broken(tmp_path: Path) -> None:
    with Stage(Topology("2003", "single"), tmp_path) as stage:
        stage.build()
        with_failing_setup(stage, "ex2")
        assert (stage.run().outcome, stage.unserved()) == ("stopped", ["ex2"])
        stage.fault(stage.hosts["ex1"], "mail", "stay")
        rerun = stage.run()
        assert "ex2" not in stage.unserved()
        assert rerun.outcome == "stopped"
        assert "MAIL DOES NOT FLOW through ex1" in last_lines(rerun)


def test_a_front_end_is_not_blamed_for_the_back_end_of_its_test_message(tmp_path: Path) -> None:
    with Stage(Topology("2003", "single"), tmp_path) as stage:
        stage.build(names=("fe", "be"), hosts={"fe": {"role": "front_end"}})
        with_failing_setup(stage, "be")
        first = stage.run()
        assert (first.outcome, stage.installations) == ("stopped", ["fe", "be"])
        assert {problem["host"] for problem in first.record["problems"]} == {"be"}
        assert "MAIL DOES NOT FLOW" not in last_lines(first)
        assert (stage.run().outcome, stage.unserved()) == ("done", [])
