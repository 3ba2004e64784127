# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a call, a report or a mark means for a later run, and an update that comes between the plan and its turn."""

import copy
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import statements
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES
from ansible_collections.mailops.exchange.tests.lab.operator.table import FAILS
from ansible_collections.mailops.exchange.tests.lab.operator.window import window
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, kill, unavailable
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import SCANNER, at_first_setup

DAY = 24 * 60
AT_THE_FIRST_CALL = {"habits_at_calls": [1]}


def test_an_unanswered_call_does_not_switch_off_the_check_of_backups(tmp_path: Path) -> None:
    estate = copy.deepcopy(ESTATES["2003"])
    estate["hosts"]["ex1"]["services"] = {SCANNER: "running"}
    with window(tmp_path, estate, reacts_after=7200) as played:
        assert played.type("apply").run.outcome == "stopped"
        played.pass_minutes(2 * DAY)
        with played.world.clock.lock:
            played.world.hosts["ex1"].service_manager.set_at_once(SCANNER, "stopped", "boot")

        assert played.type("apply").run.outcome == "refused"
        assert len(played.prompts) == 1


def test_a_scanner_that_a_late_operator_has_stopped_runs_after_the_next_window(tmp_path: Path) -> None:
    estate = copy.deepcopy(ESTATES["2003"])
    # Setup asks for no restart, which would start the scanner, too.
    estate["hosts"]["ex1"] |= {"services": {SCANNER: "running"}, "setup": {"minutes": 2}}
    with window(tmp_path, estate, habits=["comes_late", "leaves"], **AT_THE_FIRST_CALL) as played:
        scanner = played.world.hosts["ex1"].services[SCANNER]
        assert played.type("apply").run.outcome == "stopped"
        played.pass_minutes(30)
        assert scanner.state == "stopped"

        assert played.type("apply").run.outcome == "done"
        assert scanner.state == "running"
        assert scanner.start_type == "auto"


def test_a_report_without_a_setup_does_not_cost_the_next_window(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["se"], habits=["leaves"], **AT_THE_FIRST_CALL) as played:
        host = played.world.hosts["ex1"]
        assert played.type("apply").run.outcome == "stopped"
        host.files.write(rf"{host.system_root}\mailops\FAILED.txt", b"too late, gave up\r\n")
        played.pass_minutes(7 * DAY)
        with played.world.clock.lock:
            for machine in played.world.machines.values():
                played.world.backups.take(machine)
            played.world.backups.run_started()

        assert played.type("apply", mailops_exchange_statements=statements(played.lab.lab)).run.outcome == "done"


def test_a_repeat_that_a_restart_has_broken_off_is_repeated_again(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["2000"]) as played:
        played.fail_a_step()
        played.strike(played.world.hosts["ex1"], {"on": "install", "do": "hang"})
        after(played.lab, "installer_started", 30, lambda: kill(played.lab))
        assert played.type("apply").run.killed
        played.restart("ex1")

        played.follow_the_advice()
        assert played.histories["ex1"].setups == 3
        assert played.failed_servers() == []


@pytest.mark.parametrize(
    ("estate", "method"), [("2003_hotfix", "command"), ("2003_hotfix", "operator"), ("2003_pool_hotfix", "command")]
)
def test_a_failed_hotfix_that_leaves_its_key_is_installed_again(tmp_path: Path, estate: str, method: str) -> None:
    with window(tmp_path, ESTATES[estate], method=method) as played:
        at_first_setup(played.lab, lambda host: played.strike(host, FAILS))
        at_first_setup(played.lab, lambda host: host.hotfixes.append("KB912442"))
        stopped = played.type("apply")
        assert stopped.run.outcome == "stopped"
        assert r"\in-use.txt" in stopped.last_lines
        assert played.type("verify").run.record["problems"]
        (failed,) = played.failed_servers()

        assert len(played.follow_the_advice()) == 1
        assert played.histories[failed].setups == 2
        assert played.failed_servers() == []
        assert unavailable(played.lab) == []


