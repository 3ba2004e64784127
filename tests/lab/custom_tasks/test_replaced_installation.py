# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Custom tasks that replace the step install_update are part of the run, and not somebody else's Setup."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

TASKS = [
    {"mailops.exchange.update_install": {"update": "{{ exchange_roll_step.object }}", "verify": "size"}},
    {"ansible.builtin.include_role": {"name": "mailops.exchange.exchange_roll", "tasks_from": "steps/install_update"}},
]
SERVERS = {
    "exchange2003-sp2": {"service_pack": 1},
    "windows2003-kb831464": {"service_pack": 1, "os_service_pack": 0},
}


@pytest.mark.parametrize(("update", "restarts"), [("exchange2003-sp2", 0), ("windows2003-kb831464", 1)])
def test_only_an_update_that_always_needs_a_restart_gets_one(update: str, restarts: int, tmp_path: Path) -> None:
    estate = {"update": update, "hosts": {"ex1": SERVERS[update]}}
    steps = {"install_update": str(write(tmp_path, "install.yml", TASKS))}
    settings = {**QUICK, "mailops_exchange_setup_method": "operator", "mailops_exchange_step_tasks": steps}
    with calm_bench(tmp_path, estate, extra=settings) as lab:
        events = []
        lab.world.observers.append(lambda kind, facts: events.append(kind))

        run = lab.run()

    assert run.outcome == "done"
    assert events.count("installer_started") == 1
    assert events.count("shutdown") == restarts
    assert "not by this run" not in str(run.record)
