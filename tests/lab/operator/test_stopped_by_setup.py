# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed Setup of Exchange 2000 or 2003 has left its services stopped. No run starts them, or advises that."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES
from ansible_collections.mailops.exchange.tests.lab.operator.window import Window, window
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import at_first_setup
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import Screen

STORE = "MSExchangeIS"


def leave_services_stopped(played: Window, **settings: str) -> None:
    at_first_setup(
        played.lab, lambda host: played.strike(host, {"on": "install", "do": "services_stopped", **settings})
    )


def all_words(screen: Screen) -> str:
    return f"{screen.last_lines} {screen.heading}"


@pytest.mark.parametrize(
    ("estate", "method", "settings"),
    [("2003", "operator", {}), ("2000_hotfix", "command", {}), ("2003", "command", {"at": "files"})],
    ids=["operator", "hotfix", "new version"],
)
def test_the_advice_is_the_rerun(tmp_path: Path, estate: str, method: str, settings: dict[str, str]) -> None:
    with window(tmp_path, ESTATES[estate], method=method) as played:
        leave_services_stopped(played, **settings)
        for command in ("apply", "verify"):
            screen = played.type(command)
            assert screen.run.record["left_by_setup"] == ["ex1"]
            assert "no run starts it before Setup has succeeded" in screen.last_lines
            assert "net start" not in all_words(screen)
            assert "state file" not in all_words(screen)
            assert screen.command == "apply"
        assert not played.world.hosts["ex1"].service_running(STORE)

        assert played.type("apply").run.outcome == "done"
        assert unavailable(played.lab) == []


def test_a_run_without_that_server_does_not_advise_to_start_it(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["2003_two_servers"], method="command") as played:
        leave_services_stopped(played)
        (failed,) = played.type("apply").run.record["left_by_setup"]
        other = played.other_server(played.world.hosts[failed]).name
        assert "net start" not in all_words(played.type(f"apply --limit {other}"))


def test_a_service_that_fails_after_a_finished_update_is_started_by_hand(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["2003"]) as played:
        leave_services_stopped(played)
        assert played.type("apply").run.outcome == "stopped"
        played.strike(played.world.hosts["ex1"], {"on": f"start {STORE}", "do": "fail", "times": 99})
        screen = played.type("apply")
        assert played.failed_servers() == []
        assert screen.run.record["left_by_setup"] == []
        assert f"net start {STORE}" in all_words(screen)
