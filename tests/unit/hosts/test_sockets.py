# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names with several addresses, and responses without an end."""

import socket
import time
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from itertools import count
from threading import Thread
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import diagnosis, sockets
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.sockets import connect, reachable_address

DEAD = "127.9.9.8"
LIVE = "127.9.9.9"


@pytest.fixture
def port(monkeypatch: pytest.MonkeyPatch) -> Iterator[int]:
    """Yield a port to which the name ``ex1`` leads at two addresses, of which the first one takes nobody."""
    usual = socket.getaddrinfo

    def resolve(name: Any, *more: Any, **options: Any) -> Any:
        names = (DEAD, LIVE) if name == "ex1" else (name,)
        return [each for one in names for each in usual(one, *more, **options)]

    with ExitStack() as opened:
        dead, live = (opened.enter_context(socket.socket()) for unused in range(2))
        live.bind((LIVE, 0))
        found: int = live.getsockname()[1]
        dead.bind((DEAD, found))
        live.listen()
        dead.listen(0)
        # Its queue is full from now on.
        for unused in range(4):
            waiting = opened.enter_context(socket.socket())
            waiting.setblocking(False)
            waiting.connect_ex((DEAD, found))
        Thread(target=_talk, args=(live,), daemon=True).start()
        monkeypatch.setattr(socket, "getaddrinfo", resolve)
        yield found


def _talk(server: socket.socket) -> None:
    """Send everybody a response without an end."""
    while True:
        try:
            connection = server.accept()[0]
        except OSError:
            return
        with suppress(OSError):
            while True:
                connection.sendall(b".")
                time.sleep(0.01)


def test_the_address_that_responds_is_used_and_the_other_one_is_reported(
    port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    answers = []
    try_all = sockets.try_all_addresses
    with monkeypatch.context() as patch:
        patch.setattr(
            sockets,
            "try_all_addresses",
            lambda *given: (answers.append(answer) or answer for answer in try_all(*given)),
        )
        assert reachable_address("ex1", port, 60) == LIVE
    assert answers == [(LIVE, 0)], "nobody waits for the other one"
    found = diagnosis.check_port("ex1", port, "WinRM", timeout=0.3)
    assert found.result == "warning"
    assert DEAD in found.seen
    assert LIVE not in found.seen
    assert diagnosis.check_port(DEAD, port, "WinRM", timeout=0.3).result == "failed"


def test_a_response_that_does_not_end_is_given_up(port: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each piece comes in time, so that the timeout of the socket never counts."""
    monkeypatch.setattr(sockets, "time", SimpleNamespace(monotonic=count(step=50).__next__))
    with connect("ex1", port, 120) as connection, pytest.raises(TimeoutError, match="does not end"):
        connection.makefile("rb").read()
