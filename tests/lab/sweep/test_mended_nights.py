# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nights of the sweep that once went wrong, and the ordinary ones beside them."""

from itertools import takewhile
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.sweep.calm_minutes import calm_minutes
from ansible_collections.mailops.exchange.tests.sweep.mishaps import Crash
from ansible_collections.mailops.exchange.tests.sweep.named_nights import play_night
from ansible_collections.mailops.exchange.tests.sweep.oracle import CALM_SPARE_MINUTES, Clause, more_minutes
from ansible_collections.mailops.exchange.tests.sweep.space import read_night
from ansible_collections.mailops.exchange.tests.sweep.stage import Stage, lab_of
from ansible_collections.mailops.exchange.tests.sweep.topologies import TOPOLOGIES

DONE = ["done"]
RERUN = ["stopped", "done"]
NIGHTS = {
    "the owner dies in take_offline": ("2003-sp/down/n1/n2.take_offline+26", RERUN, 10),
    "the owner crashes in take_offline": ("2003-2+1/crash/n2/n3.take_offline+23", DONE, 12),
    "the store breaks before take_offline": ("2003-2+1/store-lasting/n2/n3.start_services", RERUN, 13),
    "a front-end is lost for a minute": ("2003-pool/net1/fe2/fe2.note_backup_due", DONE, 40),
    "a front-end crashes after Setup": ("2003-pool/crash/fe2/fe2.install_update", DONE, 40),
    "a slow restart before bring_online": ("2003-sp/slow/n2/n2.limit_owners", RERUN, 17),
    "a slow restart, and a failover to a taken node": ("2003-2+1/slow/n2/n2.limit_owners", RERUN, 21),
    "both nodes are lost for seven minutes": ("2003-sp/net7/-/n2.take_offline", DONE, 14),
    "the updated node dies before the move": ("2003-sp/down/n2/n2.take_offline", RERUN, 15),
    "the updated node dies in the upgrade": ("2003-sp/down/n2/n2.upgrade_virtual_server+32", RERUN, 16),
    "the coordinator fails over": ("2003-sp/down/n1/n2.move_group", RERUN, 8),
    "a slow restart leaves a virtual server failed": ("2003-2+1/slow/n2/n2.note_backup_due", RERUN, 27),
    "the only old node restarts": ("2003-2+1/crash/n1/n2.upgrade_virtual_server+32", RERUN, 18),
    "a node is lost before its scanner starts": ("2003-2+1/net20/n3/n3.verify_host", RERUN, 6),
    "a node that the run has restarted gets two hours": ("2003-sp/net20/n2/n2.verify_host", DONE, 6),
    "a node is back in time for its scanner": ("2003-sp/net1/n2/n2.verify_host", DONE, 6),
    "5.5 fails over to the old node": ("55-cluster/crash/n1/n1.verify_host", RERUN, 22),
    "5.5 fails over to the node that is next": ("55-cluster/crash/n1/n2.stop_services", RERUN, 16),
    "5.5 stays on its node while the other one crashes": ("55-cluster/crash/n2/n1.verify_host", DONE, 9),
    "Setup of 5.5 leaves its group offline": ("55-cluster/store-lasting/n1/n1.install_update+275", RERUN, 37),
    "the only updated node of 5.5 dies": ("55-cluster/down/n1/n2.stop_services", RERUN, 38),
    "the group fails over before its hotfix": ("55-hotfix/crash/n1/n1.stage_package", RERUN, 28),
    "the other node dies before a hotfix": ("55-hotfix/down/n2/n1.take_offline", RERUN, 35),
    "the next node dies between two hotfixes": ("55-hotfix/down/n2/n1.install_update", RERUN, 42),
    "the owner cannot run commands before its hotfix": ("55-hotfix/disk/n1/n1.take_offline+53", RERUN, 46),
    "the owner dies during its hotfix": ("55-hotfix/down/n1/n1.install_update+207", ["stopped", *RERUN], 43),
    "the group fails over before it is online": ("55-hotfix/crash/n1/n2.move_group~2", RERUN, 31),
    "the other node is lost for a minute before bring_online": ("55-hotfix/net1/n2/n2.move_group~2", DONE, 31),
    "the owner crashes between two hotfixes": ("55-hotfix/crash/n1/n1.install_update", DONE, 32),
    "the store is broken on the first owner": ("55-hotfix/store-lasting/n1/n1.take_offline", RERUN, 42),
    "the only updated node of 2000 dies": ("2000-ap/down/n2/n2.move_group+216", RERUN, 275),
    "the store breaks before the other node leaves": ("2003-sp/store-lasting/n1/n2.note_owners", RERUN, 7),
    "the updated node restarts beside the old one": ("2003-operator/crash/n2/n1.stop_services", RERUN, 15),
    "a crash behind the version of an operator's Setup": ("2003-operator/crashes-late/n2/once", RERUN, 5),
    "a crash in Setup of 5.5 on the owner": ("55-cluster/crashes-late/n1/once", ["stopped", "refused", "done"], 14),
    "a hotfix of 5.5 dies behind its version": ("55-hotfix/dies-late/n1/once", RERUN, 32),
    "an unconfirmed node of 5.5 has its scanner stopped": (
        "quiet-55-cluster/overlooks/n1/unwatched",
        ["killed", *RERUN],
        9,
    ),
    "the repetition of a hotfix of 5.5 dies, too": (
        "quiet-55-hotfix/dies-unreported/n1/lasting",
        ["stopped", *RERUN],
        50,
    ),
    "a server dies before the first wave": ("55-single/down/s1/s1.stage_package", RERUN, 30),
}
"""The night, the outcomes of its runs, and the most minutes without mail."""


