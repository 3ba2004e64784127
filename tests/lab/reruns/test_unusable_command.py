# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An upgrade command that cannot run costs no mail: neither in a first run, nor in the rerun of an interrupted one."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.reruns.lasting_faults import Site, site_of, two_servers
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable, wait

SETTING = "mailops_exchange_upgrade_command"
MISTAKES = {"placeholder": 'C:\\Site\\UpgradeVirtualServer.exe "{Group}"', "two lines": "first.exe\nsecond.exe\n"}


def seconds_without_mail(site: Site) -> float:
    return sum(outage["seconds"] for outage in site.world.referee.report()["availability"].values())


def test_it_is_refused_before_any_change(tmp_path: Path) -> None:
    with site_of(tmp_path, two_servers("2003", "cluster"), {SETTING: MISTAKES["two lines"]}, imitated=False) as site:
        for playbook, check in (("ready", False), ("apply", True), ("apply", False)):
            run = site.lab.run(playbook, check=check, extra=site.settings)
            assert run.status != 0
            assert f"{SETTING} cannot run on ex2" in str(run.record["problems"])
        assert site.installed == []
        assert seconds_without_mail(site) == 0


@pytest.mark.explore(release=["placeholder"])
@pytest.mark.parametrize("mistake", MISTAKES)
def test_an_interrupted_node_returns_to_its_cluster_without_an_outage(tmp_path: Path, mistake: str) -> None:
    with site_of(tmp_path, two_servers("2003", "cluster"), imitated=False) as site:
        after(site.lab, "installer_started", 30)
        assert site.lab.run(extra=site.settings).killed
        wait(site.lab, 1800)

        rerun = site.lab.run(extra={**site.settings, SETTING: MISTAKES[mistake]})
        site.lab.settle()
        assert f"EVS1 stays online, because {SETTING} cannot run" in str(rerun.record["problems"])
        assert unavailable(site.lab) == []
        assert seconds_without_mail(site) == 0
        assert site.installed == ["ex2"]

        assert site.type("apply").run.outcome == "done"
        assert site.installed == ["ex2", "ex1"]
