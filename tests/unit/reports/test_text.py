# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The text of the record's file, and the time that a large record takes."""

import json
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record import record_writer
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record_writer import Pace, RecordText


def test_the_text_is_that_of_json_also_when_parts_were_written_before() -> None:
    steps = [{"host": "mbx1", "after": {"groups": ["a\nb", []], "none": {}}}, {"host": "mbx2", "empty": []}]
    record = {"format": 1, "plan": {"update": "sp2", "waves": [["mbx1"]]}, "steps": steps, "due": [], "standing": None}
    writer = RecordText()
    for _round in range(2):
        assert writer.of(record) == json.dumps(record, indent=2, ensure_ascii=False) + "\n"
        record = {**record, "steps": [*steps, {"host": "mbx3"}], "due": ["\u00e4"]}


@pytest.mark.parametrize("share", [record_writer.SHARE, record_writer.PAGE_SHARE])
def test_what_takes_long_is_written_later_with_all_that_came_since(monkeypatch: pytest.MonkeyPatch, share: int) -> None:
    written: list[int] = []
    timers: list[SimpleNamespace] = []
    changes, now, takes = 0, 0.0, 0.0

    def write() -> None:
        nonlocal now
        written.append(changes)
        now += takes

    def timer(wait: float, call: Callable[..., None], arguments: tuple[Any, ...]) -> SimpleNamespace:
        timers.append(SimpleNamespace(wait=wait, start=lambda: None, cancel=lambda: None, run=lambda: call(*arguments)))
        return timers[-1]

    monkeypatch.setattr(record_writer, "time", SimpleNamespace(monotonic=lambda: now, thread_time=lambda: now))
    monkeypatch.setattr(record_writer, "Timer", timer)
    pace = Pace(write, lambda call: call(), share)
    takes = record_writer.AT_ONCE / 2
    for changes in (1, 2, 3):
        pace.request_write()
    assert written == [1, 2, 3]
    assert timers == []
    takes = 2 * record_writer.AT_ONCE
    for changes in (4, 5, 6):
        pace.request_write()
    assert written == [1, 2, 3, 4]
    assert [each.wait for each in timers] == [pytest.approx(share * takes)]
    timers[0].run()
    assert written == [1, 2, 3, 4, 6]
    pace.catch_up()
    assert written == [1, 2, 3, 4, 6]

    page = Pace(write, lambda call: call(), share, at_once=0)
    takes = record_writer.AT_ONCE / 2
    for changes in (7, 8):
        page.request_write()
    assert written[-1] == 7
