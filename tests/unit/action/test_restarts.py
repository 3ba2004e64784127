# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Further restarts of Windows after that of a run: which hosts the run waits for, and how often."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting import restarts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import Clock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Event, RegistryReading
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.wait import wait_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import read_step, read_turn

FIRST = "20261122101500.500000+000"
SECOND = "20261122103000.500000+000"


class Leaping(Clock):
    """Clock on which a wait takes no real time."""

    min_real_seconds = 0.0
    waits_take_no_time = True

    def __init__(self) -> None:
        self.time = 0.0

    def now(self) -> float:
        return self.time

    def sleep(self, seconds: float) -> None:
        self.time += seconds


class Host:
    """Stand-in for a session. ``starts`` are its boot times, one for each query; None means that it is unreachable."""

    host = "ex1"
    poll_interval = 10.0

    def __init__(self, *starts: str | None, going_down: int = 0, logged_on: str = "EX1") -> None:
        self.logged_on = logged_on
        self.starts, self.going_down = [*starts], going_down
        self.clock, self.said = Leaping(), list[str]()

    def boot_time(self) -> str:
        found = self.starts.pop(0) if len(self.starts) > 1 else self.starts[0]
        if found is None:
            raise Unreachable("it does not answer")
        return found

    def events(self, log: str, **unused: Any) -> list[Event]:
        self.going_down -= 1
        return [Event(0, "USER32", 1074, "information", "", computer=self.logged_on)] if self.going_down >= 0 else []

    def registry_read(self, values: list[str], trees: list[str]) -> RegistryReading:
        nodes = {number: {"NodeName": ("REG_SZ", f"EX{number}")} for number in "12"}
        return RegistryReading({values[0]: {"ComputerName": ("REG_SZ", "EX1")}}, {trees[0]: nodes})

    def wait(self, probe: Any, **given: Any) -> Any:
        return wait_for(probe, clock=self.clock, **{"interval": 10.0, **given})

    def reconnect(self) -> None: ...

    def pending_services(self) -> list[str]:
        return []

    def progress(self, text: str) -> None:
        self.said.append(text)


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(restarts, "own_folder", lambda: tmp_path)
    return tmp_path


def came_back(host: Host) -> bool:
    return restarts.wait_after_restart(host, "ex1")  # type: ignore[arg-type]


def test_a_host_that_no_run_has_restarted_is_not_waited_for() -> None:
    host = Host(None)
    assert not came_back(host)
    assert host.clock.time == 0


def test_a_further_restart_is_waited_for_and_reported_once() -> None:
    restarts.remember_restart("ex1", FIRST)
    assert not came_back(Host(FIRST)), "what has failed has failed for another reason"
    host = Host(None, None, SECOND)
    assert came_back(host)
    assert "again on its own" in host.said[0]
    assert restarts.has_restarted("ex1", SECOND)
    assert not came_back(Host(SECOND))


def test_a_server_that_is_about_to_restart_is_waited_for() -> None:
    restarts.remember_restart("ex1", FIRST)
    assert came_back(Host(FIRST, FIRST, None, SECOND, going_down=2))


def test_the_shutdown_of_another_node_is_not_waited_for() -> None:
    restarts.remember_restart("ex1", FIRST)
    host = Host(FIRST, going_down=2, logged_on="EX2")
    assert not came_back(host)
    assert host.clock.time == 0


def test_a_server_that_stays_unreachable_is_waited_for_once() -> None:
    restarts.remember_restart("ex1", FIRST)
    with pytest.raises(Unreachable):
        came_back(Host(None))
    host = Host(None)
    assert not came_back(host)
    assert host.clock.time == 0


@pytest.mark.parametrize(("limit", "minutes"), [({}, 120), ({"seconds": 600}, 10)])
def test_the_wait_ends_after_two_hours_or_the_given_time(limit: dict[str, int], minutes: int) -> None:
    restarts.remember_restart("ex1", FIRST)
    host = Host(None)
    with pytest.raises(Unreachable):
        restarts.wait_after_restart(host, "ex1", **limit)  # type: ignore[arg-type]
    assert round(host.clock.time / 60) == minutes


@pytest.mark.parametrize(
    ("step", "seconds_left", "minutes"),
    [
        ({"step": "move_group", "phase": "free"}, 600, 120),
        ({"step": "move_group", "phase": "free", "node_host": "ex2"}, 600, 10),
        ({"step": "move_group", "phase": "bring_over"}, 600, 10),
        ({"step": "take_offline", "phase": "bring_over"}, 420, 7),
        ({"step": "upgrade_virtual_server", "phase": "bring_over"}, 0, 5),
        ({"step": "bring_online", "phase": "bring_over"}, 600, 120),
        ({"step": "verify_host", "phase": "update"}, 0, 120),
    ],
)
def test_the_wait_is_short_while_another_node_could_have_the_mail(
    step: dict[str, str], seconds_left: int, minutes: int
) -> None:
    assert restarts.seconds_to_come_back(read_step(step, "step"), None, "hold", seconds_left) == 60 * minutes


@pytest.mark.parametrize(
    ("role", "mates", "set_failure", "minutes"),
    [
        ("exchange2003_frontend", ["ex1", "ex2"], "serve_with_updated", 10),
        ("exchange2003_frontend", ["ex1", "ex2"], "hold", 120),
        ("exchange2003_frontend", ["ex1"], "serve_with_updated", 120),
        ("exchange2000_frontend", ["ex1", "ex2"], "serve_with_updated", 120),
        ("exchange2003_server", ["ex1"], "serve_with_updated", 120),
        ("exchange_dag", ["ex1", "ex2"], "serve_with_updated", 120),
    ],
)
def test_the_wait_is_short_if_other_front_ends_could_return_to_the_pool(
    role: str, mates: list[str], set_failure: str, minutes: int
) -> None:
    turn = read_turn({"host": "ex1", "role": role, "mates": mates}, "turn")
    step = read_step({"step": "start_services", "phase": "update"}, "step")
    assert restarts.seconds_to_come_back(step, turn, set_failure, 600) == 60 * minutes


def test_restarts_without_an_end_are_not_followed_for_ever() -> None:
    restarts.remember_restart("ex1", FIRST)
    for hour in range(11, 11 + restarts.MAX_RESTARTS):
        assert came_back(Host(f"20261122{hour}0000.000000+000"))
    with pytest.raises(WaitTimeout, match="on its own") as caught:
        came_back(Host("20261122230000.000000+000"))
    assert "1074" in caught.value.remedy


@pytest.mark.parametrize("text", ["", "x\n", "\x00"])
def test_a_malformed_state_file_is_ignored(folder: Path, text: str) -> None:
    restarts.remember_restart("ex1", FIRST)
    (folder / "restarted-hosts" / "ex1").write_text(text, encoding="utf-8")
    assert not came_back(Host(None))
