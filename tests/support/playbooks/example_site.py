# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's copy of a folder of ``examples``, whose commands reach a lab."""

import json
import os
import shlex
import shutil
import subprocess
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import DOWNLOADS, PASSWORD
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, PLUMBING, Serving, write

EXAMPLES_PAGE = "examples/README.md"
CLUSTER_EXAMPLE = "exchange2003-cluster"
_OF_A_HOST = ("ansible_host", "ansible_port", "mailops_exchange_smb_port", "mailops_exchange_netbios_name")


class ExampleSite:
    """The copy in ``folder``. ``environment`` says where Ansible and the collection are."""

    def __init__(self, example: Path, folder: Path, lab: Serving, environment: dict[str, str]) -> None:
        self.folder = shutil.copytree(example, folder)
        self._lab = lab
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "MAILOPS_"))}
        self._environment = inherited | {"ANSIBLE_HOME": str(folder.with_name("ansible-home"))} | environment
        self._environment |= {"PWD": str(folder), "no_proxy": "*"}
        for package in (lab.out / DOWNLOADS).glob("*"):
            shutil.copy(package, folder)
        self._lead_to_lab()

    def _lead_to_lab(self) -> None:
        """Override the example's addresses and account with the lab's, and add its ports and its clock."""
        groups = yaml.safe_load(self._lab.inventory.read_text(encoding="utf-8"))["all"]["children"]
        shared = ["ansible_user", *(f"mailops_exchange_{name}" for name in PLUMBING)]
        (inventory,) = [*self.folder.glob("inventory.yml"), *self.folder.glob("inventories/*/hosts.yml")]
        beside = inventory.parent
        if any("mailops_exchange_directory" in file.read_text(encoding="utf-8") for file in beside.rglob("*.yml")):
            shared.append("mailops_exchange_directory")
        for group_name, group in groups.items():
            variables = {name: value for name, value in group["vars"].items() if name in shared}
            file = beside / "group_vars" / f"{group_name}.yml"
            of_example = yaml.safe_load(file.read_text(encoding="utf-8")) if file.exists() else {}
            # The lab has no Kerberos.
            write(file.parent, file.name, of_example | variables | {"ansible_psrp_auth": "ntlm"})
            for host, own in group["hosts"].items():
                write(beside / "host_vars", f"{host}.yml", {name: own[name] for name in _OF_A_HOST if name in own})

    def run(self, command: str, status: int = 0) -> str:
        """Type a command, answer its prompts for password and name, and return the output that its user would see."""
        password = f" --connection-password-file {shlex.quote(str(self._lab.out / PASSWORD))} "
        line = command.replace(" -k ", password)
        line = line.replace(".confirm ", ".confirm -e who=Rossi ").replace("YOUR NAME", "Rossi")
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        done = subprocess.run(
            ["bash", "-c", line], cwd=self.folder, env=self._environment, text=True, timeout=LIMIT, check=False, **pipes
        )
        with self.folder.with_name("terminal.txt").open("a", encoding="utf-8") as terminal:
            print(f"$ {command}\n{done.stdout}", file=terminal)
        assert done.returncode == status, done.stdout
        return done.stdout.replace(password, " -k ")

    def read_record(self) -> dict[str, Any]:
        """Return the change record."""
        return json.loads((self.folder / "mailops-exchange-record/record.json").read_text(encoding="utf-8"))

    def assert_updated(self, *hosts: str) -> dict[str, Any]:
        """Check that the run is done, and that the ended lab has seen these installations. Return its report."""
        referee = json.loads((self._lab.out / "referee.json").read_text(encoding="utf-8"))
        assert self.read_record()["outcome"] == "done"
        assert referee["violations"] == []
        assert referee["installations"] == {host: hosts.count(host) for host in hosts}
        return referee
