# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers without remote PowerShell are updated as all others, by their own Exchange Management Shell."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

LOCAL = {"mailops_exchange_cmdlets": "local"}


def without_remote_shell(name: str) -> dict[str, Any]:
    estate = {**load_estate(ESTATES / f"{name}.yml"), "speed": 0}
    for host in estate["hosts"].values():
        host["remote_shell"] = False
    return estate


@pytest.mark.explore(release=["dag", "edge"])
@pytest.mark.parametrize("name", ["dag", "exchange_se", "exchange_cu", "edge"])
def test_a_whole_run(tmp_path: Path, name: str) -> None:
    with bench(without_remote_shell(name), tmp_path, extra=LOCAL) as lab:
        check = lab.run(check=True) if name == "exchange_se" else None
        assert check is None or check.outcome == "planned", check.record["problems"]
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert check is None or run.steps == check.steps
        # These runs do not close the last connection, so its shell has to end by itself.
        lab.world.clock.sleep(1000)
        assert lab.world.referee.report()["violations"] == []
        for host in lab.world.hosts.values():
            left = [each.image for each in host.processes if each.image == "powershell.exe"]
            assert left == []
            assert [name for name in host.tasks if "cmdlets" in name] == []
