# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files and commands of docs/cu-prerequisites.md prepare a DAG for a cumulative update."""

import shutil
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.lab.recipes.pages import commands, problems, run_command
from ansible_collections.mailops.exchange.tests.lab.recipes.windows_modules import windows_modules
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT

PAGE = "cu-prerequisites.md"
LACKS = {"ex1": ["vc14", "url_rewrite", "framework"], "ex2": ["url_rewrite"], "ex3": []}


def estate() -> dict[str, Any]:
    hosts = {name: {"product": "2019", "build": "15.2.1544.25", "lacks": [*lacks]} for name, lacks in LACKS.items()}
    dag = {"members": [*LACKS], "databases": {"DB01": {"copies": [*LACKS]}}}
    update = {"update": "exchangese-cu1", "directory": {"prepared_for": "exchangese-cu1"}}
    return complete({"speed": 0, "hosts": hosts, "dags": {"DAG1": dag}, **update})


def copy_files(folder: Path) -> dict[str, object]:
    """Copy the files of the example, and return the setting that lists the catalogue file."""
    site = shutil.copytree(ROOT / "examples/cu-prerequisites", folder / "site")
    return {"mailops_exchange_catalogue": [str(folder / CATALOGUE), str(site / "site-updates.yml")]}


def test_each_member_gets_what_it_lacks_also_after_a_failed_installer(tmp_path: Path) -> None:
    ready, apply = commands(PAGE)
    with bench(estate(), tmp_path, extra=QUICK) as lab, windows_modules(lab) as windows:
        settings = copy_files(tmp_path)
        together = lab.run("ready", extra=settings | {"mailops_exchange_update": "cu-prerequisites,exchangese-cu1"})
        assert "the check prerequisites fails on ex1, ex2" in together.record["readiness"]["fix"]
        answer = run_command(lab, ready, settings)
        assert answer.status == 0, problems(answer)
        assert windows.installed == [], problems(answer)

        # Exchange's services are stopped when this installer fails.
        windows.failing = {"framework"}
        failed = run_command(lab, apply, settings)
        assert failed.outcome == "stopped"
        assert unavailable(lab) == []
        assert "unexpected rc" in problems(failed)

        windows.failing = set()
        rerun = run_command(lab, apply, settings)
        assert rerun.outcome == "done", problems(rerun)
        assert unavailable(lab) == [], problems(rerun)
        expected = [(name, word, "out_of_service") for name, lacks in LACKS.items() for word in lacks]
        assert sorted(windows.installed) == sorted(expected)
        assert not any(host.pending_restart for host in lab.world.hosts.values())
        assert "ex3" not in {step["host"] for step in answer.plan["steps"] if step["step"] == "install_update"}

        checks = lab.run("preflight", extra=settings).record["gates"]
        assert {row["result"] for row in checks if row["id"] == "prerequisites"} == {"passed"}
        assert lab.world.referee.report()["violations"] == []
