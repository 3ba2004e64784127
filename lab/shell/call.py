# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The call of a program with its arguments and streams, and the table of programs."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field

from ..wording import win32_text, wording
from .streams import Streams
lazy from ..windows.host import Host
lazy from ..world import Context, World
lazy from .filesystem import Disk
lazy from .interpreter import Shell


@dataclass
class Call:
    """A call of a program or of a built-in command of cmd."""

    shell: Shell
    name: str
    raw: str  # the argument text as on the line
    argv: list[str]  # the arguments by the rules of the C run-time, without the program's name
    streams: Streams
    path: str = ""  # the program's file, if it was found as a file

    @property
    def context(self) -> Context:
        """The account, host and environment of the call."""
        return self.shell.context

    @property
    def host(self) -> Host:
        """The host that the program runs on."""
        return self.shell.context.host

    @property
    def world(self) -> World:
        """The estate."""
        return self.shell.context.world

    @property
    def disk(self) -> Disk:
        """The host's files, by paths relative to the current directory."""
        return self.shell.disk

    def out(self, text: str) -> None:
        """Write to standard output without changes."""
        self.streams.out.write(text)

    def err(self, text: str) -> None:
        """Write to standard error without changes."""
        self.streams.err.write(text)

    def line(self, text: str = "") -> None:
        """Write one or several lines to standard output with CR LF."""
        self.out(text.replace("\n", "\r\n") + "\r\n")

    def complain(self, text: str = "") -> None:
        """Write one or several lines to standard error with CR LF."""
        self.err(text.replace("\n", "\r\n") + "\r\n")

    def text(self, key: str, **values: object) -> str:
        """Return a text in the host's language."""
        return wording(self.host.language, key, **values)

    def win32(self, code: int) -> str:
        """Return the system message for an error code in the host's language."""
        return win32_text(self.host.language, code)

    def sleep(self, seconds: float) -> None:
        """Let simulated time pass."""
        self.shell.timer.sleep(seconds)

    def wait_until(self, predicate: Callable[[], bool], seconds: float) -> bool:
        """Wait until a condition holds, in simulated time; return whether it holds."""
        return self.shell.timer.wait_until(predicate, seconds)

    def read_input(self) -> str:
        """Return all of standard input. Hangs if nothing is sent and the input has no end."""
        self._await_input()
        return self.streams.source.read_all()

    def read_line(self) -> str | None:
        """Return a line of standard input, or None at its end. Hangs if nothing is sent and the input has no end."""
        self._await_input()
        return self.streams.source.read_line()

    def _await_input(self) -> None:
        if self.streams.source.exhausted and not self.streams.source.ends:
            self.shell.timer.hang()


Changing = bool | Callable[[Sequence[str]], bool]


@dataclass(frozen=True)
class Program:
    """A console program. ``systems``: the Windows versions that have it, or empty for all.

    ``file``: path of the program's file, for a program that is not part of Windows. It is available where the file
    exists.
    """

    name: str
    run: Callable[[Call], int]
    changing: Changing = False
    systems: frozenset[str] = field(default_factory=frozenset)
    file: str = ""

    def changes(self, argv: Sequence[str]) -> bool:
        """Return whether a call with these arguments can change the host or the cluster."""
        return self.changing(argv) if callable(self.changing) else self.changing


PROGRAMS: dict[str, Program] = {}

Finder = Callable[["Shell", str, str], Program | None]
FINDERS: list[Finder] = []


def program(
    name: str, *, changing: Changing = False, systems: Iterable[str] = (), file: str = ""
) -> Callable[[Callable[[Call], int]], Callable[[Call], int]]:
    """Register a console program under its name without ``.exe``."""

    def register(function: Callable[[Call], int]) -> Callable[[Call], int]:
        PROGRAMS[name] = Program(name, function, changing, frozenset(systems), file)
        return function

    return register


def finder(function: Finder) -> Finder:
    """Register a function that recognises files as programs: (shell, full path, argument text) -> Program or None."""
    FINDERS.append(function)
    return function
