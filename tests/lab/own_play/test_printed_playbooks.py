# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks of the README, the manual and the roles' pages pass ansible-lint, also with its strictest profile."""

import subprocess
import sys
from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import ALL
from ansible_collections.mailops.exchange.tests.utils.role_pages import specs_of


def test_the_playbooks_that_we_print_pass_ansible_lint(tmp_path: Path) -> None:
    pages = (specs_of(role).read_text(encoding="utf-8") for role in ("exchange_dag", "exchange2003_frontend"))
    examples = [yaml.safe_load(page)["argument_specs"]["main"]["examples"] for page in pages]
    files = [tmp_path / f"playbook{number}.yml" for number in range(len(ALL) + len(examples))]
    for file, text in zip(files, [*ALL, *examples], strict=True):
        file.write_text(text, encoding="utf-8")
    command = [sys.executable, "-m", "ansiblelint", "--offline", "--strict", "--profile", "production", *files]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
