# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of an event log that this run has already received.

A host cannot filter its log for this interface, and a run looks back a week several times. Records never change. So
each reading fetches the new ones, and takes the others from the run's private folder on the control node.
"""

import zlib
from collections.abc import Callable, Generator, Iterator
from itertools import takewhile

from ....hosts.run_folder import RunFacts
from .event_records import Record, parse

_MIN_BYTES = 1 << 15
"""Less than this takes one call, and is not worth a file."""
_MAX_BYTES = 1 << 26
"""Older records than these are fetched each time."""


class CachedLog:
    """One reading of a log."""

    def __init__(self, run_facts: RunFacts, host: str, log: str) -> None:
        """Load what earlier readings have received."""
        self._run_facts = run_facts
        self._name = f"{host} event log {log}"
        packed = run_facts.load(self._name)
        self._earlier = zlib.decompress(packed) if packed else b""
        self._received = bytearray()
        """The newest records, without a gap."""

    def records(self, oldest: int, newest: int, fetch: Callable[[int], Iterator[Record]]) -> Generator[Record]:
        """Yield the records that the log has now, newest first. ``fetch`` yields the host's, from a number down."""
        last_known = next(parse(self._earlier), None)
        try:
            for record in fetch(newest):
                # The number alone proves nothing: a log that was cleared counts from 1 again.
                if record == last_known:
                    break
                if last_known and record.number <= last_known.number:
                    self._earlier = b""
                    last_known = None
                self._keep(record.data)
                yield record
            else:
                return

            self._keep(self._earlier)
            last_number = record.number
            # A full log overwrites its oldest records.
            for record in takewhile(lambda known: known.number >= oldest, parse(self._earlier)):
                last_number = record.number
                yield record

            if last_number > oldest:
                for older in fetch(last_number - 1):
                    self._keep(older.data)
                    yield older
        finally:
            # A short look back may have ended before the known records, which then stay.
            if len(self._received) > max(len(self._earlier), _MIN_BYTES):
                self._run_facts.save(self._name, zlib.compress(self._received, level=1))

    def _keep(self, data: bytes) -> None:
        """Append records as far as there is room. ``parse`` drops one that is cut off."""
        self._received += data[: _MAX_BYTES - len(self._received)]
