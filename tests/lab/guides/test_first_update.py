# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/first-update.md for five servers: how much they print, and how each of them ends."""

import os
import subprocess
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import (
    CONFIGURATION_WITHOUT_INVENTORY,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import (
    LIMIT,
    ROOT,
    lead_to_lab,
    serving,
    write,
)

UPDATE = "exchange-2026-10-su"
MEMBERS = ["ex1", "ex2", "ex3"]
SETUP = {"setup": {"minutes": 25}}
ESTATE: dict[str, Any] = {
    "speed": 0,
    "weather": "calm",
    "logon": "typed",
    "update": UPDATE,
    "hosts": {
        **{name: {"product": "2019", "build": "15.2.1748.24", **SETUP} for name in MEMBERS},
        **{name: {"product": "se", **SETUP} for name in ("ex4", "ex5")},
    },
    "dags": {
        "DAG1": {
            "members": MEMBERS,
            "databases": {f"DB0{at + 1}": {"copies": MEMBERS[at:] + MEMBERS[:at]} for at in range(3)},
        }
    },
}
CONFIRMED = f"update={UPDATE} backup=system_state who='A. Rossi'"
COLUMNS = 120
INSTALLATION = 10
PROMPT = 1
"""Lines of ``make install``, and of the prompt for the password."""


def test_the_first_update_prints_little_and_leads_from_command_to_command(tmp_path: Path) -> None:
    folder = tmp_path / "exchange"
    folder.mkdir()
    (folder / "ansible.cfg").write_text(CONFIGURATION_WITHOUT_INVENTORY, encoding="utf-8")
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "MAILOPS_"))}
    environment |= {"ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache/tree"), "ANSIBLE_HOME": str(tmp_path / "home")}
    environment |= {"PWD": str(folder), "no_proxy": "*"}
    shown: list[int] = []

    with serving(tmp_path, ESTATE) as lab:

        def play(playbook: str, *arguments: str, result: str, then: str, status: int = 0) -> None:
            typed = "--connection-password-file", os.path.relpath(lab.out / "connection-password", folder)
            command = ["ansible-playbook", f"mailops.exchange.{playbook}", *typed, *arguments]
            done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=LIMIT)
            said = done.stderr + done.stdout
            (tmp_path / f"{len(shown)}-{playbook}.txt").write_text(said, encoding="utf-8")
            lines = said.rstrip().splitlines()
            assert done.returncode == status, said
            assert result in "\n".join(lines[-25:]), said
            assert f"mailops.exchange.{then} " in lines[-1], said
            assert not any(line.startswith(("passed ", "  ok ")) for line in lines), said
            shown.append(PROMPT + sum(max(1, -(-len(line) // COLUMNS)) for line in lines))

        theirs = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))["all"]["children"]["exchange_servers"]
        controller = f"controller={theirs['vars']['mailops_exchange_directory']['uri']}"
        play("begin", "-e", controller, "-u", "exsetup@contoso.example", result="inventory.yml", then="doctor")
        lead_to_lab(folder, theirs)
        inventory = folder / "inventory.yml"
        inventory.write_text(inventory.read_text(encoding="utf-8").replace("exchange-newest-su", UPDATE), "utf-8")
        # A missing package that needs a paid contract is only a warning.
        play("doctor", result="DOCTOR  3 of 5 servers ready", then="doctor", status=2)
        # The packages are on the lab's share.
        settings = yaml.safe_load((folder / "group_vars/exchange_servers.yml").read_text(encoding="utf-8"))
        settings |= {name: value for name, value in theirs["vars"].items() if "catalogue" in name or "share" in name}
        write(folder / "group_vars", "exchange_servers.yml", settings)
        play("doctor", result="DOCTOR  5 of 5 servers ready", then="ready")
        assert shown[-1] <= 15
        play("ready", result="NOT READY", then="confirm", status=2)
        confirm = ["ansible-playbook", "mailops.exchange.confirm", "-e", CONFIRMED]
        subprocess.run(confirm, cwd=folder, env=environment, capture_output=True, timeout=LIMIT, check=True)
        play("ready", result=": ready", then="apply")
        page = (folder / "mailops-exchange-record/plan.html").read_text(encoding="utf-8")
        assert ">passed (" in page
        assert "not checked yet" not in page
        play("apply", result=": done", then="verify")
        play("verify", result="All 5 servers have the specified updates", then="ready")

    assert INSTALLATION + sum(shown) <= 400, shown
