# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turns the record into the text of its file, and decides when that is written."""

import json
import time
from collections.abc import Callable
from threading import Timer
from typing import Any

from ..data_format import ChangeRecord

AT_ONCE = 0.01
"""Seconds of processor time. A record that needs no more is written after each step."""
SHARE = 20
"""A slower record is written again after this multiple of its own time, so that it never takes more than a twentieth of
the run."""
PAGE_SHARE = 100
"""The same for the page, which only shows the record. It waits even if it is quick, because no rerun needs it."""
_INDENT = "  "
_REUSED_DEPTH = 2


class RecordText:
    """Turns the record into JSON again and again, and reuses the text of each step or check that has not changed.

    ``json.dumps`` of the whole record after each step would take longer the more steps a run has.
    """

    def __init__(self) -> None:
        # Each object is kept with its text. Otherwise another object could get its id.
        self._texts_by_id: dict[int, tuple[Any, str]] = {}
        self._earlier_texts_by_id: dict[int, tuple[Any, str]] = {}

    def of(self, record: ChangeRecord) -> str:
        """Return the record as JSON with an indent of two. Its parts two levels down must not change in place."""
        self._earlier_texts_by_id = self._texts_by_id
        self._texts_by_id = {}
        return self._text(record, depth=0) + "\n"

    def _text(self, part: Any, depth: int) -> str:
        if not part or not isinstance(part, dict | list):
            return _json(part, depth)
        if depth == _REUSED_DEPTH:
            return self._reused_text(part)
        if isinstance(part, list):
            return _enclose("[", [self._text(item, depth + 1) for item in part], "]", depth)
        pairs = [f"{_json(str(key), depth)}: {self._text(value, depth + 1)}" for key, value in part.items()]
        return _enclose("{", pairs, "}", depth)

    def _reused_text(self, part: Any) -> str:
        if id(part) in self._earlier_texts_by_id:
            _same_part, text = self._earlier_texts_by_id[id(part)]
        else:
            text = _json(part, _REUSED_DEPTH)
        self._texts_by_id[id(part)] = (part, text)
        return text


def _json(part: Any, depth: int) -> str:
    return json.dumps(part, indent=_INDENT, ensure_ascii=False).replace("\n", _new_line(depth))


def _enclose(opening: str, items: list[str], closing: str, depth: int) -> str:
    """Return the texts of items in brackets, laid out as by ``json.dumps``."""
    before_item = _new_line(depth + 1)
    separator = "," + before_item
    return f"{opening}{before_item}{separator.join(items)}{_new_line(depth)}{closing}"


def _new_line(depth: int) -> str:
    return "\n" + _INDENT * depth


class Pace:
    """Writes at once if that is quick. A slow file is written a little later, with everything added since."""

    def __init__(
        self,
        write: Callable[[], None],
        later: Callable[[Callable[[], None]], None],
        share: int = SHARE,
        at_once: float = AT_ONCE,
    ) -> None:
        """``write`` writes the file. ``later`` calls a function from its own thread when nothing else is running."""
        self._write = write
        self._later = later
        self._share = share
        self._at_once = at_once
        self._next_write_at = 0.0
        self._timer: Timer | None = None

    def request_write(self) -> None:
        """Write the file now, or soon if that is slow."""
        wait = self._next_write_at - time.monotonic()
        if wait <= 0:
            self.now()
        elif self._timer is None:
            self._timer = Timer(wait, self._later, (self.catch_up,))
            self._timer.daemon = True
            self._timer.start()

    def catch_up(self) -> None:
        """Write the file if a change is still waiting."""
        if self._timer is not None:
            self.now()

    def now(self) -> None:
        """Write the file at once, however long that takes."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        started = time.thread_time()
        self._write()
        seconds = time.thread_time() - started
        self._next_write_at = time.monotonic() + (self._share * seconds if seconds > self._at_once else 0.0)
