# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan expects the short drain where the role has it."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage


@pytest.mark.parametrize(("product", "saved_seconds"), [("2003", 240), ("2000", 0)])
def test_a_2003_pool_is_back_sooner_unless_the_site_has_a_timeout(
    tmp_path: Path, product: str, saved_seconds: int
) -> None:
    with Stage(Topology(product, "pool"), tmp_path) as stage:
        stage.build()
        usual = stage.run("plan").plan
        with_timeout = stage.run("plan", extra={"mailops_exchange_drain_timeout": 600}).plan
    assert make_schedule(with_timeout, {})["seconds"] - make_schedule(usual, {})["seconds"] == saved_seconds
    assert usual["digest"] == with_timeout["digest"]