def first_run_of(seen) -> list[str]:
    return list(takewhile(lambda event: not event.endswith("CURE"), seen["story"]))


@pytest.mark.parametrize(("night", "outcomes", "most_minutes"), NIGHTS.values(), ids=NIGHTS)
def test_the_night_ends_right(tmp_path: Path, night: str, outcomes: list[str], most_minutes: int) -> None:
    seen, findings = play_night(night, tmp_path)

    assert findings == []
    assert [run["outcome"] for run in seen["runs"]] == outcomes
    assert max(seen["lost_minutes"].values()) <= most_minutes


@pytest.mark.parametrize("topology", [name for name, topology in TOPOLOGIES.items() if topology.is_quiet])
def test_an_overlooked_confirmation_costs_no_more_mail_than_a_calm_night(tmp_path: Path, topology: str) -> None:
    victim = next(iter(TOPOLOGIES[topology].estate["hosts"]))
    seen, findings = play_night(f"{topology}/overlooks/{victim}/once", tmp_path)

    assert findings == []
    assert max(more_minutes(seen["lost_minutes"], calm_minutes()[topology]["lost"]).values()) <= CALM_SPARE_MINUTES


def test_ansibles_executor_lets_a_task_ask_another_node(tmp_path: Path) -> None:
    seen, findings = play_night("2003-sp/down/n2/n2.take_offline", tmp_path, imitated=False)

    assert findings == []
    assert seen["lost_minutes"]["EVS1"] <= 15


def test_ansibles_executor_brings_a_group_online_from_the_other_node_during_a_hotfix(tmp_path: Path) -> None:
    seen, findings = play_night("55-hotfix/net20/n1/n1.verify_host", tmp_path, imitated=False)

    assert findings == []
    assert seen["runs"][0]["offline"] == {}


def test_the_disks_stay_on_a_node_that_is_out_of_reach_while_its_hotfix_runs(tmp_path: Path) -> None:
    seen, _findings = play_night("55-hotfix/net20/n1/n1.install_update+207", tmp_path)

    struck_at, moved_at = (
        next(float(event.split()[0]) for event in seen["story"] if words in event) for words in ("MISHAP", "goes to")
    )
    assert moved_at - struck_at >= 20
    assert [run["outcome"] for run in seen["runs"]] == DONE


