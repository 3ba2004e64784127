# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Without the callback, the last task of ansible-playbook gives the result and the next step."""

import os
import subprocess
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SINGLE
from ansible_collections.mailops.exchange.tests.support.estates.without_defaults import unaided
from ansible_collections.mailops.exchange.tests.support.playbooks.example_site import CLUSTER_EXAMPLE, ExampleSite
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import (
    LIMIT,
    ROOT,
    TOOLS,
    serving,
    two_nodes,
)


def test_the_only_server_does_not_come_back_from_its_restart(tmp_path: Path) -> None:
    estate = {**SINGLE, "speed": 0, "settings": {"mailops_exchange_verify_package": "size"}}
    (tmp_path / "ansible.cfg").touch()
    environment = {**os.environ, "ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg")}
    with serving(tmp_path, estate, [{"host": "ex2", "on": "restart", "do": "stay_down"}]) as lab:
        command = [str(TOOLS / "ansible-playbook"), "-i", str(lab.inventory), "mailops.exchange.apply"]
        done = subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=LIMIT, check=False
        )
    last_task = done.stdout.rpartition("\nTASK [")[2]
    assert done.returncode == 2, last_task
    assert "CHANGE RECORD" not in done.stdout, last_task
    for words in ("NO MAIL: ex2", "OUT OF SERVICE: ex2", "Next step: Bring ex2 up"):
        assert words in last_task


def test_the_cluster_of_the_guide_without_its_ansible_cfg(tmp_path: Path) -> None:
    environment = {"ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache/tree")}
    stated = "stated='Rossi: release_notes organisation_right'"
    with serving(tmp_path, unaided(two_nodes(logon="typed", content_filter=False))) as lab:
        site = ExampleSite(ROOT / "examples" / CLUSTER_EXAMPLE, tmp_path / "site", lab, environment)
        site.run("rm ansible.cfg && sha256sum E3SP2ENG.EXE >E3SP2ENG.sha256")
        output = site.run(f'ansible-playbook -k -i inventory.yml mailops.exchange.apply -e "{stated}"')
        last_task = output.rpartition("\nTASK [")[2]
        command = last_task.partition("Next:\n")[2].partition("\n")[0]
        site.run(command)

    assert "Service Pack 2: done on n1, n2" in last_task
    assert "full backup due" in last_task
    assert "mailops.exchange.verify" in command
    assert "plan.html" not in output
