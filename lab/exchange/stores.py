# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stores of Exchange 2000 and 2003, which mount one by one when the Information Store starts.

The service runs although a store has not mounted, and logs 9519 and 9518 [V, KB 307790, KB 307242]. Its cluster
resource stays online, too [R]. The nightly maintenance of a mounted store ends with 1221 [V, KB 186291]. A store logs
9523 when it mounts [V for Exchange 2010, CollectOverMetrics.ps1], and 9539 when it dismounts [R]. The texts of these
two, and the order of all strings: [R].
"""

from collections.abc import Iterable, Iterator
from typing import Any

from .databases import Database
from .servers import INFORMATION_STORE
lazy from ..windows.host import Host
lazy from ..world import World

WITH_STORES = ("2000", "2003")
#: Kind of store -> its name in a fault, whatever the language.
FAULT_NAMES = {"mailbox": "Mailbox Store", "public": "Public Folder Store"}
_SERVICE = "MSExchangeIS"
_SOURCES = {"mailbox": "MSExchangeIS Mailbox Store", "public": "MSExchangeIS Public Store"}
_ERROR = "0xfffff764"
#: The errors of a running store: the text, and the strings before the store's name.
_RUNNING_ERRORS: dict[int, tuple[str, tuple[str, ...]]] = {
    1159: (
        'Database error {} occurred in function {} while accessing the database "{}".',
        ("0xfffffd9a", "JTAB_BASE::EcUpdate"),
    ),
    1112: ('The database "{}" has reached the maximum allowed size. Attempting to unmount the database.', ()),
}
_SECONDS_SINCE_MAINTENANCE = 10 * 3600.0


class Stores:
    """The stores of all servers and virtual servers."""

    def __init__(self, world: World) -> None:
        self._world = world
        self.mounted: set[Database] = set()
        self.logs_mounts = True
        """False for a store that logs neither 9523 nor 9539, as no source has them for these versions."""
        self.mounted_by_hand: set[Database] = set()
        """The stores that do not mount when their service starts, like those of a recovery storage group."""
        self._failed: set[Database] = set()
        for host, store in self.running():
            self.mounted.add(store)
            name = _name(store)
            text = f'The database "{name}" has 3 megabytes of free space after online defragmentation has terminated.'
            at = host.now - _SECONDS_SINCE_MAINTENANCE
            host.log_event("Application", _SOURCES[store.kind], 1221, "information", text, ["3", name], at=at)
        world.observers.append(self._observe)

    def running(self) -> Iterator[tuple[Host, Database]]:
        """Yield the stores whose Information Store runs, each with its host."""
        for host in self._world.hosts.values():
            if host.product in WITH_STORES and host.service_running(_SERVICE):
                yield from ((host, store) for store in host.databases)
        for cluster in self._world.clusters.values():
            for group in cluster.groups.values():
                if any(each.type == INFORMATION_STORE and each.state == "online" for each in group.resources):
                    yield from ((cluster.nodes[group.owner].host, store) for store in group.databases)

    def lacks_mailboxes(self, stores: Iterable[Database]) -> bool:
        """Return whether a mailbox store among these has failed."""
        return any(store.kind == "mailbox" and store in self._failed for store in stores)

    def mount(self, host: Host, store: Database) -> None:
        """Mount a store, unless a fault prevents it."""
        if self._world.faults.take("mount", host=host.name, target=FAULT_NAMES[store.kind]):
            self.mounted.discard(store)
            self._failed.add(store)
            self._log_failure(host, store)
            return
        self.mounted.add(store)
        self._failed.discard(store)
        self._log(host, store, 9523, f'The Microsoft Exchange Database "{_name(store)}" has been started.', store.path)

    def dismount(self, host: Host, store: Database) -> None:
        """Dismount a store. A host that has crashed logs nothing."""
        if store in self.mounted and host.up:
            text = f'The Microsoft Exchange Information Store database "{_name(store)}" was stopped.'
            self._log(host, store, 9539, text)
        self.mounted.discard(store)

    def fail(self, host: Host, store: Database, number: int, *, dismounts: bool = True) -> None:
        """Let a running store log error 1159 or 1112, and dismount itself [V, KB 905801, KB 828070]."""
        text, strings = _RUNNING_ERRORS[number]
        name = _name(store)
        host.log_event("Application", _SERVICE, number, "error", text.format(*strings, name), [*strings, name])
        if dismounts:
            self.dismount(host, store)
            self._failed.add(store)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "service" and facts["service"].name == _SERVICE and facts["host"].product in WITH_STORES:
            self._follow(facts["host"], facts["host"].databases, runs=facts["state"] == "running")
        elif kind == "resource" and facts["resource"].type == INFORMATION_STORE:
            group = facts["group"]
            self._follow(facts["cluster"].nodes[group.owner].host, group.databases, runs=facts["state"] == "online")

    def _follow(self, host: Host, stores: Iterable[Database], *, runs: bool) -> None:
        for store in stores:
            if not runs:
                self.dismount(host, store)
            elif store not in self.mounted_by_hand:
                self.mount(host, store)

    def _log(self, host: Host, store: Database, number: int, text: str, *strings: str) -> None:
        if self.logs_mounts:
            host.log_event("Application", _SOURCES[store.kind], number, "information", text, [_name(store), *strings])

    def _log_failure(self, host: Host, store: Database) -> None:
        server = self._world.directory_model.server(store.server)["dn"]
        group = "/".join(["", *reversed(server.split(",")), "CN=InformationStore", f"CN={store.group}"]).upper()
        for number, what, name in ((9519, 'database "{}"', _name(store)), (9518, "Storage Group {}", group)):
            text = f"Error {_ERROR} starting {what.format(name)} on the Microsoft Exchange Information Store."
            host.log_event("Application", _SERVICE, number, "error", text, [_ERROR, name])


def _name(store: Database) -> str:
    return f"{store.group}\\{store.name}"
