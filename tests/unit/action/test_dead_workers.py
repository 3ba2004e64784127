# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run is ended only if Ansible waits for nothing but dead workers."""

from itertools import count
from types import SimpleNamespace

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.recording import dead_workers

ALIVE = SimpleNamespace(exitcode=None)
ENDED = SimpleNamespace(exitcode=0)
KILLED = SimpleNamespace(exitcode=-9)


class Replaced:
    @property
    def exitcode(self):
        raise ValueError("process object is closed")


CASES = {
    # The latest worker of each host, the hosts that Ansible waits for, the worker in its only place, and the result
    "killed": ({"ex1": KILLED, "ex2": ENDED}, ["ex1"], ENDED, ["ex1"]),
    "killed, and its place taken": ({"ex1": Replaced(), "ex2": ENDED}, ["ex1"], ENDED, ["ex1"]),
    "another server installs": ({"ex1": KILLED, "ex2": ALIVE}, ["ex1", "ex2"], ALIVE, None),
    "killed after its result": ({"ex1": KILLED}, [], KILLED, None),
    "results wait for the terminal": ({"ex1": Replaced(), "ex2": ENDED}, ["ex1", "ex2"], ENDED, None),
    "the start of a task waits for the terminal": ({"ex1": Replaced()}, ["ex1"], ALIVE, None),
}


def wait(monkeypatch, workers, awaited, in_place, between_checks=lambda _watch: None):
    """Return the result of the watch, or None if it still waits after five checks."""
    strategy = SimpleNamespace(_workers=[], _cur_worker=0, _blocked_hosts=dict.fromkeys(awaited, True))
    monkeypatch.setattr(dead_workers, "running_strategy", lambda: strategy)
    watch = dead_workers.DeadWorkers()
    for host, worker in workers.items():
        strategy._workers = [worker]
        watch.task_started(host)
    strategy._workers = [in_place]
    checks = count()

    def sleep(_seconds):
        if next(checks) == 5:
            raise TimeoutError
        between_checks(watch)

    monkeypatch.setattr(dead_workers, "time", SimpleNamespace(sleep=sleep))
    try:
        return watch.wait_for_standstill()
    except TimeoutError:
        return None


@pytest.mark.parametrize(("workers", "awaited", "in_place", "dead"), CASES.values(), ids=CASES)
def test_the_hosts_that_hold_up_a_play(monkeypatch, workers, awaited, in_place, dead):
    assert wait(monkeypatch, workers, awaited, in_place) == dead


def test_a_server_that_is_between_two_tasks_at_each_check_goes_on(monkeypatch):
    assert wait(monkeypatch, {"ex1": KILLED}, ["ex1"], ENDED, lambda watch: watch.task_started("ex2")) is None
