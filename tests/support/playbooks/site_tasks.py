# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Task files and playbooks that a site puts into a run, or around it."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import ROLES
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

DAG, FIRST = ROLES["exchange_dag"]
TOOL = {"name": "Run the patch tool", "ansible.builtin.raw": "labupdate tool site-tool"}
FAILS = {"host": FIRST, "on": "install", "do": "exit", "code": 1603}


def hidden(folder: Path, *tasks: dict[str, Any]) -> str:
    """Return a task file that includes tasks by a variable, so that no check can see them in advance."""
    inner = {"site_file": str(write(folder, "inner.yml", list(tasks)))}
    return str(write(folder, "outer.yml", [{"ansible.builtin.include_tasks": "{{ site_file }}", "vars": inner}]))


def site_tool(folder: Path, tasks: str, **more: str) -> dict[str, Any]:
    """Return the settings for an update that is a task file."""
    entry = write(folder, "site.yml", {"site-tool": {"title": "The site's tool", "tasks": tasks, **more}})
    return {"mailops_exchange_update": "site-tool", "mailops_exchange_catalogue": [str(folder / CATALOGUE), str(entry)]}


def patching_role(folder: Path, *, fails: bool) -> str:
    """Return a task file that includes a site's role with the usual handler for a reboot."""
    role = folder / "patching"
    for part in ("tasks", "handlers"):
        (role / part).mkdir(parents=True)
    no_second = {"ansible.builtin.set_fact": {"update_tasks_restart": False}}
    notifies = {"ansible.builtin.debug": {"msg": "patched"}, "changed_when": True, "notify": "Reboot"}
    write(role / "tasks", "main.yml", [TOOL, no_second, notifies, {"ansible.builtin.fail": {}, "when": fails}])
    reboot = [{"ansible.builtin.debug": {"msg": "rebooting"}}, {"mailops.exchange.host_restart": {"reason": "patches"}}]
    write(
        role / "handlers", "main.yml", [{"name": str(n), "listen": "Reboot", **each} for n, each in enumerate(reboot)]
    )
    return str(write(folder, "patch.yml", [{"ansible.builtin.include_role": {"name": str(role)}}]))


def imports(folder: Path, *playbooks: tuple[str, dict[str, Any]]) -> Path:
    plays = [{"ansible.builtin.import_playbook": f"mailops.exchange.{name}", "vars": own} for name, own in playbooks]
    return write(folder, "imports.yml", plays)
