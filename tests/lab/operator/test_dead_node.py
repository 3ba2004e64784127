# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node of a cluster with Exchange 2003 dies during the update, and does not come back."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES
from ansible_collections.mailops.exchange.tests.lab.operator.window import window


@pytest.mark.parametrize("dead_node", ["ex1", "ex2"], ids=["the old node", "the updated node"])
def test_the_advice_is_about_that_node(tmp_path: Path, dead_node: str) -> None:
    with window(tmp_path, ESTATES["2003_cluster"], method="command") as played:
        world = played.world

        def die_during_the_upgrade(kind: str, facts: dict[str, Any]) -> None:
            if kind == "owner" and facts["group"].virtual_server and facts["cause"] == "command":
                world.clock.after(60, lambda: world.mishaps.switch_off(world.hosts[dead_node]))

        world.observers.append(die_during_the_upgrade)
        for outcome in ("stopped", "refused"):
            screen = played.type("apply")
            assert screen.run.outcome == outcome
            assert f"Bring {dead_node} up" in screen.heading
            assert "If a node does not come back" in screen.heading
            assert "leave it out" not in screen.last_lines
            assert "--limit" not in screen.command
