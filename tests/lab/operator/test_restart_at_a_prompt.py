# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a restart at a prompt costs the users, and what the prompt and the record say of it."""

import copy
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import seconds_between
from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES
from ansible_collections.mailops.exchange.tests.lab.operator.window import Window, window
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import SCANNER

CANNOT_JOIN = {"on": "start_cluster_service", "do": "fail", "times": 99}
STOPPED_SERVICE = "Begin only while the Cluster service is stopped"


def restart_at_prompt(played: Window, number: int, fault: dict[str, Any] | None = None) -> None:
    """Restart the server half a minute after this prompt has appeared. The first one is number 1."""
    clock = played.world.clock

    def restart(host: Host) -> None:
        if len(played.prompts) < number:
            clock.after(0, lambda: played.at_the_prompt(restart))
            return
        if fault:
            played.strike(host, fault)
        clock.after(30, lambda: host.shutdown(cause="operator"))
        # The clock leaps to the next event, so the run would miss what it sees in real time.
        for seconds in range(20, 900, 20):
            clock.after(seconds, played.world.changed)

    played.at_the_prompt(restart)


def minutes_of(availability: dict[str, Any]) -> list[float]:
    return [seconds_between(outage["from"], outage["to"]) / 60 for outage in availability["outages"]]


def test_the_virtual_server_is_upgraded_after_a_restart_of_its_node(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["2003_cluster"], upgrades_virtual_servers=True) as played:
        restart_at_prompt(played, 2)
        run = played.type("apply").run
        assert run.outcome == "done"
        assert sum(minutes_of(run.record["virtual_servers"]["mail/EVS1"])) < 15

        assert [STOPPED_SERVICE in prompt for prompt in played.prompts] == [True, False, True]
        for prompt in played.prompts:
            assert "Do not restart" in prompt
            assert "net stop" not in prompt


@pytest.mark.parametrize(("estate", "prompt", "node"), [("2003_cluster", 2, "ex2"), ("5.5_cluster_hotfix", 1, "ex1")])
def test_the_rescue_returns_mail_if_the_restarted_node_does_not_join(
    tmp_path: Path, estate: str, prompt: int, node: str
) -> None:
    with window(tmp_path, ESTATES[estate], imitated=False, upgrades_virtual_servers=True, reacts_after=400) as played:
        restart_at_prompt(played, prompt, CANNOT_JOIN)
        stopped = played.type("apply")
        assert "cannot return" in stopped.last_lines
        assert played.world.clusters["mail"].groups["EVS1"].state == "online"
        assert sum(minutes_of(stopped.run.record["virtual_servers"]["mail/EVS1"])) < 25

        played.world.faults.faults.clear()
        # The advice is to get the Cluster service running.
        played.restart(node)
        assert played.type("apply").run.outcome == "done"


@pytest.mark.parametrize(
    ("moment", "comes_back", "most_minutes"),
    [("move", False, 35), ("upgrade", False, 20), ("prompt", False, 20), ("move", True, 15)],
)
def test_mail_does_not_wait_for_a_node_that_is_lost_after_its_restart(
    tmp_path: Path, moment: str, comes_back: bool, most_minutes: int
) -> None:
    with window(tmp_path, ESTATES["2003_cluster"], upgrades_virtual_servers=True) as played:
        node = played.world.hosts["ex2"]
        group = played.world.clusters["mail"].groups["EVS1"]
        lost = []

        def lose_node(_kill: object) -> None:
            if lost or group.state == "online" or (moment != "move" and group.owner != "EX2"):
                return
            lost.append(played.histories["ex2"].restarts_since_setup)
            if moment == "prompt":
                played.at_the_prompt(lambda _host: played.world.clock.after(10, lambda: node.crash(comes_back=False)))
            else:
                node.crash(comes_back=comes_back)

        run = played.lab.run(between=lose_node)
        assert lost == [1]
        assert run.outcome == ("done" if comes_back else "stopped")
        assert group.state == "online"
        assert 0 < sum(minutes_of(run.record["virtual_servers"]["mail/EVS1"])) < most_minutes


@pytest.mark.parametrize("name", ["5.5", "2003"])
def test_the_wait_after_a_restart_is_scanned_and_is_no_outage(tmp_path: Path, name: str) -> None:
    estate = copy.deepcopy(ESTATES[name])
    estate["hosts"]["ex1"]["services"] = {SCANNER: "running"}
    with window(tmp_path, estate, reacts_after=900) as played:
        scanner = played.world.hosts["ex1"].services[SCANNER]
        seen = []
        restart_at_prompt(played, 1)
        played.at_the_prompt(lambda _host: played.world.clock.after(600, lambda: seen.append(scanner.state)))

        run = played.type("apply").run
        assert run.outcome == "done"
        assert seen == ["running"]
        restart, setup, *_optimizer = minutes_of(run.record["servers"]["ex1"])
        assert 1 < restart < 6
        assert setup < 12
        assert not run.record.get("restarts")


def test_a_group_of_exchange_55_that_has_failed_over_is_no_longer_offline(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["5.5_cluster"], reacts_after=600) as played:
        restart_at_prompt(played, 1)
        run = played.type("apply").run
        assert run.outcome == "stopped"
        assert played.histories["ex1"].setups == 0
        assert "Cluster service" not in played.prompts[0]
        (minutes,) = minutes_of(run.record["virtual_servers"]["mail/EVS1"])
        assert minutes < 6


def test_a_member_of_a_dag_hears_nothing_of_its_cluster_service(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["se_dag"]) as played:
        played.kill_at_the_prompt()
        assert "Cluster service" not in played.prompts[0]
        assert "Do not restart" not in played.prompts[0]
