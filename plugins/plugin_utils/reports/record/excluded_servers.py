# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what the records of earlier runs know of the servers that a limit keeps this run from reading."""

from collections.abc import Callable, Iterable
from functools import cached_property
from itertools import islice

from ..data_format import ChangeRecord

_RECORDS_READ = 5


class EarlierKnowledge:
    """Reads the latest records when they are first needed. For each server, the newest one counts."""

    def __init__(self, read_saved: Callable[[], Iterable[ChangeRecord]]) -> None:
        self._read_saved = read_saved

    @cached_property
    def _oldest_first(self) -> list[ChangeRecord]:
        return list(islice(self._read_saved(), _RECORDS_READ))[::-1]

    @property
    def has_updates(self) -> bool:
        """True if an earlier run has installed, or begun to install, an update."""
        return any(record["changed"] and record["digest"] for record in self._oldest_first)

    @cached_property
    def units(self) -> dict[str, list[str]]:
        """Server with Exchange 2003 or earlier -> it and its cluster or pool."""
        saved = (record.get("updated_together", {}) for record in self._oldest_first)
        return {host: unit for units in saved for host, unit in units.items() if unit}

    @cached_property
    def due(self) -> set[str]:
        """The servers that have not got a planned update."""
        endings = (record["closing"]["servers"] for record in self._oldest_first if record["closing"])
        missing_updates = {host: server["lacks"] for servers in endings for host, server in servers.items()}
        return {host for host, updates in missing_updates.items() if updates}
