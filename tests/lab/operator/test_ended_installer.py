# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A security update that has failed counts as installed only with proof, and one that was rolled back does no harm."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES
from ansible_collections.mailops.exchange.tests.lab.operator.window import Window, window
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import at_first_setup

OCTOBER = "exchangese-rtm-kb5128895"
DECEMBER = "exchangese-rtm-2026-12-su"
FOLDER = rf"C:\Windows\mailops\{OCTOBER}"
PATCHED = {**ESTATES["se"], "hosts": {"ex1": {**ESTATES["se"]["hosts"]["ex1"], "build": "15.2.2562.56"}}}
END_MAINTENANCE = "maintenance --limit ex1 -e maintenance_server=ex1 -e maintenance=left"
REINSTALL = "reinstall --limit ex1 -e ansible_limit=ex1"
#: The outcomes of a verify that passes: on the imitation, and on the executor of Ansible.
PASSED = ("done", "planned")

HANGS = {"do": "hang"}
HANGS_LATE = {"do": "hang", "at": "files"}
FAILS_LATE = {"do": "exit", "code": 1603, "at": "files"}
ROLLS_BACK = {"do": "roll_back"}


@contextmanager
def failing(folder: Path, fault: dict[str, Any], estate: dict[str, Any] = ESTATES["se"]) -> Iterator[Window]:
    """Yield a window whose first installer has this fault."""
    with window(folder, estate, method="command") as played:
        at_first_setup(played.lab, lambda host: played.strike(host, {"on": "install", **fault}))
        yield played


def end_after_the_timeout(played: Window, **settings: str) -> str:
    """Run ``apply`` until it gives up, end the installer as the manual says, and return its server."""
    assert played.type("apply", **settings).run.outcome == "stopped"
    (host,) = (host for host in played.world.hosts.values() if host.installing)
    with played.world.clock.lock:
        played.world.mishaps.end_installer(host)
    played.pass_minutes(1)
    return host.name


def kill_the_run(played: Window) -> None:
    """Let the installer end while no run is watching."""
    after(played.lab, "installer_started", 30)
    assert played.type("apply").run.killed
    played.pass_minutes(30)


def install_by_hand(played: Window) -> None:
    played.lab.may_break(11, because="an administrator updates a server, whether or not it is in service")
    played.install_by_hand("ex1")
    played.pass_minutes(30)


def wrap_the_log(played: Window) -> None:
    played.world.hosts["ex1"].events.clear()


def is_in_service(played: Window, host: str = "ex1") -> bool:
    return played.world.referee.witness.state(host) == "in_service"


def test_an_ended_installer_keeps_its_member_out_until_the_advised_repair(tmp_path: Path) -> None:
    with failing(tmp_path, HANGS_LATE, ESTATES["se_dag"]) as played:
        member = end_after_the_timeout(played)
        rerun = played.type("apply")
        assert rerun.run.outcome != "done"
        assert rerun.run.record["server_states"][member] == "half_installed"
        assert f"Run the update's package on {member}" in rerun.heading
        assert "Restart the server if the installer asks" in rerun.last_lines
        assert not is_in_service(played, member)
        assert sum(history.setups for history in played.histories.values()) == 1

        played.install_by_hand(member)
        played.pass_minutes(30)
        assert played.type(rerun.command).run.outcome == "done"
        assert played.failed_servers() == []
        assert played.missing_restarts() == []
        assert played.type("verify").run.outcome in PASSED


def test_maintenance_and_verify_say_that_it_is_half_installed(tmp_path: Path) -> None:
    with failing(tmp_path, HANGS_LATE) as played:
        end_after_the_timeout(played)
        for command in (END_MAINTENANCE, "verify"):
            screen = played.type(command)
            assert screen.run.outcome not in PASSED
            assert screen.run.record["server_states"] == {"ex1": "half_installed"}
            assert "Run the update's package on ex1" in screen.heading
        assert not is_in_service(played)


def test_next_months_update_keeps_it_out_of_service_and_cures_it(tmp_path: Path) -> None:
    with failing(tmp_path, HANGS_LATE, {**ESTATES["se"], "update": [OCTOBER, DECEMBER]}) as played:
        end_after_the_timeout(played, mailops_exchange_update=OCTOBER)
        # The referee fails the test if the server returns before its update.
        assert played.type("apply", mailops_exchange_update=DECEMBER).run.outcome == "done"
        assert not played.world.hosts["ex1"].more.half_patched
        assert is_in_service(played)


@pytest.mark.parametrize("fault", [FAILS_LATE, {"do": "die", "at": "files"}], ids=["fails", "dies"])
def test_an_unwatched_failure_without_an_event_is_half_installed(tmp_path: Path, fault: dict[str, Any]) -> None:
    with failing(tmp_path, fault) as played:
        kill_the_run(played)
        wrap_the_log(played)
        rerun = played.type("apply")
        assert rerun.run.record["server_states"] == {"ex1": "half_installed"}
        assert "rolled back" not in rerun.last_lines
        assert not is_in_service(played)


def test_an_installer_that_was_ended_early_is_not_blamed_on_rights_alone(tmp_path: Path) -> None:
    with failing(tmp_path, HANGS) as played:
        end_after_the_timeout(played)
        rerun, _done = played.follow_the_advice()
        assert "somebody has ended it" in rerun.last_lines
        assert "nothing was started" not in rerun.last_lines
        assert played.failed_servers() == []


def test_an_ended_reinstallation_is_half_installed(tmp_path: Path) -> None:
    with failing(tmp_path, HANGS_LATE, PATCHED) as played:
        after(
            played.lab, "installer_started", 900, lambda: played.world.mishaps.end_installer(played.world.hosts["ex1"])
        )
        assert played.type(REINSTALL).run.record["server_states"] == {"ex1": "half_installed"}
        assert not is_in_service(played)
        assert played.type("verify").run.outcome not in PASSED

        played.follow_the_advice()
        assert is_in_service(played)


def test_a_reinstallation_that_was_rolled_back_fails_no_verify(tmp_path: Path) -> None:
    with failing(tmp_path, ROLLS_BACK, PATCHED) as played:
        assert played.type(REINSTALL).run.outcome == "stopped"
        assert is_in_service(played)
        assert played.type("verify").run.outcome in PASSED


def test_after_a_rollback_that_a_run_has_seen_a_manual_installation_needs_no_event(tmp_path: Path) -> None:
    with failing(tmp_path, ROLLS_BACK) as played:
        assert played.type("apply").run.outcome == "stopped"
        install_by_hand(played)
        wrap_the_log(played)
        assert played.type("verify").run.outcome in PASSED


def test_a_manual_installation_whose_event_is_gone_needs_the_folder_deleted(tmp_path: Path) -> None:
    with failing(tmp_path, HANGS_LATE) as played:
        end_after_the_timeout(played)
        install_by_hand(played)
        wrap_the_log(played)
        held, _done = played.follow_the_advice()
        assert f"delete the folder {FOLDER}" in held.last_lines
        assert played.histories["ex1"].setups == 2
        assert is_in_service(played)