@pytest.mark.parametrize("night", ["2003-2+1/move/n1/n1.move_home+11", "2003-sp/store-lasting/n1/n1.move_home"])
def test_the_last_lines_name_the_node_of_the_last_check(tmp_path: Path, night: str) -> None:
    seen, findings = play_night(night, tmp_path)

    assert "It has left N1" in seen["runs"][0]["last_lines"]
    assert Clause.WRONG_PLACE not in [finding.clause for finding in findings]


def test_a_group_of_exchange_55_leaves_a_broken_store_once_both_nodes_are_updated(tmp_path: Path) -> None:
    seen, _findings = play_night("55-cluster/store-lasting/n1/n2.install_update+206", tmp_path)

    assert seen["runs"][0]["offline"] == {}
    assert seen["broken_rules"] == []


def test_the_rescue_does_not_wait_another_two_hours_for_a_dead_dag_member(tmp_path: Path) -> None:
    seen, _findings = play_night("dag/down/ex1/ex1.end_maintenance+22", tmp_path)

    assert seen["runs"][0]["seconds_since_mishap"] < 2.5 * 3600
    assert [run["outcome"] for run in seen["runs"]] == RERUN


def test_setup_does_not_follow_a_restart_that_has_started_exchange_55_again(tmp_path: Path) -> None:
    seen, _findings = play_night("55-single/crash/s1/s1.stop_exchange", tmp_path)

    assert not any("installer_started" in event for event in first_run_of(seen))
    assert [run["outcome"] for run in seen["runs"]] == RERUN


@pytest.mark.parametrize("seconds", [5, 11])
def test_the_rescue_waits_for_a_group_that_its_only_node_stops_for_a_restart(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seconds: int
) -> None:
    """Unlike a crash, an orderly restart leaves the node up for a while."""
    monkeypatch.setattr(Crash, "strike", lambda mishap: mishap.host.shutdown(cause="windows"))
    seen, findings = play_night(f"2003-operator/crash/n2/n1.move_group+{seconds}", tmp_path)

    assert findings == []
    assert seen["runs"][0]["offline"] == {}
    assert [run["outcome"] for run in seen["runs"]] == RERUN


@pytest.mark.parametrize("night", ["dead/n1/n2.upgrade_virtual_server+32", "dead/n2/n2.upgrade_virtual_server"])
def test_a_refused_rerun_sends_an_offline_virtual_server_to_no_wrong_node(tmp_path: Path, night: str) -> None:
    seen, findings = play_night(f"2003-2+1/{night}", tmp_path)

    assert seen["runs"][1]["outcome"] == "refused"
    assert seen["runs"][1]["half_updated"]
    assert Clause.WRONG_NODES not in [finding.clause for finding in findings]


def test_the_updated_member_of_a_dag_of_two_takes_over_from_a_stopped_store(tmp_path: Path) -> None:
    seen, _findings = play_night("dag2/store-lasting/ex1/ex2.install_update+250", tmp_path)

    assert any("DB1 goes to ex2 (failover)" in event for event in seen["story"])
    assert "Mail is available." in seen["runs"][0]["last_lines"]
    assert [run["outcome"] for run in seen["runs"]] == RERUN
    assert seen["unfinished"] == []


def test_a_failing_upgrade_command_is_started_once_although_the_network_drops(tmp_path: Path) -> None:
    """The network drops when the run removes the job, which no wait of the task covers."""
    with lab_of("2003-sp", tmp_path) as lab:
        world = lab.world
        stage = Stage(lab, read_night("2003-sp"))
        stage.settings["mailops_exchange_upgrade_command"] = "echo started>>C:\\starts.txt & cmd /c exit 3"
        files = world.hosts["n2"].files
        begin_call = world.begin_call
        drops = []

        def drop_once(host, channel, call, *more, **options):
            if not drops and files.exists("C:\\starts.txt") and "reported.txt" in call:
                drops.append(call)
                world.mishaps.disconnect("n2", 1)
            return begin_call(host, channel, call, *more, **options)

        world.begin_call = drop_once
        run = lab.run(extra=stage.settings)

        assert files.read("C:\\starts.txt").count(b"started") == 1
    assert any("lost contact" in task for task in run.record["due"])
    assert "exit code 3" in run.record["problems"][0]["what"]
