# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run meets a scheduled restart, a restored snapshot, or a failed witness."""

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

SERVER = {"product": "se", "setup": {"exit_code": 3010}}
SINGLE = {"speed": 0, "update": "exchange-2026-10-su", "hosts": {"ex1": SERVER}}


def test_a_scheduled_restart_is_cancelled_and_recorded(tmp_path):
    with bench(complete(SINGLE), tmp_path) as lab:
        host = lab.world.hosts["ex1"]
        start = lab.world.clock.time
        host.shutdown(delay=8 * 3600)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert start < host.boot_time < start + 3600
        assert any("cancelled" in task for task in run.record["due"])


def test_components_that_are_inactive_only_in_the_directory_are_activated(tmp_path):
    with bench(complete(SINGLE), tmp_path) as lab:
        (organization,) = lab.lab.organizations.values()
        server = organization.find("ex1")
        for component in ("ServerWideOffline", "Monitoring", "RecoveryActionsEnabled"):
            server.ask(component, "Functional", "Active")
            server.ask(component, "Functional", "Inactive", here=False)
        assert server.offline
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert not server.offline
        assert server.state("Monitoring") == "Active"


def test_a_failed_witness_is_named(tmp_path):
    members = ["ex1", "ex2"]
    dag = {"members": members, "databases": {"DB01": {"copies": members}}}
    with bench(complete({**SINGLE, "hosts": dict.fromkeys(members, SERVER), "dags": {"DAG1": dag}}), tmp_path) as lab:
        lab.world.failover["DAG1"].witness_fails = True
        failed = [row for row in lab.run("ready").record["gates"] if row["result"] == "failed"]
    assert {row["id"] for row in failed} == {"dag_majority"}
    assert "witness" in failed[0]["remedy"]
