# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The values that the user's own inventory gives to a variable, and whether they would win over a file of the timer.

Ansible only tells the value that wins. This reads its sources in the same order (ansible/vars/manager.py, get_vars).
"""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible.inventory.helpers import sort_groups

from ...ansible_internals import inventory_of, inventory_sources
from ...hosts.errors import Refused
from ...timer.site_variables import SETTINGS_FILE, VAULT_FILE, Definition, OwnVariable
from ..base.results import plain
from .setting_variables import place_of, resolve_variable

_Source = tuple[str, Mapping[str, Any], bool]
"""Where variables are written, the variables, and whether they have priority over the timer's file."""


class VariableSources:
    """The sources of the variables of one group's servers. ``folder``: where the timer's files are, or will be."""

    def __init__(self, hostvars: Any, loader: Any, templar: Any, group: str) -> None:
        """Find the servers. Raises Refused if there is none."""
        self._hostvars = hostvars
        self._loader = loader
        self._templar = templar
        inventory = inventory_of(hostvars)
        sources = [Path(source).absolute() for source in inventory_sources(hostvars) if Path(source).exists()]
        self._inventory_folders = list(dict.fromkeys(path if path.is_dir() else path.parent for path in sources))
        self._servers = inventory.groups[group].get_hosts() if group in inventory.groups else []
        if not self._servers or not sources:
            raise Refused(
                f"the inventory has no group {group} with servers",
                remedy="Run this in the folder of your inventory, after a first update by hand (docs/first-update.md).",
            )
        self.folder = self._inventory_folders[0] / "group_vars" / group

    def read(self, name: str, *, stronger_names: Sequence[str] = ()) -> OwnVariable:
        """Return a variable without the timer's files. ``stronger_names``: variables that are used in its place."""
        definitions: dict[str, Definition | None] = {}
        for server in self._servers:
            sources = list(self._sources(server, VAULT_FILE if stronger_names else SETTINGS_FILE))
            found = [
                (candidate, source)
                for candidate in (name, *stronger_names)
                for source in sources
                if candidate in source[1]
            ]
            definitions[server.name] = None
            if found:
                used, (where, variables, has_priority) = found[-1]
                value = self._evaluate(server.name, used, variables[used])
                place = place_of(variables[used]) or where
                definitions[server.name] = Definition(value, place, has_priority or used != name)
        return OwnVariable(name, definitions)

    def _evaluate(self, server: str, name: str, value: Any) -> Any:
        templar = self._templar.copy_with_new_env(available_variables=self._hostvars.raw_get(server))
        given = resolve_variable(templar, name, value, needed=True)
        if given.unreadable:
            raise Refused(f"{name} ({given.place}) {given.unreadable}", remedy=given.remedy)
        return plain(given.value)

    def _sources(self, server: Any, timer_file: str) -> Iterator[_Source]:
        """Yield the sources of a server's variables, the weakest first."""
        # Makes Ansible load the files as sources of templates, which this cannot ask for in all of its releases.
        self._hostvars.raw_get(server.name)
        groups = sort_groups(server.get_groups())
        for group in groups:
            yield f"the inventory's group {group.name}", group.vars, False
        for folder in self._inventory_folders:
            yield from ((str(file), content, False) for file, content in self._files(folder / "group_vars", "all"))

        is_after_timer = False
        for folder in self._inventory_folders:
            for group in (candidate for candidate in groups if candidate.name != "all"):
                has_timer = folder / "group_vars" / group.name == self.folder
                for file, content in self._files(folder / "group_vars", group.name):
                    if not has_timer:
                        yield str(file), content, is_after_timer
                    elif file not in (self.folder / SETTINGS_FILE, self.folder / VAULT_FILE):
                        is_later = self.folder in file.parents and file.parts > (self.folder / timer_file).parts
                        yield str(file), content, is_later
                is_after_timer = is_after_timer or has_timer

        yield f"the inventory's host {server.name}", server.vars, True
        for folder in self._inventory_folders:
            yield from ((str(file), content, True) for file, content in self._files(folder / "host_vars", server.name))

    def _files(self, folder: Path, name: str) -> Iterator[tuple[Path, Mapping[str, Any]]]:
        """Yield the files of a group or host. Their content comes from Ansible's cache."""
        for file in self._loader.find_vars_files(str(folder), name):
            yield Path(file), self._loader.load_from_file(file, cache="all", unsafe=True) or {}
