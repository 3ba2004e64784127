# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In any weather, a run ends as in calm weather: without additional steps or violations."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.estates.example_estates import EXAMPLES, ONLY_REHEARSED
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

WEATHERS = range(101, 131)


def roll(folder: Path, estate: dict[str, Any], name: str, weather: int, **options: Any) -> None:
    """Update an estate, and check that the run succeeds without violations."""
    with bench(estate, folder, weather=weather, imitated=True, **options) as lab:
        run = lab.run()
        befell = dict(lab.world.befell)
        print(f"WEATHER {name} {weather}: {run.outcome}, {len(run.calls)} calls, {befell}")
        assert run.outcome == "done", run.record["problems"]
        assert lab.world.referee.report()["violations"] == [], befell
        assert lab.lab.trouble == [], befell
        assert befell


@pytest.mark.explore(release=["2003 cluster-101", "today's server-27123"])
@pytest.mark.parametrize("weather", [*WEATHERS, 27123])
@pytest.mark.parametrize("topology", topologies.ESTATES)
def test_a_topology(tmp_path: Path, topology: str, weather: int) -> None:
    """Topologies are updated without a network."""
    estate = complete({"speed": 0, **topologies.ESTATES[topology]})
    side_by_side, extra = topology in topologies.SIDE_BY_SIDE, topologies.extra(topology)
    roll(tmp_path, estate, topology, weather, extra=extra, side_by_side=side_by_side)


@pytest.mark.explore(release=["edge-101"])
@pytest.mark.parametrize("weather", WEATHERS)
@pytest.mark.parametrize("example", [name for name in EXAMPLES if not name.startswith(ONLY_REHEARSED)])
def test_an_example(tmp_path: Path, example: str, weather: int) -> None:
    """Examples are updated over the network, where connections are closed and logons are repeated."""
    estate = load_estate(ESTATES / f"{example}.yml") | {"speed": 0}
    estate["operator"] = {**(estate["operator"] or {}), "upgrades_virtual_servers": False}
    roll(tmp_path, estate, example, weather, extra=topologies.BY_TOOL, wire=True)
