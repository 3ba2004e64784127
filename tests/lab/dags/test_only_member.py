# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The only member of a DAG keeps the role of Primary Active Manager."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.modern import dag
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench

SETTINGS = {**QUICK, "mailops_exchange_copies_left": 0}


def one_member(product: str, update: str) -> dict[str, Any]:
    estate = dag(1, product)
    estate["dags"]["DAG1"]["witness"] = None
    return {**estate, "update": update}


@pytest.mark.explore(release=["se"])
@pytest.mark.parametrize(
    ("product", "update"), [("se", "exchange-2026-10-su"), ("2013", "exchange-2023-03-su")], ids=["se", "2013"]
)
def test_the_only_member_is_updated(tmp_path: Path, product: str, update: str) -> None:
    with calm_bench(tmp_path, one_member(product, update), extra=SETTINGS) as lab:
        assert lab.run().outcome == "done"
        assert lab.world.referee.report()["violations"] == []
        assert unavailable(lab) == []


def test_a_rerun_finishes_the_only_member(tmp_path: Path) -> None:
    with calm_bench(tmp_path, one_member("se", "exchange-2026-10-su"), extra=SETTINGS) as lab:
        after(lab, "installer_started", 30)
        killed = lab.run()
        assert killed.killed
        assert lab.run(saved=[killed.record]).outcome == "done"
        assert lab.world.referee.report()["violations"] == []
