# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Output in the form that a job of AWX can show: in short pieces, each with its host, and without long pauses.

ansible-runner makes an event of each call of ``display`` [V, ansible_runner/display_callback]. AWX shows 1,024
characters of an event, colours included (EVENT_STDOUT_MAX_BYTES_DISPLAY), and finds the events of a host by ``host`` in
their data [V, awx/api/serializers.py, awx/main/tasks/callback.py]. On a terminal nothing changes.
"""

import multiprocessing
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import wraps
from threading import Thread
from typing import Any

from ansible.utils.display import Display

from ..formats import run_clock

LONGEST = 1000
"""Most characters of an event."""
_COLOUR_LENGTH = 12
"""Characters that a colour adds to a line."""
_EVENT_KEYS = ("uuid", "event", "res")
SILENCE = 180.0
"""Seconds without output after which a job prints a line. In some Kubernetes clusters AWX loses a job that is silent
for five minutes [V, https://github.com/ansible/awx/issues/12530]."""


class Page(str):
    """A text that knows its pieces, one below the other: host (or an empty text) and text."""

    pieces: tuple[tuple[str, str], ...]

    @classmethod
    def of(cls, pieces: Iterable[tuple[str, str]]) -> Page:
        """Join the pieces to a page."""
        all_pieces = tuple(pieces)
        page = cls("\n".join(text for unused, text in all_pieces))
        page.pieces = all_pieces
        return page


def runner() -> Any:
    """Return what ansible-runner adds to its events, or None if it has not started this run."""
    return getattr(Display.display, "__globals__", {}).get("event_context")


class KeepAlive:
    """Prints a line when a job has been silent for too long, whichever task it waits for."""

    def __init__(self, show: Callable[[str], None]) -> None:
        """Start with the current time."""
        self._show = show
        self.last_output = time.monotonic()

    def run(self) -> None:
        """Watch the output until the process ends."""
        while True:
            seconds_left = self.last_output + SILENCE - time.monotonic()
            if seconds_left > 0:
                time.sleep(seconds_left)
            else:
                self.last_output = time.monotonic()
                now = run_clock.at(time.time())
                self._show(f"Still running at {now:%H:%M} {run_clock.zone_name(now)}.")


def split_output_into_events(display: Display) -> None:
    """Split all output into events, and keep the job alive, if ansible-runner has started this run."""
    context = runner()
    show = display.display
    if context is None or hasattr(show, "in_events"):
        return
    keep_alive = KeepAlive(show)

    @wraps(show)
    def display_in_events(msg: str, *args: Any, **kwargs: Any) -> None:
        if multiprocessing.parent_process() is not None:
            # This is a worker. Its output goes through the process that started it.
            show(msg, *args, **kwargs)
            return
        if not kwargs.get("log_only"):
            keep_alive.last_output = time.monotonic()
        coloured = bool(args[0] if args else kwargs.get("color"))
        pieces = getattr(msg, "pieces", None) or (("", msg),)
        with context.display_lock:
            for number, (host, part) in enumerate(events(pieces, _COLOUR_LENGTH if coloured else 0)):
                with _event_context(context, host, follows=number > 0):
                    show(part, *args, **kwargs)

    vars(display_in_events)["in_events"] = True
    vars(display)["display"] = display_in_events
    if multiprocessing.parent_process() is None:
        Thread(target=keep_alive.run, daemon=True).start()


@contextmanager
def _event_context(context: Any, host: str, *, follows: bool) -> Iterator[None]:
    """Give an event its host. Output after the first part of a task's result gets an event of its own."""
    local = context.get_local()
    changed: dict[str, Any] = {name: None for name in _EVENT_KEYS if follows and local.get("uuid")}
    if host and not local.get("uuid"):
        changed["host"] = host
    before = {name: local.get(name) for name in changed}
    context.add_local(**changed)
    try:
        yield
    finally:
        context.remove_local(**before)
        context.add_local(**{name: value for name, value in before.items() if value is not None})


def events(pieces: Iterable[tuple[str, str]], colour_length: int) -> Iterator[tuple[str, str]]:
    """Yield the pieces, each in as many parts as it needs. ``colour_length``: characters that are added to each line.

    An event cannot end with blank lines, so they are put before the next part. Blank pieces alone become a single line.
    """
    pending_blanks = ""
    has_text = False
    for host, text in _event_sized_parts(pieces, colour_length):
        content = text.rstrip("\n")
        if content:
            yield host, f"{pending_blanks}{content}"
            pending_blanks = ""
            has_text = True
        pending_blanks += text[len(content) :] if content else f"\n{text}"
    if not has_text:
        yield "", ""


def _event_sized_parts(pieces: Iterable[tuple[str, str]], colour_length: int) -> Iterator[tuple[str, str]]:
    for host, text in pieces:
        lines: list[str] = []
        size = 0
        for line in (part for whole_line in text.split("\n") for part in _split_long_line(whole_line)):
            if lines and size + len(line) + 1 + colour_length > LONGEST:
                yield host, "\n".join(lines)
                lines = []
                size = 0
            lines.append(line)
            size += len(line) + 1 + colour_length
        yield host, "\n".join(lines)


def _split_long_line(line: str) -> Iterator[str]:
    """Yield a line in parts that fit into an event, broken between words if possible."""
    max_length = LONGEST - _COLOUR_LENGTH - 1
    while len(line) > max_length:
        break_at = line.rfind(" ", max_length // 2, max_length) + 1 or max_length
        yield line[:break_at].rstrip()
        line = line[break_at:]
    yield line
