# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Another administrator, who suspends database copies while an update is running.

An active copy cannot be suspended, so the administrator waits until it is passive.
"""

from typing import Any

from .copies import Copy, Database
lazy from ..world import World
lazy from .organization import Organization

COMMENT = "Suspended by another administrator"


class Administrator:
    """An administrator who suspends the copies that the estate's faults name, in one organisation."""

    def __init__(self, world: World, organization: Organization) -> None:
        self._world = world
        self._organization = organization
        self._wanted: list[tuple[Database, Copy]] = []
        world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "down" and facts["cause"] == "shutdown":
            while fault := self._world.faults.take("restart", host=facts["host"].name, do="suspend_copy"):
                self._wanted.append(self._find(fault.settings["copy"]))
        if kind in ("down", "database_back"):
            waiting = self._wanted
            self._wanted = [each for each in waiting if each[0].server == each[1].server]
            for database, copy in waiting:
                if database.server != copy.server:
                    self._suspend(database, copy)

    def _find(self, wanted: str) -> tuple[Database, Copy]:
        name, _slash, holder = wanted.rpartition("/")
        server = self._world.hosts[holder].computer_name
        database = next(each for each in self._organization.databases if each.name == name)
        copy = database.copy_on(server)
        assert copy is not None
        return database, copy

    def _suspend(self, database: Database, copy: Copy) -> None:
        copy.suspend(COMMENT)
        host = next(each for each in self._world.hosts.values() if each.computer_name == copy.server)
        self._world.changed()
        self._world.emit("suspended_by_others", host=host, database=database.name)
