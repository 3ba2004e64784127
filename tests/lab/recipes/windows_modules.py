# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stand-ins for the modules of ansible.windows in the recipe for prerequisites, which need Windows.

Ansible runs the recipe's tasks. A stand-in refuses an option that the real module does not document, and reads or
changes the lab's server. Results follow the modules' documentation. No installer runs: its effect is assumed,
and each asks for a restart.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import PureWindowsPath
from typing import Any
from unittest.mock import patch

from ansible.plugins.loader import module_loader
from ansible.utils.plugin_docs import read_docstring
from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.exchange.programs import set_exchange_files
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.playbooks import in_process
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

Result = dict[str, Any]
COLLECTION = "ansible.windows."
INSTALLERS = {
    "vc_redist.x64.exe": "vc14",
    "rewrite_amd64_en-US.msi": "url_rewrite",
    "ndp48-x86-x64-allos-enu.exe": "framework",
}
"""File -> the prerequisite that it installs, in the words of an estate's ``lacks``."""


def _documented_options(module: str) -> set[str]:
    return set(read_docstring(module_loader.find_plugin(module, mod_type=".py"))["doc"]["options"])


class WindowsModules:
    """The modules, each as a method."""

    def __init__(self, lab: Bench) -> None:
        self._world, self._other_modules = lab.world, in_process._EXECUTE_MODULE
        self.installed: list[tuple[str, str, str]] = []
        """For each installation the server, the prerequisite, and the server's state at that time."""
        self.failing: set[str] = set()
        """The prerequisites whose installers fail."""

    def execute(self, action: Any, *arguments: Any, **options: Any) -> Result:
        task = action._task
        if not task.action.startswith(COLLECTION):
            return self._other_modules(action, *arguments, **options)
        if unknown := task.args.keys() - _documented_options(task.action):
            return {"failed": True, "msg": f"Unsupported parameters for ({task.action}) module: {sorted(unknown)}"}
        if str(task.args.get("path")).startswith("\\\\") and not task.become:
            return {"failed": True, "msg": f"the file at the path '{task.args['path']}' cannot be reached"}
        host = self._world.hosts[options["task_vars"]["inventory_hostname"]]
        with self._world.clock.lock:
            return getattr(self, task.action.removeprefix(COLLECTION))(host, **task.args)

    def win_stat(self, host: Host, path: str) -> Result:
        return {"changed": False, "stat": {"exists": host.files.exists(path)}}

    def win_reg_stat(self, host: Host, path: str, name: str | None = None) -> Result:
        key = path.replace(":", "", 1)
        if name is None:
            return {"changed": False, "exists": host.registry.exists(key)}
        value = host.registry.value(key, name)
        return {"changed": False, "exists": True, "value": value[1]} if value else {"changed": False, "exists": False}

    def win_service_info(self, host: Host) -> Result:
        services = [{"name": service.name, "display_name": service.display} for service in host.services.values()]
        return {"changed": False, "exists": bool(services), "services": services}

    def win_service(self, host: Host, name: str, state: str) -> Result:
        assert state == "stopped"
        was_running = host.service_running(name)
        if was_running:
            try:
                host.stop_service(name)
            except Win32Error as error:
                return {"failed": True, "msg": f"Cannot stop service '{name}': {error}"}
        self._world.clock.wait_until(lambda: host.services[name].state == "stopped", 600)
        return {"changed": was_running}

    def win_package(self, host: Host, path: str, **_options: Any) -> Result:
        prerequisite = INSTALLERS[PureWindowsPath(path).name]
        if prerequisite in self.failing:
            return {"failed": True, "rc": 1603, "msg": f"unexpected rc from '{path}': see rc, stdout, and stderr"}
        self.installed.append((host.name, prerequisite, self._world.referee.witness.state(host.name)))
        host.lacks = [word for word in host.lacks if word != prerequisite]
        set_exchange_files(host)
        host.pending_restart = True
        return {"changed": True, "failed": False, "rc": 3010, "reboot_required": True}


@contextmanager
def windows_modules(lab: Bench) -> Iterator[WindowsModules]:
    """Yield the stand-ins, while they answer for the modules."""
    modules = WindowsModules(lab)
    with patch.object(in_process, "_EXECUTE_MODULE", modules.execute):
        yield modules
