# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings that lie in an encrypted file beside the password change neither plan nor record.

Ansible hides their values, a 1 and a 25 too, wherever these occur in what a callback gets.
"""

import json
import os
import subprocess
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, serving
from ansible_collections.mailops.exchange.tests.versions.documented_site import ESTATE, as_the_docs_say

VAULT = "group_vars/all/vault.yml"
HIDDEN = "REDACTED"


def started(folder: Path, *command: str, record: str = "encrypted") -> str:
    """Return the output of a command, which has to end well."""
    environment = {**os.environ, "PATH": f"{TOOLS}:{os.environ['PATH']}", "no_proxy": "*"}
    environment |= {
        "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record",
        "ANSIBLE_STDOUT_CALLBACK": "mailops.exchange.terminal",
        "ANSIBLE_VAULT_PASSWORD_FILE": "vault-password",
        "MAILOPS_EXCHANGE_RECORD_DIR": record,
    }

    done = subprocess.run(
        [str(TOOLS / command[0]), *command[1:]],
        cwd=folder,
        env=environment,
        capture_output=True,
        text=True,
        timeout=LIMIT,
        check=False,
    )
    assert done.returncode == 0, f"{command}: {done.stdout[-6000:]}{done.stderr[-3000:]}"
    assert "TypeError" not in done.stdout + done.stderr

    return done.stdout + done.stderr


def plan_of(folder: Path) -> dict[str, Any]:
    """Return the plan for programs, without the time at which it was made."""
    found = json.loads((folder / "plan.json").read_text(encoding="utf-8"))
    return {key: value for key, value in found.items() if key != "made"}


def test_plan_and_record_are_those_of_a_run_without_encryption(tmp_path: Path) -> None:
    with serving(tmp_path, ESTATE) as lab:
        as_the_docs_say(tmp_path, yaml.safe_load(lab.inventory.read_text(encoding="utf-8")))
        said = yaml.safe_load((tmp_path / VAULT).read_text(encoding="utf-8"))
        (password,) = said.values()
        said |= {"mailops_exchange_members_at_once": 1, "mailops_exchange_mail_port": 25}
        (tmp_path / VAULT).write_text(yaml.safe_dump(said), encoding="utf-8")
        (tmp_path / "vault-password").write_text("Zirkel-Schluessel", encoding="utf-8")

        roll = ("ansible-playbook", "-i", "inventory.yml")
        started(tmp_path, *roll, "mailops.exchange.plan", record="plain")
        without = plan_of(tmp_path / "plain")
        started(tmp_path, "ansible-vault", "encrypt", VAULT)

        output = started(tmp_path, *roll, "mailops.exchange.plan")
        assert plan_of(tmp_path / "encrypted") == without
        # Either it can be read, or somebody is told where it can, and which settings are the reason.
        if f"Plan {without['digest']}" not in output:
            notice = next(line for line in output.splitlines() if "the plan's digest cannot be read here" in line)
            assert notice.endswith("mail_port, mailops_exchange_members_at_once.") or HIDDEN in notice
        output += started(tmp_path, *roll, "mailops.exchange.apply", "-e", f"approved_plan={without['digest']}")

    files = (path for path in (tmp_path / "encrypted").iterdir() if path.is_file())
    texts = {path.name: path.read_text(encoding="utf-8") for path in files}
    assert {"plan.html", "plan.md", "record.json", "record.html"} <= set(texts)
    assert [name for name, text in texts.items() if HIDDEN in text or password in text] == []
    assert password not in output
    record = json.loads(texts["record.json"])
    assert record["outcome"] == "done"
    # The installer alone takes the lab longer than ten minutes.
    (outage,) = record["servers"]["ex1"]["outages"]
    assert datetime.fromisoformat(outage["to"]) - datetime.fromisoformat(outage["from"]) > timedelta(minutes=10)
