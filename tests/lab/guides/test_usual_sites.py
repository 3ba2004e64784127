# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The estates of lab/estates/sites, from `begin` to `verify`. Only the first `ready` is refused."""

import json
import re
from dataclasses import dataclass, field

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.lab.guides.practice import practice_shell, type_command, type_commands
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

CONFIRM_OF_THE_GUIDE = "ansible-playbook mailops.exchange.confirm -e update=KB9900100 -e backup=system_state"
BACKUPS = ("backup_databases", "backup_system_state")


@dataclass
class Site:
    """The obstacles that `ready` names beyond release notes and system state, and the operator's answers."""

    checks: tuple[str, ...] = ()
    advice: str = ""
    settings: dict = field(default_factory=dict)
    deletes_old_server_after: str = ""
    confirm: str = ""
    """By default the command of the last lines. A server that is out of service takes its place there."""


SITES = {
    "last_hybrid_server": Site(
        checks=("backup_databases", "pending_restart"),
        advice="pending-restart",
        settings={
            "mailops_exchange_update": ["pending-restart", "exchange-newest-su"],
            "mailops_exchange_overrides": [{"gate": check, "reason": "It has no mailboxes."} for check in BACKUPS],
        },
    ),
    "snapshots": Site(checks=("backup_databases",)),
    "migration": Site(
        confirm=CONFIRM_OF_THE_GUIDE, advice="delete it from the inventory", deletes_old_server_after="ready"
    ),
    "small_dag": Site(
        checks=("dag_copies",),
        advice="mailops_exchange_copies_left",
        settings={"mailops_exchange_copies_left": 0},
        deletes_old_server_after="begin",
    ),
    "restricted_admin_center": Site(),
}


def edit_inventory(folder, settings=(), *, deletes_old_server):
    path = folder / "inventory.yml"
    inventory = yaml.safe_load(path.read_text(encoding="utf-8"))
    inventory["exchange_servers"]["vars"].update(settings)
    if deletes_old_server:
        del inventory["exchange_servers"]["hosts"]["old"]
    path.write_text(yaml.safe_dump(inventory), encoding="utf-8")


def failed_checks(folder):
    record = json.loads((folder / "mailops-exchange-record/record.json").read_text(encoding="utf-8"))
    return {row["id"] for row in record["gates"] if row["result"] == "failed"}


@pytest.mark.explore(release=["last_hybrid_server", "migration", "small_dag"])
@pytest.mark.parametrize("estate", sorted(ESTATES.glob("sites/*.yml")), ids=lambda path: path.stem)
def test_one_ready_names_everything(tmp_path, estate):
    site = SITES[estate.stem]
    with practice_shell(tmp_path, str(estate)) as (shell, welcome):
        (folder,) = tmp_path.glob("exchange-*")

        def run(command, status=0):
            ended, said = type_command(shell, command)
            print(f"$ {command}\n{said}")
            assert ended == status
            return said

        said = run(*re.findall(r"ansible-playbook .*", welcome))
        assert ("Older Exchange on OLD" in said) == bool(site.deletes_old_server_after)
        edit_inventory(folder, deletes_old_server=site.deletes_old_server_after == "begin")
        run("ansible-playbook -k mailops.exchange.doctor")

        said = run("ansible-playbook -k mailops.exchange.ready", status=2)
        assert failed_checks(folder) == {"release_notes", "backup_system_state", *site.checks}
        assert site.advice in " ".join(said.split())
        edit_inventory(folder, site.settings, deletes_old_server=site.deletes_old_server_after == "ready")
        confirm = site.confirm or re.findall(r"ansible-playbook .*mailops.exchange.confirm .*", said)[-1]
        if "mailops_exchange_overrides" in site.settings:
            confirm = re.sub(r" -e backup=\S+", "", confirm)
        run(f"{confirm} -e who=Rossi")

        for playbook in ("ready", "apply", "verify"):
            run(f"ansible-playbook -k mailops.exchange.{playbook}")
        type_commands(shell, [])
    referee = json.loads((tmp_path / "referee.json").read_text(encoding="utf-8"))
    assert referee["violations"] == []
    assert referee["installations"]["ex1"] == 1
