# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's folder, on which the actions settings and rolling_plan run with Ansible's own inventory and loaders."""

import importlib
import json
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import yaml

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks.task_files import ROOT
from ansible_collections.mailops.exchange.tests.support.data.planner_world import World
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make

UPDATE = "exchange2003-sp2"


def servers(*names: str, front_end: bool = False) -> World:
    world = World()
    for name in names:
        world.server(name, front_end=front_end)
    return world


@dataclass
class Site:
    """``settings``: those of all servers, without their prefix. ``own``: variables of single servers."""

    folder: Path
    world: World = field(default_factory=lambda: servers("mbx1"))
    settings: dict[str, Any] = field(default_factory=lambda: {"update": UPDATE})
    own: dict[str, dict[str, Any]] = field(default_factory=dict)
    playbook: str = "apply"
    said: list[str] = field(default_factory=list)

    def write(self, name: str, content: Any) -> str:
        """Write a text or YAML, and return the path."""
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content if isinstance(content, str) else yaml.safe_dump(content, sort_keys=False), "utf-8")
        return str(path)

    def hook(self, place: str, tasks: Any) -> Site:
        self.settings.setdefault("hooks", {})[place] = self.write(f"hooks/{place}.yml", tasks)
        return self

    def plan(self, **options: Any) -> dict[str, Any]:
        return self._run("rolling_plan", updates=[self.settings["update"]], estate=self.world.estate(), **options)

    def check(self) -> dict[str, Any]:
        return self._run("settings", hosts=list(self.world.hosts))

    def _run(self, name: str, **options: Any) -> dict[str, Any]:
        common = {f"mailops_exchange_{key}": value for key, value in self.settings.items()}
        hosts = {host: self.own.get(host, {}) for host in self.world.hosts}
        file = self.write("inventory.json", json.dumps({"exchange_servers": {"vars": common, "hosts": hosts}}))
        loader = DataLoader()
        loader.set_basedir(str(self.folder))
        inventory = InventoryManager(loader=loader, sources=[file])
        hostvars = HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)
        variables = {**hostvars.raw_get(next(iter(hosts))), "hostvars": hostvars, "ansible_play_hosts_all": list(hosts)}
        module = importlib.import_module(f"ansible_collections.mailops.exchange.plugins.action.{name}")
        action = make(module.ActionModule, options, transport="local")
        path = self.playbook if "/" in self.playbook else ROOT / "playbooks" / f"{self.playbook}.yml"
        action._task.get_play = lambda: SimpleNamespace(
            get_path=lambda: f"{path}:1", hosts=["exchange_servers"], vars={}
        )
        action._loader, action._templar = loader, Templar(loader=loader, variables=variables)
        action._say, action._show = self.said.append, lambda *pieces: None
        return dict(action.run(task_vars=variables))
