# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's cmdlets on an estate, called directly instead of over the network."""

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.estate.rules import check_rules
from ansible_collections.mailops.exchange.lab.estate.yaml_lines import Document
from ansible_collections.mailops.exchange.lab.powershell.cmdlets import bind
from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem
from ansible_collections.mailops.exchange.lab.powershell.estate import organizations
from ansible_collections.mailops.exchange.lab.world import World


def estate(**written: Any) -> dict[str, Any]:
    """Complete an estate that never waits. Mistakes in it raise an AssertionError."""
    completed = complete({"speed": 0, "update": "exchange-2026-10-su", **written})
    mistakes = check_rules(Document(Path("estate.yml"), written, {}), completed)
    assert not mistakes, "\n".join(mistakes)
    return completed


class Shell:
    """Exchange Management Shell on the first server of an estate. The referee watches as in a rehearsal."""

    def __init__(self, world: World, faults: list[dict[str, Any]] | None = None) -> None:
        self.world = world
        self.world.faults.load(faults or [])
        made = organizations(world)
        self.organization = next(iter(made.values()))
        world.referee.today.begin(made.values())
        self.here = next(iter(self.organization.servers.values()))

    def __call__(self, cmdlet: str, **parameters: Any) -> list[Mapping[str, Any]]:
        """Run a cmdlet, and return the properties of its output objects. Raises Problem."""
        self.organization.refresh()
        known, given = bind(cmdlet, list(parameters.items()), self.here)
        rows = []
        for thing in known.run(self.organization, self.here, given):
            if isinstance(thing, Problem):
                raise thing
            rows.append(thing.properties)
        return rows

    def change(self, change: Callable[[], object]) -> None:
        """Change the estate as a call from outside would."""
        call = self.world.begin_call("ex1", "shell", "a cmdlet")
        self.organization.refresh()
        change()
        self.world.end_call(call, 0, True)

    def passes(self, seconds: float) -> None:
        """Let time pass."""
        self.world.clock.sleep(seconds)
        self.organization.refresh()
