# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The owner of the offline group is lost during a hotfix of Exchange 5.5. Its disks stay if an installer may run."""

from collections.abc import Callable
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.larger_clusters import cluster_of
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench


def test_the_other_node_gets_the_group_if_no_installer_has_started(tmp_path: Path) -> None:
    with calm_bench(tmp_path, cluster_of("5.5 hotfix", 1, 1), extra=QUICK) as lab:
        group = lab.world.clusters["mail"].groups["EVS1"]

        def fill_disk_once_offline(_kill: Callable[[], None]) -> None:
            with lab.world.clock.lock:
                if group.state != "online":
                    lab.world.mishaps.fill_disk(lab.world.hosts["n1"])

        run = lab.run(between=fill_disk_once_offline)

        assert "install_update" in [step["step"] for step in run.record["steps"] if step["status"] == "failed"]
        assert lab.world.referee.report()["installations"] == {}
        assert (group.owner, group.state) == ("N2", "online")


def test_a_running_installer_keeps_its_disks(tmp_path: Path) -> None:
    with calm_bench(tmp_path, cluster_of("5.5 hotfix", 1, 1), extra=QUICK) as lab:
        group = lab.world.clusters["mail"].groups["EVS1"]
        lab.world.observers.append(
            lambda kind, _facts: kind == "installer_started" and lab.world.mishaps.disconnect("n1", 600)
        )

        run = lab.run(extra={"mailops_exchange_install_timeout": 900})

        assert run.outcome == "stopped"
        assert group.owner == "N1"
