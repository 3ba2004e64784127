# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The input and output of a command."""

from collections.abc import Callable
from typing import Protocol


class Sink(Protocol):
    """A receiver of output text, including line ends."""

    def write(self, text: str) -> None:
        """Write ``text``."""


class Capture:
    """A sink that stores the output in memory."""

    def __init__(self) -> None:
        self._parts: list[str] = []

    def write(self, text: str) -> None:
        """Store ``text``."""
        self._parts.append(text)

    @property
    def text(self) -> str:
        """All text written so far."""
        return "".join(self._parts)


class Discard:
    """The nul device, which discards the output."""

    def write(self, text: str) -> None:
        """Discard ``text``."""


class FileSink:
    """A sink that appends to an opened file."""

    def __init__(self, append: Callable[[bytes], None], encoding: str) -> None:
        self._append = append
        self._encoding = encoding

    def write(self, text: str) -> None:
        """Append ``text`` in the host's code page."""
        self._append(text.encode(self._encoding, errors="replace"))


class Source:
    """An input that is read once from the beginning.

    ``ends``: whether the end of the text is an end of file. If not (as in a remote shell that was sent no input), a
    program that reads further waits for ever.
    """

    def __init__(self, text: str = "", *, ends: bool = True) -> None:
        self._text = text
        self._position = 0
        self.ends = ends

    @property
    def exhausted(self) -> bool:
        """True if everything has been read."""
        return self._position >= len(self._text)

    def read_all(self) -> str:
        """Return the rest of the input."""
        rest = self._text[self._position :]
        self._position = len(self._text)
        return rest

    def read_line(self) -> str | None:
        """Return the next line without its end, or None if there is none."""
        if self.exhausted:
            return None
        end = self._text.find("\n", self._position)
        end = len(self._text) if end < 0 else end
        line = self._text[self._position : end]
        self._position = end + 1
        return line.rstrip("\r")


class Streams:
    """The numbered handles of a running command: 0 is input, the others are outputs."""

    def __init__(self, source: Source, out: Sink, err: Sink) -> None:
        self.source = source
        self.sinks: dict[int, Sink] = {1: out, 2: err}

    def copy(self) -> Streams:
        """Return a copy of the handles, which can be redirected without affecting the original."""
        twin = Streams(self.source, self.sinks[1], self.sinks[2])
        twin.sinks.update(self.sinks)
        return twin

    @property
    def out(self) -> Sink:
        """Standard output (handle 1)."""
        return self.sinks[1]

    @property
    def err(self) -> Sink:
        """Standard error (handle 2)."""
        return self.sinks[2]
