# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary situations in which the rules for a Setup must not cost a stop, a further Setup or a restart."""

import copy
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES, SP2, Estate
from ansible_collections.mailops.exchange.tests.lab.operator.table import CLOCK_IS_CORRECTED, FAILS
from ansible_collections.mailops.exchange.tests.lab.operator.window import Window, window
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import at_first_setup, files_of_attempts
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import Site, task
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession

MARK = rf"C:\WINDOWS\mailops\{SP2}-failed.txt"
NO_RESTART = {"minutes": 2}
PROCESS_LIST = "winreg read HKEY_PERFORMANCE_DATA 230"


def estate_with(name: str, **server: Any) -> Estate:
    estate = copy.deepcopy(ESTATES[name])
    for host in estate["hosts"].values():
        host.update(server)
    return estate


def stop_and_switch_on(played: Window, host: Host) -> None:
    """See a run stop at a server that is down, and start that server again."""
    assert played.type("apply").run.outcome == "stopped"
    with played.world.clock.lock:
        host.boot()
    played.pass_minutes(30)


def test_a_member_that_is_repaired_outside_its_pool_is_not_marked_again(tmp_path: Path) -> None:
    with window(tmp_path, estate_with("2003_pool", setup=NO_RESTART)) as played:
        played.fail_a_step()
        (name,) = played.failed_servers()
        host = played.world.hosts[name]
        assert not played.world.balancing.member(host).in_rotation
        played.install_by_hand(name)
        played.pass_minutes(30)
        host.files.delete(MARK)

        assert played.type("apply").run.outcome == "done"
        assert played.histories[name].setups == 2
        assert files_of_attempts(host) == []
        assert unavailable(played.lab) == []


def test_a_server_that_no_run_has_reached_may_be_updated_by_hand(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["2003_two_servers"], habits=["leaves"], habits_at_calls=[1]) as played:
        called: list[Host] = []
        played.at_the_prompt(called.append)
        assert played.type("apply").run.outcome == "stopped"
        assert len(played.prompts) == 1
        other = played.other_server(called[0]).name
        played.install_by_hand(other)
        played.pass_minutes(30)
        played.restart(other)

        done = played.type("apply")
        assert done.run.outcome == "done"
        assert played.histories[other].setups == 1
        assert played.histories[other].restarts_since_setup == 1
        assert "nobody has checked" not in done.last_lines


def test_an_overridden_pending_restart_costs_an_interrupted_update_one_restart_at_most(tmp_path: Path) -> None:
    overrides = [{"gate": "pending_restart", "reason": "A printer driver"}]
    estate = estate_with("2003_hotfix", setup=NO_RESTART, pending_restart=True)
    with window(tmp_path, estate, method="command") as played:
        after(played.lab, "installer_started", 30)
        assert played.type("apply", mailops_exchange_overrides=overrides).run.killed
        played.pass_minutes(30)

        assert played.type("apply", mailops_exchange_overrides=overrides).run.outcome == "done"
        assert played.histories["ex1"].setups == 1
        assert played.histories["ex1"].restarts_since_setup <= 1
        assert unavailable(played.lab) == []


def test_a_server_that_dies_after_setup_needs_no_second_one(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["2003"]) as played:
        host = played.world.hosts["ex1"]
        after(played.lab, "installer_ended", 0, lambda: host.crash(comes_back=False))
        stop_and_switch_on(played, host)

        assert played.type("apply").run.outcome == "done"
        assert played.histories["ex1"].setups == 1
        assert unavailable(played.lab) == []


def test_a_crash_before_setup_needs_no_second_one_without_events(tmp_path: Path) -> None:
    """The operator then restarts after Setup, so the System log has a crash, and no event shows the success."""
    with window(tmp_path, ESTATES["2000"]) as played:
        host = played.world.hosts["ex1"]
        host.setup = {**host.setup, "events": False}
        played.at_the_prompt(lambda _host: host.crash())
        played.lab.may_miss("ex1", because="the server crashes at the prompt, before its update")
        after(played.lab, "installer_ended", 0, lambda: host.shutdown(cause="operator"))

        assert played.type("apply").run.outcome == "done"
        assert played.histories["ex1"].setups == 1
        assert 6008 in [event.id for event in host.events]


