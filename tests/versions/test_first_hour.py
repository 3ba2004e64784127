# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory of the docs and the README's commands, one after the other, with each supported ansible-core.

`make ansible-versions` makes the environments first. What differs between releases is mostly how templates are
evaluated, so every playbook is run.
"""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.lab.support import LIMIT, serving
from ansible_collections.mailops.exchange.tests.unit.project.test_readme import files_of
from ansible_collections.mailops.exchange.tests.versions.cores import CORES, ENVIRONMENTS

ESTATE: dict[str, Any] = {"speed": 0, "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "se"}}}
COMMANDS = ("doctor", "preflight", "plan", "apply --check", "apply", "verify")
# What leads to the lab in place of a server: ports, its clock, and a logon without Kerberos.
PLUMBING = ("mailops_exchange_time_scale", "mailops_exchange_poll_interval")
SHELL = ("servers", "port", "transport")


def as_the_docs_say(folder: Path, lab: dict[str, Any]) -> None:
    """Write the files of the docs. What is of the estate comes from the lab's own inventory, its packages too."""
    files = {name: yaml.safe_load(text) for name, text in files_of("docs/inventory.md").items()}
    inventory, theirs = files["inventory.yml"]["exchange_servers"], lab["all"]["children"]["exchange_servers"]
    inventory["hosts"] = theirs["hosts"]
    given = theirs["vars"]
    account = given["lab_exchange_shell"]
    inventory["vars"] |= {name: given[name] for name in ("mailops_exchange_statements", *PLUMBING)}
    inventory["vars"]["mailops_exchange_shell"] = {name: account[name] for name in SHELL}
    # The docs ask for the newest update, and the lab has the package of this one.
    inventory["vars"]["mailops_exchange_update"] = given["mailops_exchange_update"]
    inventory["vars"]["ansible_psrp_auth"] = "ntlm"
    inventory["vars"]["ansible_user"] = inventory["vars"]["ansible_user"].replace("exadmin", "exsetup")
    (secret,) = files["group_vars/all/vault.yml"]
    files["group_vars/all/vault.yml"] = {secret: account["password"]}
    (source,) = given["mailops_exchange_catalogue"]
    files["site-updates.yml"] = yaml.safe_load(Path(source).read_text(encoding="utf-8"))
    inventory["vars"]["mailops_exchange_catalogue"].append("site-updates.yml")
    (folder / "packages").mkdir()
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(yaml.safe_dump(content), encoding="utf-8")


@pytest.mark.parametrize("core", CORES)
def test_the_first_hour(core: str, tmp_path: Path) -> None:
    tools = ENVIRONMENTS / core / "bin"
    environment = {**os.environ, "PATH": f"{tools}:{os.environ['PATH']}", "no_proxy": "*"}
    environment |= {"ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record"}
    with serving(tmp_path, ESTATE) as lab:
        as_the_docs_say(tmp_path, yaml.safe_load(lab.inventory.read_text(encoding="utf-8")))
        for command in COMMANDS:
            playbook, *arguments = command.split()
            done = subprocess.run(
                [str(tools / "ansible-playbook"), "-i", "inventory.yml", f"mailops.exchange.{playbook}", *arguments],
                cwd=tmp_path,
                env=environment,
                capture_output=True,
                text=True,
                timeout=LIMIT,
                check=False,
            )
            assert done.returncode == 0, f"{command}: {done.stdout[-6000:]}{done.stderr[-3000:]}"
            assert "Traceback" not in done.stdout + done.stderr
