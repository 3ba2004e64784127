# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Set up AWX as its guide says, with the variables that the guide shows."""

import os
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.awx_jobs import TOOLS, User
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT
from ansible_collections.mailops.exchange.tests.support.services.awx_api import TOKEN, Awx

GUIDE = ROOT / "docs/awx.md"
MODULES = ROOT / ".cache/tree/ansible_collections/awx/awx"
SECRET = "Zirkel-17"
MANAGERS = "Change managers"
APPROVER = User("maria", MANAGERS)
OPERATOR = User("otto", "Service desk")
ADMINISTRATOR = User("anna", "Exchange administrators")
USERS = {"approvers": APPROVER, "operators": OPERATOR, "administrators": ADMINISTRATOR}
NEEDS_MODULES = pytest.mark.skipif(not MODULES.exists(), reason="the collection awx.awx could not be fetched")


def of_the_guide(heading: str = "awx.yml") -> dict[str, Any]:
    """Return the variables below a comment in the guide."""
    text = GUIDE.read_text(encoding="utf-8")
    shown = yaml.safe_load(text.partition(f"# {heading}\n")[2].partition("```")[0])
    assert isinstance(shown, dict)
    if "awx_setup_accounts" in shown:
        shown["awx_setup_accounts"] |= {"setup_password": SECRET, "share_password": SECRET}
        shown["awx_setup_directory"]["password"] = SECRET
    return shown


def add_notifications(awx: Awx) -> None:
    """Create the notification templates that the guide names, unless they exist."""
    for name in sorted({name for names in of_the_guide()["awx_setup_notifications"].values() for name in names}):
        if not awx.find("notification_templates", {"name": name}):
            awx.add("notification_templates", name=name, organization=1)


def set_up(awx: Awx, folder: Path, settings: dict[str, Any], *, well: bool = True) -> str:
    """Run the playbook as in the guide, and return its output."""
    (folder / "awx.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")
    done = subprocess.run(
        [str(TOOLS / "ansible-playbook"), "-i", "localhost,", "mailops.exchange.awx", "-e", f"@{folder}/awx.yml"],
        env={
            **os.environ,
            "CONTROLLER_HOST": awx.address,
            "CONTROLLER_OAUTH_TOKEN": TOKEN,
            # This callback prints the totals of changes.
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
            "no_proxy": "127.0.0.1",
        },
        capture_output=True,
        text=True,
        check=False,
        timeout=LIMIT,
    )
    assert (done.returncode == 0) is well, done.stdout
    assert SECRET not in done.stdout + done.stderr
    return done.stdout