def test_an_unreadable_system_log_needs_no_second_setup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    read_events = DirectRpcSession.events

    def read_no_system_log(session: Any, log: str, **filters: Any) -> Any:
        if log == "System":
            raise Unreadable("the event log file is corrupted")
        return read_events(session, log, **filters)

    monkeypatch.setattr(DirectRpcSession, "events", read_no_system_log)
    with window(tmp_path, ESTATES["2000"]) as played:
        host = played.world.hosts["ex1"]
        host.setup = {**host.setup, "events": False}
        after(played.lab, "installer_ended", 0, lambda: host.shutdown(restart=False, cause="operator"))
        stop_and_switch_on(played, host)

        assert played.type("apply").run.outcome == "done"
        assert played.histories["ex1"].setups == 1


def test_a_slow_hotfix_of_55_needs_no_second_installation(tmp_path: Path) -> None:
    with window(tmp_path, estate_with("5.5_hotfix", setup={"minutes": 45}), method="command") as played:
        assert played.type("apply").run.outcome == "stopped"
        assert played.type("apply").run.outcome == "done"
        assert played.histories["ex1"].setups == 1


def test_a_job_needs_no_event(tmp_path: Path) -> None:
    with window(tmp_path, estate_with("se", setup={"minutes": 2, "events": False}), method="command") as played:
        assert played.type("apply").run.outcome == "done"
        assert files_of_attempts(played.world.hosts["ex1"]) == []


def test_a_pending_restart_does_not_get_a_failed_windows_update_marked(tmp_path: Path) -> None:
    estate = estate_with("se", os="server2022") | {"update": "windows2022-kb5066782"}
    with window(tmp_path, estate, method="command") as played:
        at_first_setup(played.lab, lambda host: played.strike(host, FAILS))
        at_first_setup(played.lab, lambda host: setattr(host, "pending_restart", True))
        assert played.type("apply").run.outcome == "stopped"
        assert played.failed_servers() == ["ex1"]
        assert files_of_attempts(played.world.hosts["ex1"]) == []


def test_a_corrected_clock_does_not_cost_a_users_playbook_its_restart(tmp_path: Path) -> None:
    restart = {"reason": "SP2", "required": "{{ setup.restart_required }}", "boot_time": "{{ setup.boot_time }}"}
    tasks = [
        task("update_install", update=SP2, method="operator") | {"register": "setup"},
        task("host_restart", **restart),
    ]
    with window(tmp_path, ESTATES["2003"], imitated=False) as played:
        played.strike(played.world.hosts["ex1"], CLOCK_IS_CORRECTED)
        Site(played.lab, tmp_path).run("ex1", tasks).succeeded()
        assert played.world.hosts["ex1"].clock_skew
        assert played.histories["ex1"].restarts_since_setup == 1


def test_an_operator_brings_a_cd_if_the_catalogue_names_no_package(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["5.5"]) as played:
        catalogue = yaml.safe_load((tmp_path / CATALOGUE).read_text())
        del catalogue["exchange55-sp4"]["package"]
        (tmp_path / CATALOGUE).write_text(yaml.safe_dump(catalogue))
        assert played.type("apply").run.outcome == "done"
        assert played.unchanged_servers() == []


def test_no_processes_are_listed_while_setup_replaces_the_performance_libraries(tmp_path: Path) -> None:
    with window(tmp_path, estate_with("5.5", setup={"minutes": 20})) as played:
        host = played.world.hosts["ex1"]
        calls = []

        def observe(kind: str, _facts: dict[str, Any]) -> None:
            if kind == "call" and host.files.exists(r"C:\Exchange Server Setup.log") and host.service_pack < 4:
                calls.append(played.world.journal.entries[-1]["call"])

        played.world.observers.append(observe)
        assert played.type("apply").run.outcome == "done"
        assert calls
        assert PROCESS_LIST not in calls
