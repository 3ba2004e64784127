# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""PowerShell's remoting protocol without its transport ([MS-PSRP]), one pipeline at a time.

The numbers of a server's messages tell nothing: a process counts those of all its sessions, and Exchange's sessions
share the process of an application pool [V]. A gap shows in a message that lacks a part; if a whole response gets lost,
the connection breaks. A server sends nothing twice.
"""

import codecs
import logging
from collections.abc import Iterator, Mapping
from typing import Any

from ..hosts import libraries
from ..hosts.errors import Refused
from .output_objects import decode
from .runner import Outcome

IMPORT_ERROR: ImportError | None = None
try:
    from psrpcore import (
        ClientPowerShell,
        ClientRunspacePool,
        ErrorRecordEvent,
        PipelineStateEvent,
        PSRPPayload,
        StreamType,
        WarningRecordEvent,
    )
    from psrpcore.types import PSInvocationState, RunspacePoolState
except ImportError as error:  # reported by require(), when a shell is opened
    IMPORT_ERROR = error

PROBLEM = libraries.problem("psrpcore", IMPORT_ERROR)

# A fragment: number of the message (8 bytes), number in the message (8), flags (1), length (4), data.
_HEADER_BYTES = 21
_LAST_FRAGMENT = 2
# A message: its destination (4 bytes), its type (4), pool (16), pipeline (16), XML.
_TYPE_BYTES = slice(4, 8)
_XML_BYTES = slice(40, None)
_PIPELINE_OUTPUT = (0x00041004).to_bytes(4, "little")


class IncompleteMessage(Exception):
    """A message of the server did not arrive completely, or cannot be read."""


def require() -> None:
    """Raise Refused if psrpcore is missing, or its release does not work."""
    if PROBLEM:
        raise Refused(PROBLEM, remedy=libraries.install_remedy("psrpcore"))


class Conversation:
    """One runspace pool."""

    def __init__(self) -> None:
        """Nothing is sent yet. Raises Refused if the library is missing."""
        require()
        # Its debug messages contain everything that is sent.
        logging.getLogger("psrpcore").setLevel(logging.WARNING)
        self._pool = ClientRunspacePool()
        self._pipeline: Any = None
        self._outcome = Outcome()
        self._fragments: list[bytes] = []
        """Those of a message whose last one has not arrived."""

    @property
    def id(self) -> str:
        """The identifier of the pool and of its shell."""
        return str(self._pool.runspace_pool_id).upper()

    @property
    def is_open(self) -> bool:
        """True if the server is ready for a pipeline."""
        return bool(self._pool.state == RunspacePoolState.Opened)

    @property
    def is_broken(self) -> bool:
        """True if the server has ended the pool."""
        return self._pool.state in (RunspacePoolState.Broken, RunspacePoolState.Closed)

    def opening(self) -> bytes:
        """Return the first messages, which are part of the request for the shell."""
        self._pool.open()
        return b"".join(self._outgoing(None))

    def begin(self, cmdlet: str, parameters: Mapping[str, Any], room: int) -> tuple[str, list[bytes]]:
        """Return the identifier of a new pipeline with one cmdlet, and its message in parts that fit into ``room``."""
        self._outcome = Outcome()
        # The rest of the pool's own messages is not read.
        self._fragments = []
        self._pipeline = ClientPowerShell(self._pool)
        self._pipeline.add_command(cmdlet)
        for name, value in parameters.items():
            self._pipeline.add_parameter(name, value)
        self._pipeline.start()
        return str(self._pipeline.pipeline_id).upper(), list(self._outgoing(room))

    def _outgoing(self, room: int | None) -> Iterator[bytes]:
        while payload := self._pool.data_to_send(room):
            yield payload.data

    def read(self, data: bytes) -> Outcome:
        """Process whole fragments, and return the pipeline's output so far. Raises IncompleteMessage."""
        messages = list(self._complete_messages(data))
        try:
            for fragments in messages:
                self._process(fragments)
        except Exception as error:
            # For a message that is incomplete or no XML, the library raises exceptions of many types.
            raise IncompleteMessage(f"a response cannot be read: {type(error).__name__}") from None
        return self._outcome

    def _complete_messages(self, data: bytes) -> Iterator[list[bytes]]:
        """Yield the fragments of each message that ends in ``data``.

        Refuse a part of a fragment, and a message that lacks one: they arrive in order, one after the other [V].
        """
        remaining = memoryview(data)
        while remaining:
            end = _HEADER_BYTES + int.from_bytes(remaining[_HEADER_BYTES - 4 : _HEADER_BYTES], "big")
            if len(remaining) < max(_HEADER_BYTES, end):
                raise IncompleteMessage("a response is truncated")
            fragment = bytes(remaining[:end])
            remaining = remaining[end:]
            first = self._fragments[0] if self._fragments else fragment
            if fragment[:8] != first[:8] or int.from_bytes(fragment[8:16], "big") != len(self._fragments):
                raise IncompleteMessage("part of a response is missing")
            self._fragments.append(fragment)
            if fragment[16] & _LAST_FRAGMENT:
                yield self._fragments
                self._fragments = []

    def _process(self, fragments: list[bytes]) -> None:
        message = b"".join(fragment[_HEADER_BYTES:] for fragment in fragments)
        if message[_TYPE_BYTES] == _PIPELINE_OUTPUT:
            self._outcome.objects.append(decode(message[_XML_BYTES].removeprefix(codecs.BOM_UTF8)))
            return
        self._pool.receive_data(PSRPPayload(b"".join(fragments), StreamType.default, None))
        while event := self._pool.next_event():
            self._handle_event(event)

    def _handle_event(self, event: Any) -> None:
        outcome = self._outcome
        if isinstance(event, ErrorRecordEvent):
            outcome.errors.append(event.record)
        elif isinstance(event, WarningRecordEvent):
            outcome.warnings.append(str(event.record.Message))
        elif isinstance(event, PipelineStateEvent) and event.state != PSInvocationState.Running:
            outcome.ended = True
            outcome.failed = event.state != PSInvocationState.Completed
            if event.reason is not None:
                # The error that has ended the pipeline says more than those before it.
                outcome.errors.insert(0, event.reason)
            self._pipeline.close()
