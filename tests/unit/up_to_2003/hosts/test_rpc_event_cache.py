# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run receives each record of a large event log once, and still sees the log as it is now."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.protocols import rpc_eventlog
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.eventlog import Event
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import event_cache
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import lab_with_one_host, opened

HOUR = 3600
BLOCK = 32
"""The lab packs at most so many of these records for one response."""


class Log:
    """The Application log of a host, with an event in each of the last 300 hours."""

    def __init__(self, lab: Lab, folder: Path) -> None:
        self.lab = lab
        self.folder = folder
        self.host = lab.world.hosts["n1"]
        self.sent = 0
        self.host.events.clear()
        self.add(range(300, 0, -1))

    def add(self, ages: range | list[int], source: str = "Scanner") -> None:
        """Append events of so many hours ago."""
        events = self.host.events
        for age in ages:
            number = events[-1].record + 1 if events else 1
            time = self.host.now - age * HOUR
            events.append(Event(time, "Application", source, number, "information", "x" * 500, record=number))

    def read(self, hours: int = 1000) -> int:
        """Read as a new task does, compare the result with the log, and return how many records the host has sent."""
        self.sent = 0
        since = self.host.now - (hours + 0.5) * HOUR
        with closing(opened(self.lab)) as session:
            session.run_facts = RunFacts(self.folder)
            found = session.events("Application", since=since, limit=1000)
        expected = [event for event in reversed(self.host.events) if event.log == "Application" and event.time >= since]
        assert [(event.source, event.id) for event in found] == [(event.source, event.id) for event in expected]
        return self.sent


@pytest.fixture
def log(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Log]:
    pack = rpc_eventlog.pack
    with lab_with_one_host(tmp_path, "2000", speed=0) as lab:
        log = Log(lab, tmp_path)

        def count(event: Event, number: int, computer: str) -> bytes:
            log.sent += 1
            return pack(event, number, computer)

        monkeypatch.setattr(rpc_eventlog, "pack", count)
        yield log


def test_only_new_records_are_fetched(log: Log) -> None:
    assert log.read() >= 300
    assert log.read() <= BLOCK
    log.add([0] * 70)
    assert log.read() <= 3 * BLOCK
    assert log.read() <= BLOCK


@pytest.mark.parametrize("overwritten", [0, 10])
def test_a_longer_look_back_continues_behind_the_known_records(log: Log, overwritten: int) -> None:
    del log.host.events[:overwritten]
    log.read(hours=250)
    assert log.read() <= 3 * BLOCK
    assert log.read() <= BLOCK


def test_a_host_that_cannot_seek_shows_its_older_records_all_the_same(
    log: Log, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(rpc_eventlog, "SEEK", 0)
    log.read(hours=250)
    assert log.read() >= 300
    assert log.read() <= BLOCK


def test_a_short_look_back_neither_loses_the_known_records_nor_leaves_a_gap(log: Log) -> None:
    log.read()
    log.add([1] * 10 + [0] * 40)
    log.read(hours=0)
    assert log.read() <= 2 * BLOCK


def test_overwritten_records_are_gone(log: Log) -> None:
    log.read()
    del log.host.events[:100]
    assert log.read() <= BLOCK


@pytest.mark.ci
@pytest.mark.parametrize("count", [50, 300, 350])
def test_a_log_that_was_cleared_is_read_again(log: Log, count: int) -> None:
    log.read()
    log.host.events.clear()
    log.add([0] * count, source="Another")
    assert log.read() >= count
    assert log.read() <= BLOCK


def test_records_beyond_the_room_are_fetched_each_time(log: Log, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(event_cache, "_MAX_BYTES", 200_000)
    log.read()
    log.add([0] * 5)
    assert 100 < log.read() < 200


def test_a_run_that_cannot_save_reads_everything(log: Log) -> None:
    log.folder /= "missing"
    log.read()
    assert log.read() >= 300
