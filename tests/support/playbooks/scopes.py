# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the variables that a host sees at a place in the roles, in Ansible's order of precedence."""

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.mailops.exchange.tests.support.playbooks.roles import Place
from ansible_collections.mailops.exchange.tests.support.playbooks.templates import OMIT, evaluate
lazy from ansible_collections.mailops.exchange.tests.support.playbooks.imitated_ansible import Conductor


class Scope:
    """The variables of one task on one host. Each is evaluated once, when it is first needed."""

    def __init__(
        self,
        run: Conductor,
        host: str,
        place: Place,
        own: dict[str, Any] | None = None,
        item: dict[str, Any] | None = None,
    ) -> None:
        """Prepare the scope. ``own``: variables of the task; ``item``: name of the loop's variable -> the item."""
        self.run, self.host, self.place, self.own = run, host, place, own or {}
        self.item = item or {}
        self._known: dict[str, Any] = {}
        self._busy: set[str] = set()

    def with_item(self, name: str, item: Any) -> Scope:
        """Return the scope for an item of a loop."""
        return Scope(self.run, self.host, self.place, self.own, {name: item})

    def find(self, name: str) -> Any:
        """See ``templates.Names``."""
        if name not in self._known:
            if name in self._busy:
                raise RecursionError(f"the variable {name} needs itself")
            self._busy.add(name)
            try:
                self._known[name] = self._find(name)
            finally:
                self._busy.discard(name)
        return self._known[name]

    def _find(self, name: str) -> Any:
        run, facts = self.run, self.run.facts[self.host]
        if name in self.item:
            return self.item[name]
        magic = getattr(self, f"_magic_{name}", None)
        if magic is not None:
            return magic()
        if name in run.extra:
            return evaluate(run.extra[name], self)
        for layer in self.place.parameters:
            if name in layer:
                return evaluate(layer[name], self)
        # Facts and registered results are never templates.
        if name in facts:
            return facts[name]
        for layer in self._templates():
            if name in layer:
                return evaluate(layer[name], self)
        raise KeyError(name)

    def _templates(self) -> Iterator[Mapping[str, Any]]:
        yield self.own
        yield from self.place.layers
        roles = (*self.place.roles, *self.run.play_roles)
        for each in roles:
            yield each.variables
        yield self.run.inventory[self.host]
        for each in roles:
            yield each.defaults

    def _magic_inventory_hostname(self) -> str:
        return self.host

    def _magic_role_name(self) -> str:
        return self.place.roles[0].folder.name if self.place.roles else ""

    def _magic_role_path(self) -> str:
        return str(self.place.roles[0].folder) if self.place.roles else ""

    def _magic_ansible_collection_name(self) -> str:
        return "mailops.exchange" if self.place.roles else ""

    def _magic_hostvars(self) -> HostVars:
        return self.run.hostvars

    def _magic_groups(self) -> dict[str, list[str]]:
        return {**self.run.groups, "all": [host for host in self.run.inventory if host != "localhost"]}

    def _magic_ansible_play_hosts(self) -> list[str]:
        return self.run.play_hosts

    def _magic_ansible_play_hosts_all(self) -> list[str]:
        return list(self.run.play_hosts_all)

    def _magic_ansible_play_batch(self) -> list[str]:
        return [host for host in self.run.batch if host in self.run.play_hosts]

    def _magic_ansible_check_mode(self) -> bool:
        return self.run.check

    def _magic_ansible_forks(self) -> int:
        # Hosts run one after the other here, whatever number a test sets.
        return int(self.run.extra.get("ansible_forks", 25))

    def _magic_omit(self) -> Any:
        return OMIT


class Seen(Mapping[str, Any]):
    """The variables of a task as an action gets them. Each is evaluated when the action reads it."""

    def __init__(self, scope: Scope) -> None:
        self._scope = scope

    def __getitem__(self, name: str) -> Any:
        return self._scope.find(name)

    def __iter__(self) -> Iterator[str]:
        return iter(_OfHost(self._scope.run, self._scope.host))

    def __len__(self) -> int:
        return len(list(iter(self)))


class HostVars(Mapping[str, "_OfHost"]):
    """Ansible's hostvars: the variables of each host, without those of roles and tasks."""

    def __init__(self, run: Conductor) -> None:
        self._run = run

    def __getitem__(self, host: str) -> _OfHost:
        if host not in self._run.inventory:
            raise KeyError(host)
        return _OfHost(self._run, host)

    def raw_get(self, host: str) -> dict[str, Any]:
        """Return the variables of a host from inventory, facts and extra variables."""
        return {**self[host], **{name: self[host][name] for name in self._run.extra}}

    def __iter__(self) -> Iterator[str]:
        return iter(self._run.inventory)

    def __len__(self) -> int:
        return len(self._run.inventory)


class _OfHost(Mapping[str, Any]):
    def __init__(self, run: Conductor, host: str) -> None:
        self._run, self._host = run, host

    def __getitem__(self, name: str) -> Any:
        return Scope(self._run, self._host, Place()).find(name)

    def __iter__(self) -> Iterator[str]:
        return iter({**self._run.inventory[self._host], **self._run.facts[self._host], "inventory_hostname": None})

    def __len__(self) -> int:
        return len(list(iter(self)))