def test_a_half_installed_server_stays_in_maintenance_mode(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["se_dag"]) as played:
        fault = {"on": "install", "do": "services_disabled", "at": "files"}
        at_first_setup(played.lab, lambda host: played.strike(host, fault))
        assert played.type("apply").run.outcome == "stopped"
        (failed,) = played.failed_servers()
        assert played.world.referee.witness.state(failed) == "out_of_service"
        assert played.type("apply").run.outcome != "done"
        assert played.world.referee.witness.state(failed) == "out_of_service"


def test_a_late_security_update_whose_event_is_overwritten_needs_only_the_mark_deleted(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["se"], habits=["comes_late"], **AT_THE_FIRST_CALL) as played:
        played.lab.may_break(11, because="he begins after the deadline, when the server is in service again")
        assert played.type("apply").run.outcome == "stopped"
        played.pass_minutes(60)
        played.world.hosts["ex1"].events.clear()

        refused, _done = played.follow_the_advice()
        assert refused.run.outcome == "refused"
        assert played.histories["ex1"].setups == 1
        assert played.missing_restarts() == []


@pytest.mark.parametrize("restarts", [False, True], ids=["without a restart", "with a restart"])
def test_a_security_update_that_comes_after_the_plan_gets_one_restart(tmp_path: Path, restarts: bool) -> None:
    estate = copy.deepcopy(ESTATES["se_dag"])
    for host in estate["hosts"].values():
        # Nothing is pending afterwards.
        host["setup"] = {"minutes": 2}
    with window(tmp_path, estate, method="command") as played:
        played.lab.may_break(11, 12, 13, because="an administrator updates the member that has the databases")
        others = []

        def update_the_other(host: Host) -> None:
            other = played.other_server(host)
            others.append(other.name)
            host.setup["minutes"] = 40
            played.install_by_hand(other.name)
            if restarts:
                played.world.clock.after(900, lambda: other.shutdown(cause="windows"))

        at_first_setup(played.lab, update_the_other)
        done = played.type("apply", mailops_exchange_install_timeout=7200)
        assert done.run.outcome == "done"
        history = played.histories[others[0]]
        assert history.setups == 1
        assert history.restarts_since_setup == 1
        assert "nobody has checked" in done.last_lines.lower()


def test_a_security_update_that_fails_after_the_plan_is_repeated(tmp_path: Path) -> None:
    estate = copy.deepcopy(ESTATES["se_dag"])
    for host in estate["hosts"].values():
        host["setup"] = {"minutes": 2}
    with window(tmp_path, estate, method="command") as played:
        played.lab.may_break(11, 12, 13, because="an administrator updates the member that has the databases")
        others = []

        def update_the_other(host: Host) -> None:
            other = played.other_server(host)
            others.append(other.name)
            host.setup["minutes"] = 40
            # The services run again, and the new build stays.
            played.strike(other, {"on": "install", "do": "roll_back", "at": "files"})
            played.install_by_hand(other.name)

        at_first_setup(played.lab, update_the_other)
        assert played.type("apply", mailops_exchange_install_timeout=7200).run.outcome == "done"
        assert played.histories[others[0]].setups == 2
        assert played.failed_servers() == []


@pytest.mark.parametrize(("mark", "is_named"), [("servicing", False), ("renames", True)])
def test_a_pending_restart_of_an_updated_server_is_named_unless_it_is_that_of_windows(
    tmp_path: Path, mark: str, is_named: bool
) -> None:
    with window(tmp_path, ESTATES["se_dag"], method="command") as played:
        played.lab.may_break(11, 13, because="an administrator updates a member without maintenance mode")
        played.install_by_hand("ex1")
        played.pass_minutes(60)
        played.restart("ex1")
        played.world.hosts["ex1"].pending_restart = True
        played.world.hosts["ex1"].more.restart_mark = mark

        done = played.type("apply")
        assert done.run.outcome == "done"
        assert ("ex1: It has its update" in done.last_lines) is is_named
