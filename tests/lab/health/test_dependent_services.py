# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service of a third party stops with the service of Exchange that it depends on."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage

HOTFIXES = {
    "2003": {"update": "exchange2003-kb912442", "service_pack": 2},
    "5.5": {"update": "exchange55-kb894689", "service_pack": 4},
}


def build(stage: Stage, version: str, **fax: object) -> None:
    server = {
        "service_pack": HOTFIXES[version]["service_pack"],
        "services": {"Fax": {"needs": ["MSExchangeIS"], **fax}},
    }
    stage.build(server, names=("ex1",), update=HOTFIXES[version]["update"])


@pytest.mark.parametrize("version", HOTFIXES)
@pytest.mark.parametrize("state", ["running", "stopped"])
def test_it_is_as_before_after_the_update(tmp_path: Path, version: str, state: str) -> None:
    with Stage(Topology(version, "single"), tmp_path) as stage:
        build(stage, version, state=state, start_type="manual")
        run = stage.run()

        assert run.outcome == "done"
        assert stage.hosts["ex1"].services["Fax"].state == state
        assert "Fax" not in str(run.record["due"])


def test_one_that_does_not_start_is_named_and_stops_no_run(tmp_path: Path) -> None:
    with Stage(Topology("2003", "single"), tmp_path) as stage:
        build(stage, "2003")
        stage.fault(stage.hosts["ex1"], "start Fax")
        run = stage.run()

        assert run.outcome == "done"
        assert "Fax ran before the update, but is not running now" in str(run.record["due"])
