# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

import fcntl
import os
import subprocess
import time
from pathlib import Path

import pytest

from ansible import context
from ansible.inventory.host import Host
from ansible.module_utils.common.collections import ImmutableDict
from ansible_collections.mailops.exchange.lab.rehearsal.callback.lab_attendance import CallbackModule
from ansible_collections.mailops.exchange.lab.rehearsal.running_tasks import ATTENDANCE, RunningTasks


class Play:
    """Messages that Ansible's main process sends, at times that the test chooses."""

    def __init__(self, folder: Path) -> None:
        self.now = 1000.0
        self.attendance = RunningTasks(folder, lambda: self.now)
        self._path = folder / ATTENDANCE

    def tell(self, *words: str, after: float = 0.0) -> None:
        for said in words:
            self.now += after
            with self._path.open("a", encoding="ascii") as file:
                file.write(f"{self.now} {said}{'' if ' ' in said else ' '}\n")


@pytest.fixture(name="play")
def fixture_play(tmp_path: Path) -> Play:
    return Play(tmp_path)


def test_without_word_of_a_playbook_nobody_is_at_work(play: Play) -> None:
    assert play.attendance.working(0) == 0


def test_each_task_is_at_work_until_it_waits_or_ends(play: Play) -> None:
    play.tell("play", "begin ex1", "begin ex2")
    assert [play.attendance.working(waiting) for waiting in (0, 1, 2)] == [2, 1, 0]
    play.tell("end ex1")
    play.now += 5
    assert play.attendance.working(1) == 0


def test_a_task_that_waits_for_the_lock_of_a_waiting_one_lets_time_pass(play: Play, tmp_path: Path) -> None:
    play.tell(f"play {os.getpid()}", "begin ex1", "begin ex2")
    with (tmp_path / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with subprocess.Popen(["flock", lock.name, "true"]) as task:
            try:
                deadline = time.monotonic() + 600
                while f" {task.pid} " not in Path("/proc/locks").read_text(encoding="ascii"):
                    assert time.monotonic() < deadline
                    time.sleep(0.01)
                play.now += 1
                assert play.attendance.working(1) == 0
                play.tell(f"play {task.pid}", "begin ex1", "begin ex2")
                play.now += 1
                assert play.attendance.working(1) == 1, "the lock is that of another playbook"
            finally:
                task.kill()


def test_a_silent_task_holds_a_call_for_less_than_the_timeout_of_its_client(play: Play) -> None:
    play.tell("play", "begin ex1", "begin ex2")
    play.now += 25
    assert play.attendance.working(1) == 0


def test_who_has_had_a_task_may_be_about_to_get_the_next_one(play: Play) -> None:
    play.tell("play", "begin ex1", "begin ex2", "end ex1")
    assert play.attendance.working(1) == 1
    play.now += 0.3
    assert play.attendance.working(1) == 0


def test_a_busy_main_process_gets_more_time(play: Play) -> None:
    play.tell("play", "begin ex1", "begin ex2")
    for unused_number in range(40):
        play.tell("end ex1", "begin ex1", after=0.4)
    play.tell("end ex1")
    play.now += 1
    assert play.attendance.working(1) == 1
    play.now += 1
    assert play.attendance.working(1) == 0


def test_nothing_is_expected_of_a_host_that_has_a_task(play: Play) -> None:
    play.tell("play", "begin ex1")
    assert play.attendance.working(1) == 0


def test_what_has_ended_is_forgotten(play: Play) -> None:
    play.tell("play", "begin ex1", "begin ex2")
    assert play.attendance.working(0) == 2
    play.tell("begin ex3")
    play.attendance.clear()
    assert play.attendance.working(0) == 0


def test_who_is_not_heard_of_any_more_was_killed(play: Play) -> None:
    play.tell("play", "begin ex1", "begin ex2")
    play.now += 31
    assert play.attendance.working(0) == 0


def test_a_task_that_asks_a_server_is_heard_of(play: Play) -> None:
    play.tell("play", "begin ex1")
    play.now += 19
    play.attendance._observe("call", {})
    play.now += 19
    assert play.attendance.working(0) == 1


def test_half_a_line_waits_for_the_rest(play: Play, tmp_path: Path) -> None:
    with (tmp_path / ATTENDANCE).open("a", encoding="ascii") as file:
        file.write("1000.0 beg")
        file.flush()
        assert play.attendance.working(0) == 0
        file.write("in ex1\n")
    assert play.attendance.working(0) == 1


class Told:
    """Task result or included tasks, with the attributes that the callback reads."""

    def __init__(self, *names: str) -> None:
        self._hosts = [Host(name) for name in names]
        self.host = self._hosts[0]


def test_the_main_process_tells_the_lab_whose_inventory_it_has(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    attendance = RunningTasks(tmp_path)
    monkeypatch.setattr(context, "CLIARGS", ImmutableDict(inventory=["ex9,", str(tmp_path / "inventory.yml")]))
    callback = CallbackModule()
    callback.v2_playbook_on_play_start(None)
    for name in ("ex1", "ex2", "ex3", "ex4", "ex5"):
        callback.v2_runner_on_start(Host(name), None)
    assert attendance.working(0) == 5
    callback.v2_playbook_on_include(Told("ex1", "ex2"))
    assert attendance.working(3) == 1  # the main process, which is about to start the next tasks
    for ended in (callback.v2_runner_on_ok, callback.v2_runner_on_failed, callback.v2_runner_on_unreachable):
        ended(Told("ex3"))
    callback.v2_runner_on_skipped(Told("ex4"))
    assert attendance.working(0) == 2


def test_with_other_inventories_it_does_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for inventory in ([str(tmp_path / "inventory.yml")], None):
        monkeypatch.setattr(context, "CLIARGS", ImmutableDict(inventory=inventory))
        callback = CallbackModule()
        assert callback.disabled
        callback.v2_runner_on_start(Host("ex1"), None)
    assert list(tmp_path.iterdir()) == []
