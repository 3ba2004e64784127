# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The release of ansible-core before the first supported one lets a server run commands on the control node."""

import subprocess
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT
from ansible_collections.mailops.exchange.tests.versions.cores import ENVIRONMENTS, LEAST, REFUSED

OWN = "- {hosts: all, gather_facts: false, tasks: [mailops.exchange.exchange_info: {}]}"


@pytest.mark.parametrize("playbook", ["mailops.exchange.apply", "mailops.exchange.maintenance", "own.yml"])
def test_it_is_refused_before_the_first_task(tmp_path: Path, playbook: str) -> None:
    (tmp_path / "own.yml").write_text(OWN, encoding="utf-8")
    command = [str(ENVIRONMENTS / REFUSED / "bin" / "ansible-playbook"), "-i", "localhost,", playbook]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert done.returncode == 1
    assert done.stdout == ""
    assert f"ansible-core {REFUSED} is too old: this collection needs {LEAST} or newer." in done.stderr
