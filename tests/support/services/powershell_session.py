# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange messages with one session of a PowerShell process, in fragments of its remoting protocol.

They are sent as lines of XML that contain base64 [V: PowerShell's source, seen in 7.6].
"""

import base64
import re
import socket
import threading
from collections import deque
from collections.abc import Callable
from contextlib import suppress

POOL = ""
"""Target of messages that belong to no pipeline."""
NOBODY = "00000000-0000-0000-0000-000000000000"
PACKET = re.compile(r"<(\w+)(?: Stream='\w+')? PSGuid='([^']*)'(?: />|>([^<]*)</Data>)")
_HEAD = 21
_FIRST = 1
_LAST = 2
_PIPELINE_STATE = (0x41006).to_bytes(4, "little")
#: Seconds until an acknowledgement. This is a timeout of the test, not a measurement.
_LIMIT = 20.0


class Session:
    """One session. Its output waits in a queue for each target, and ``changed`` signals anything new."""

    def __init__(self, connection: socket.socket, ended: Callable[[], object]) -> None:
        self.changed = threading.Condition()
        self.queues: dict[str, deque[bytes]] = {}
        self.ended: set[str] = set()
        """Pipelines whose last message is in their queue."""
        self.numbers: list[int] = []
        """Numbers of the messages, in order."""
        self.gone = False
        self._connection, self._when_ended = connection, ended
        self._acknowledged: set[tuple[str, str]] = set()
        self._ending = False
        threading.Thread(target=self._listen, daemon=True).start()

    def begin(self, target: str) -> None:
        """Announce a pipeline."""
        self._ask("Command", target)

    def send(self, target: str, data: bytes) -> None:
        """Forward data from a client."""
        text = base64.b64encode(data).decode()
        self._deliver("Data", target, f"<Data Stream='Default' PSGuid='{target.lower() or NOBODY}'>{text}</Data>")

    def stop(self, target: str) -> None:
        """End a pipeline."""
        self._ask("Signal", target)

    def end(self) -> None:
        """End the session with everything that it runs. The process accepts the next one."""
        with suppress(OSError):
            self._connection.shutdown(socket.SHUT_RDWR)

    def _ask(self, kind: str, target: str) -> None:
        self._deliver(kind, target, f"<{kind} PSGuid='{target.lower() or NOBODY}' />")

    def _deliver(self, kind: str, target: str, line: str) -> None:
        """Write a line, and wait for its acknowledgement.

        PowerShell hands each line to a pool of threads [V: its OutOfProcServerMediator.cs]. Without the wait, the input
        of a pipeline could overtake the message that creates the pipeline, and be lost.
        """
        acknowledgement = f"{kind}Ack", target
        with self.changed:
            self._acknowledged.discard(acknowledgement)
        with suppress(OSError):
            self._connection.sendall(line.encode() + b"\n")
        with self.changed:
            self.changed.wait_for(lambda: acknowledgement in self._acknowledged or self.gone, _LIMIT)

    def _listen(self) -> None:
        with suppress(OSError), self._connection, self._connection.makefile("rb") as lines:
            for line in lines:
                found = PACKET.match(line.decode().strip())
                if found is None:
                    continue
                target = POOL if found[2] == NOBODY else found[2].upper()
                with self.changed:
                    if found[1] == "Data":
                        self._take(target, base64.b64decode(found[3]))
                    else:
                        self._acknowledged.add((found[1], target))
                    self.changed.notify_all()
        with self.changed:
            self.gone = True
            self.changed.notify_all()
        self._when_ended()

    def _take(self, target: str, data: bytes) -> None:
        while data:
            length = _HEAD + int.from_bytes(data[_HEAD - 4 : _HEAD], "big")
            fragment, data = data[:length], data[length:]
            self.queues.setdefault(target, deque()).append(fragment)
            if fragment[16] & _FIRST:
                self.numbers.append(int.from_bytes(fragment[:8], "big"))
                # Of a pipeline, only the last state is sent.
                self._ending = fragment[_HEAD + 4 : _HEAD + 8] == _PIPELINE_STATE
            if fragment[16] & _LAST and self._ending:
                self.ended.add(target)
                self._ending = False
