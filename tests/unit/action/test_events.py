# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Displayed texts, as ansible-runner turns them into events for AWX."""

import pickle
from threading import RLock
from types import SimpleNamespace
from typing import Any, cast

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible.utils.display import Display
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import awx_events as awx_events
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.awx_events import (
    LONGEST,
    KeepAlive,
    Page,
    events,
    split_output_into_events,
)

LINES = st.lists(st.text(alphabet="ab c", max_size=60), min_size=1, max_size=60).map("\n".join)


@given(
    st.lists(st.tuples(st.sampled_from(["", "mbx1", "mbx2"]), LINES), min_size=1, max_size=4), st.sampled_from([0, 12])
)
def test_the_same_text_in_events_that_are_short_enough(pieces: list[tuple[str, str]], more: int) -> None:
    found = list(events(pieces, more))
    assert "\n".join(text for unused, text in found) == "\n".join(text for unused, text in pieces).rstrip("\n")
    assert all(len(text) + more * (text.count("\n") + 1) <= LONGEST + 200 for unused, text in found)
    # ansible-runner drops trailing blanks of an event.
    assert all(text == text.rstrip("\n") for unused, text in found)


def test_a_line_that_is_too_long_is_broken_between_words() -> None:
    found = [text for unused, text in events([("mbx1", "word " * 499 + "word")], 0)]
    assert len(found) == 3
    assert all(len(text) <= LONGEST and text.endswith("word") for text in found)


def test_a_page_reaches_the_process_that_shows_it_whole() -> None:
    page = pickle.loads(pickle.dumps(Page.of([("", "Plan"), ("mbx1", "1. Install it.")])))
    assert page == "Plan\n1. Install it."
    assert page.pieces == (("", "Plan"), ("mbx1", "1. Install it."))


class Runner:
    """Stand-in for ansible-runner. The event of a task's result has a number while its callback displays it."""

    def __init__(self, **local: Any) -> None:
        self.display_lock, self.local = RLock(), local

    def get_local(self) -> dict[str, Any]:
        return self.local

    def add_local(self, **more: Any) -> None:
        self.local.update(more)

    def remove_local(self, **gone: Any) -> None:
        for name in gone:
            self.local.pop(name, None)


class Screen:
    """Display that records each text with the data that the runner would add."""

    def __init__(self, runner: Runner) -> None:
        self.runner, self.shown = runner, list[tuple[str, dict[str, Any]]]()

    def display(self, msg: str, color: str | None = None) -> None:
        self.shown.append((msg, {name: value for name, value in self.runner.local.items() if value is not None}))


def shown(monkeypatch: pytest.MonkeyPatch, text: str, **local: Any) -> list[tuple[str, dict[str, Any]]]:
    runner = Runner(**local)
    screen = Screen(runner)
    monkeypatch.setattr(awx_events, "runner", lambda: runner)
    monkeypatch.setattr(KeepAlive, "run", lambda self: None)
    for unused in range(2):
        split_output_into_events(cast("Display", screen))
    screen.display(text)
    assert runner.local == local
    return screen.shown


def test_each_piece_has_its_host(monkeypatch: pytest.MonkeyPatch) -> None:
    page = Page.of([("", "Plan"), ("mbx1", "1. Install it."), ("mbx2", "2. Install it.")])
    assert shown(monkeypatch, page) == [
        ("Plan", {}),
        ("1. Install it.", {"host": "mbx1"}),
        ("2. Install it.", {"host": "mbx2"}),
    ]


def test_a_long_failure_goes_on_beside_the_event_of_its_task(monkeypatch: pytest.MonkeyPatch) -> None:
    of_task = {"uuid": "7", "event": "runner_on_failed", "res": {"failed": True}, "host": "mbx1"}
    first, *others = shown(monkeypatch, "\n".join(["What to do: look."] * 100), **of_task)
    assert first[1] == of_task
    assert others
    assert all(told == {"host": "mbx1"} for unused, told in others)


def test_a_silent_job_prints_a_line_every_three_minutes(monkeypatch: pytest.MonkeyPatch) -> None:
    now, printed = [0.0], list[float]()

    def sleep(seconds: float) -> None:
        if now[0] == 0:
            keep_alive.last_output = 100.0
        now[0] += seconds
        if now[0] > 700:
            raise SystemExit

    clock = SimpleNamespace(monotonic=lambda: now[0], sleep=sleep, time=lambda: now[0])
    monkeypatch.setattr(awx_events, "time", clock)
    keep_alive = KeepAlive(lambda text: printed.append(now[0]))
    with pytest.raises(SystemExit):
        keep_alive.run()
    assert printed == [280, 460, 640]
