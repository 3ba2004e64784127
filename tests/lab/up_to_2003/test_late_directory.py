# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The run reads a domain controller that shows the upgrade of a virtual server late."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, ESTATES, QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench

ADVICE = "replicate Active Directory to the domain controller in mailops_exchange_directory"


def late_by(minutes: int, *, by_operator: bool) -> dict[str, Any]:
    """Return the cluster of KB 328839. Exchange writes to dc2, and the run reads dc1."""
    return ESTATES["2003 cluster"] | {
        "controllers": {"dc1": {"replicates_after": minutes}, "dc2": {}},
        "directory": {"schema_master": "dc2"},
        "operator": {"upgrades_virtual_servers": by_operator},
    }


def test_a_short_delay_is_waited_for(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with calm_bench(tmp_path, late_by(5, by_operator=True), extra=QUICK) as lab:
        run = lab.run()

        assert run.outcome == "done"
        assert ADVICE in " ".join(capsys.readouterr().out.split())


@pytest.mark.parametrize("by_operator", [True, False], ids=["operator", "command"])
def test_a_long_delay_stops_the_run_with_mail_on_the_updated_node(tmp_path: Path, by_operator: bool) -> None:
    with calm_bench(
        tmp_path, late_by(90, by_operator=by_operator), extra=QUICK if by_operator else QUICK | BY_TOOL
    ) as lab:
        group = lab.world.clusters["mail"].groups["EVS1"]

        run = lab.run()

        assert run.outcome == "stopped"
        assert (group.owner, group.state) == ("N2", "online")
        assert f"{ADVICE} {'before you rerun' if by_operator else 'first'}" in str(run.record["problems"])

        with lab.world.clock.lock:
            lab.world.clock.sleep(90 * 60)
        assert lab.run().outcome == "done"
