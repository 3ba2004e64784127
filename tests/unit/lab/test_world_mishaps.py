# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mishaps that last for a while: a network that drops, a slow restart, and a full disk."""

import socket
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import EstateError, Win32Error
from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_faults
from ansible_collections.mailops.exchange.lab.windows.files import DISK_FULL
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, Unreachable
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import make, wait
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import running_lab

STATE_FILE = r"C:\Windows\mailops\roll\server.json"


def world_with(fault: dict[str, Any]) -> World:
    """Return a world in which the fault has struck the first call to n1."""
    world = make()
    world.faults.load([{"on": "call 1", **fault}])
    is_answered(world, "n1")
    return world


def is_answered(world: World, host: str, text: str = "hostname") -> bool:
    call = world.begin_call(host, "winrm", text)
    world.end_call(call, None if call.fault else 0, False)
    return call.fault is None


def test_the_control_node_loses_one_server_for_some_minutes() -> None:
    world = world_with({"host": "n1", "do": "disconnect", "minutes": 2})
    assert world.journal.entries[0]["exit_code"] is None
    assert not is_answered(world, "n1")
    assert is_answered(world, "n2")
    world.clock.sleep(120)
    assert is_answered(world, "n1")


def test_the_control_node_loses_all_machines() -> None:
    world = world_with({"controller": "run", "do": "disconnect", "minutes": 7})
    assert [name for name in world.machines if is_answered(world, name)] == []
    world.clock.sleep(420)
    assert [name for name in world.machines if not is_answered(world, name)] == []


def test_users_and_the_cluster_do_not_lose_a_disconnected_server() -> None:
    world = world_with({"host": "n1", "do": "disconnect", "minutes": 20})
    world.clock.sleep(600)
    assert world.clusters["mail"].groups["EVS1"].owner == "N1"
    assert world.referee.witness.without_mail() == []


def test_of_two_drops_the_longer_one_counts() -> None:
    world = world_with({"host": "n1", "do": "disconnect", "minutes": 5})
    world.mishaps.disconnect("n1", 1)
    world.clock.sleep(120)
    assert not is_answered(world, "n1")


@pytest.mark.parametrize("do", ["disconnect", "crash"])
def test_a_repeated_request_does_not_let_the_clock_leap_to_the_end_of_a_mishap(do: str) -> None:
    world = world_with({"host": "n1", "do": do, "minutes": 20})
    began = world.clock.time
    for _repetition in range(6):
        is_answered(world, "mbx1", "sc query MSExchangeIS")
    assert world.clock.time - began < 6 * 61


def test_the_answer_to_a_command_is_lost_if_the_network_drops_meanwhile() -> None:
    world = world_of(CLUSTER)
    session = LabSession(world, "mbx1")
    world.clock.after(5, lambda: world.mishaps.disconnect("mbx1", 30))
    with pytest.raises(ConnectionLost):
        session.run("net stop MSExchangeIS /y", changes=True)
    assert not world.hosts["mbx1"].service_running("MSExchangeIS")
    with pytest.raises(Unreachable):
        session.run("hostname", changes=True)


@pytest.mark.parametrize("service", ["winrm", "smb", "shell"])
def test_a_disconnected_server_answers_on_no_port(service: str) -> None:
    with running_lab(complete({"speed": 0, "weather": "calm", "hosts": {"ex1": {"product": "se"}}})) as lab:
        host = lab.world.hosts["ex1"]
        port = {"winrm": host.port, "smb": lab.smb_port, "shell": lab.exchange_port}[service]
        with lab.world.clock.lock:
            lab.world.mishaps.disconnect("ex1", 5)
        began = lab.world.clock.time
        with suppress(ConnectionResetError), socket.create_connection((host.address, port), timeout=30) as connection:
            assert connection.recv(1) == b""
        assert lab.world.clock.time - began == 10


@pytest.mark.parametrize(("minutes", "expected"), [({}, range(1, 2)), ({"minutes": 7}, range(8, 9))])
def test_the_restart_after_a_crash_can_be_slow(minutes: dict[str, int], expected: range) -> None:
    world = world_with({"host": "n1", "do": "crash", **minutes})
    began = world.clock.time
    wait(world, lambda: world.hosts["n1"].up)
    assert int((world.clock.time - began) / 60) in expected


def test_a_full_disk_takes_no_state_file_until_it_has_space_again() -> None:
    world = world_with({"host": "n1", "do": "disk_full", "minutes": 30})
    files = world.hosts["n1"].files
    files.make_dirs(STATE_FILE.rpartition("\\")[0])
    assert world.journal.entries[0]["exit_code"] == 0
    assert files.free_bytes() == 0
    with pytest.raises(Win32Error) as refusal:
        files.write(STATE_FILE, b"{}")
    assert refusal.value.code == DISK_FULL

    world.clock.sleep(1800)
    files.write(STATE_FILE, b"{}")
    assert files.free_bytes() > 0


def test_a_fault_file_names_the_mishaps(tmp_path: Path) -> None:
    path = tmp_path / "faults.yml"
    path.write_text(
        "- {host: n1, on: call 9, do: disconnect, minutes: 1}\n"
        "- {controller: run, on: call 9, do: disconnect, minutes: 7}\n"
        "- {host: n1, on: call 9, do: crash, minutes: 7}\n"
        "- {host: n1, on: call 9, do: disk_full}\n",
        encoding="utf-8",
    )
    world = world_of(CLUSTER, load_faults(path, complete(CLUSTER)))
    assert [fault.do for fault in world.faults.faults] == ["disconnect", "disconnect", "crash", "disk_full"]


def test_a_network_drop_needs_its_minutes(tmp_path: Path) -> None:
    path = tmp_path / "faults.yml"
    path.write_text("- {host: n1, on: call 9, do: disconnect}\n", encoding="utf-8")
    with pytest.raises(EstateError, match="minutes is missing"):
        load_faults(path, complete(CLUSTER))
