# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Custom tasks make a restart that a killed run has left, and end with the original step."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.reruns.lasting_faults import site_of, two_servers
from ansible_collections.mailops.exchange.tests.support.faults.administrator import kill
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

OWN = {"mailops.exchange.host_restart": {"reason": "the site's own way"}}
ORIGINAL = {
    "ansible.builtin.include_role": {"name": "mailops.exchange.exchange_roll", "tasks_from": "steps/restart_host"}
}


@pytest.mark.parametrize(
    ("generation", "tasks"),
    [("2003", [OWN, ORIGINAL]), ("SE", [OWN, ORIGINAL]), ("2003", [ORIGINAL])],
    ids=["2003", "SE", "only the original"],
)
def test_the_server_restarts_once(tmp_path: Path, generation: str, tasks: list[object]) -> None:
    estate = two_servers(generation, server={"setup": {"minutes": 1, "exit_code": 3010}})
    del estate["hosts"]["ex2"]
    settings = {"mailops_exchange_step_tasks": {"restart_host": str(write(tmp_path, "restart.yml", tasks))}}
    with site_of(tmp_path, estate, settings, imitated=False) as site:
        events = []
        site.world.observers.append(lambda kind, facts: events.append(kind))
        site.at_first("installer_ended", lambda unused: kill(site.lab))
        assert site.lab.run(extra=site.settings).killed
        site.lab.settle()

        rerun = site.lab.run(extra=site.settings)

    assert rerun.outcome == "done"
    assert events.count("shutdown") == 1
