# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a stop, the last lines say where a virtual server must stay, and call no running server unavailable."""

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import FAILS, playbook


def lab_of(topology, folder, failing_host=None):
    faults = [{"host": failing_host, "on": "install", "do": "exit", "code": 1603}] if failing_host else []
    return bench(complete({"speed": 0, **ESTATES[topology]}), folder, faults=faults, extra=extra(topology))


def last_lines(run):
    return "\n".join(summary(run.record, "record.html"))


@pytest.mark.explore(release=["2003 cluster-N2-N1", "5.5 cluster-N1-N2"])
@pytest.mark.parametrize(
    ("topology", "first", "second"),
    [("2003 cluster", "N2", "N1"), ("2000 cluster", "N2", "N1"), ("5.5 cluster", "N1", "N2")],
)
def test_every_command_warns_until_the_second_node_is_updated(tmp_path, topology, first, second):
    with lab_of(topology, tmp_path, second.lower()) as lab:
        for run in (lab.run(), lab.run("verify")):
            assert run.record["half_updated"] == {"mail/EVS1": {"nodes": [first], "excluded": [second]}}
            warning = f"mail/EVS1 has no safe failover to {second}, and must not be moved there"
            assert warning in last_lines(run)
            assert warning in render(run.record)
        rerun = lab.run()
        assert rerun.outcome == "done"
        assert rerun.record["half_updated"] == {}


def test_a_stop_in_the_users_own_task_has_the_warning(tmp_path):
    with lab_of("2003 cluster", tmp_path) as lab:
        run = lab.run(playbook(tmp_path, "exchange2003_cluster", post_tasks=[FAILS]), extra={"failing_on": "n2"})
        assert "Keep it on N2" in last_lines(run)


@pytest.mark.explore(release=["5.5 server-s1", "2003 cluster-n2"])
@pytest.mark.parametrize(("topology", "host"), [("2003 server", "s1"), ("5.5 server", "s1"), ("2003 cluster", "n2")])
def test_a_server_that_runs_again_after_a_failed_setup_is_available(tmp_path, topology, host):
    with lab_of(topology, tmp_path, host) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert lab.world.referee.witness.state(host) == "in_service"
        assert "UNAVAILABLE" not in last_lines(run)
        assert "HALF UPDATED" not in last_lines(run)
        final = run.record["closing"]["servers"][host]
        assert final["in_service"]
        assert final["away"] > 0
