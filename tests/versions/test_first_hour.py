# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory of the docs and the README's commands, one after the other.

What differs between releases of ansible-core is mostly how templates are evaluated, so every playbook is run.
"""

import os
import subprocess
from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, serving
from ansible_collections.mailops.exchange.tests.versions.documented_site import ESTATE, as_the_docs_say

COMMANDS = ("doctor", "preflight", "plan", "apply --check", "apply", "verify")


def test_the_first_hour(tmp_path: Path) -> None:
    environment = {**os.environ, "PATH": f"{TOOLS}:{os.environ['PATH']}", "no_proxy": "*"}
    environment |= {"ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record"}
    with serving(tmp_path, ESTATE) as lab:
        as_the_docs_say(tmp_path, yaml.safe_load(lab.inventory.read_text(encoding="utf-8")))
        for command in COMMANDS:
            playbook, *arguments = command.split()
            done = subprocess.run(
                [str(TOOLS / "ansible-playbook"), "-i", "inventory.yml", f"mailops.exchange.{playbook}", *arguments],
                cwd=tmp_path,
                env=environment,
                capture_output=True,
                text=True,
                timeout=LIMIT,
                check=False,
            )
            assert done.returncode == 0, f"{command}: {done.stdout[-6000:]}{done.stderr[-3000:]}"
            assert "Traceback" not in done.stdout + done.stderr
