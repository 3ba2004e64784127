# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings beside an importing playbook are found with each release's own loader, vaults and templates."""

import os
import re
import subprocess
from pathlib import Path

from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, serving, write
from ansible_collections.mailops.exchange.tests.versions.documented_site import ESTATE

LOCKED = VaultLib().encrypt("a: b", VaultSecret(b"Zirkel"))
FILES = {
    "a-vault.yml": LOCKED,
    "b-value.yml": b"mailops_exchange_update: !vault |\n  " + LOCKED.replace(b"\n", b"\n  "),
    "c-window.yml": b"day: Saturday\nmailops_exchange_start_after: '{{ day }} 22:17'\nmailops_exchange_rehearsed: no",
    "d-notepad.yml": "mailops_exchange_stop_after: +6h\r\n".encode("utf-16"),
    "e-overridden.yml": b"mailops_exchange_hosts: pilot",
}


def test_the_refusal_names_exactly_what_is_lost(tmp_path: Path) -> None:
    project = tmp_path / "project"
    variables = project / "group_vars/exchange_servers"
    variables.mkdir(parents=True)
    for name, content in FILES.items():
        (variables / name).write_bytes(content)
    on_import = {"mailops_exchange_rehearsal": "{{ dry }}", "mailops_exchange_hosts": "exchange_servers"}
    write(project, "site.yml", [{"import_playbook": "mailops.exchange.apply", "vars": on_import}])

    with serving(tmp_path, ESTATE) as lab:
        done = subprocess.run(
            [TOOLS / "ansible-playbook", "-i", lab.inventory, "site.yml"],
            cwd=project,
            env={**os.environ, "no_proxy": "*"},
            capture_output=True,
            text=True,
            timeout=LIMIT,
            check=False,
        )

    output = " ".join((done.stdout + done.stderr).split())
    assert done.returncode == 2, output
    assert set(re.findall(r"does not get mailops_exchange_(\w+) from", output)) == {
        "start_after",
        "stop_after",
        "update",
    }
    assert "A variable in mailops_exchange_rehearsal" in output
    assert "is a vault that this run cannot open" in output
    assert "22:17" not in output
