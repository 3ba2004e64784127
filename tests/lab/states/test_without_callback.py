# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Without the callback, the failure of the last task says who has no mail, who is out, and the next step."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SINGLE
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, serving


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
    assert (done.returncode, "CHANGE RECORD" in done.stdout) == (2, False), last_task
    for words in ("NO MAIL: ex2", "OUT OF SERVICE: ex2", "Next step: Bring ex2 up"):
        assert words in last_task
