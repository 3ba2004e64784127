# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replay the SMB and RPC services of a server from its capture.

They are those of a simulated host, which `replay_host` builds from the answers. A simulated host answers every request,
so this module first checks whether the capture has an answer.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from ..errors import Win32Error
from ..protocols.ntlm import Accounts
from ..protocols.smb_server import SmbServer
from ..shell.run import Result
from ..windows.scratch import SERVICES, is_scratch
from ..world import Context
from . import replay_console
from .replay_book import Book
from .replay_defaults import is_absent
from .replay_host import ReplayedHost, make_host

ACCESS_DENIED = 5
NO_ANSWER = 1359
"""ERROR_INTERNAL_ERROR [V, Microsoft's system error codes], which no client takes for an answer."""
_NAMES = re.compile(r"(lsarpc lookupsids) .*")
_PATHS = re.compile(r"[a-z]:\\\S+")
_OF_THE_JOB = re.compile(r"@?echo |ver >nul|setlocal |ren |>\S+ echo |%COMSPEC% ", re.IGNORECASE)
"""Commands that a client adds to its requests to run them and to separate their answers."""


class ReplayedCalls(SmbServer):
    """A server that answers SMB and RPC requests from its capture."""

    def __init__(
        self, book: Book, server: str, passwords: dict[str, str], accounts: Accounts, trouble: Callable[[], None]
    ) -> None:
        """Build the host. `server` is its name in the capture."""
        self.book = book
        self.server = server
        host = make_host(book, server, passwords, self._miss)
        self._replayed: ReplayedHost = host
        host.world.batch_line = self._line
        super().__init__(host.world, host, accounts, trouble)

    def _miss(self, question: str) -> Win32Error:
        self.book.miss(self.server, question)
        return Win32Error(NO_ANSWER, question)

    @contextmanager
    def call(self, text: str, *, changes: bool) -> Iterator[None]:
        """Allow a request that the capture answers, or that a client needs to run a line. Raises Win32Error."""
        plain = _NAMES.sub(r"\1", text.casefold())
        if changes:
            raise Win32Error(ACCESS_DENIED, text)
        if plain in self._replayed.faults:
            raise Win32Error(self._replayed.faults[plain], text)
        if plain in self._replayed.answered:
            yield
        elif SERVICES in plain or any(is_scratch(path) for path in _PATHS.findall(plain)):
            with super().call(text, changes=False):
                yield
        elif is_absent(plain):
            self.book.miss(self.server, text)
            with super().call(text, changes=False):
                yield
        else:
            raise self._miss(text)

    def _line(self, context: Context, line: str) -> Result | None:
        """Return the answer to a line of a batch file, or None if the line only serves the others."""
        asked = line.replace("%%", "%").strip()
        if self.book.program(self.server, asked) is None and (not asked or _OF_THE_JOB.match(asked)):
            return None
        code, out, err, _unused_at = replay_console.run(self.book, self.server, asked)
        return Result(code, out, err, changing=False)
