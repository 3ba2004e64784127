# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The databases of Exchange's servers: their names, their files, and their entries in the directory.

A server has one storage group with a mailbox store and a public folder store; Exchange 5.5 has its two stores and its
directory. Names of the files and folders that setup creates: [R].
"""

from dataclasses import dataclass, replace
from typing import Any

from ..tables import sentence, table
from ..windows.files import Volume
lazy from ..windows.cluster import Group
lazy from ..windows.host import Host
lazy from ..world import World

SIZE = {"mailbox": 26, "public": 9, "directory": 4}
#: Registry values with the database paths of Exchange 5.5 [V, a disaster recovery paper of Microsoft's].
PLACES = {
    "mailbox": ("MSExchangeIS\\ParametersPrivate", "DB Path"),
    "public": ("MSExchangeIS\\ParametersPublic", "DB Path"),
    "directory": ("MSExchangeDS\\Parameters", "DSA Database file"),
}
_SERVICES = "HKLM\\SYSTEM\\CurrentControlSet\\Services"
_CLASSES = {"mailbox": "msExchPrivateMDB", "public": "msExchPublicMDB"}


@dataclass(frozen=True)
class Database:
    """A database. `kind`: mailbox, public or directory; `group`: its storage group, empty for 5.5."""

    server: str
    group: str
    name: str
    kind: str
    path: str

    @property
    def megabytes(self) -> int:
        """The size of the database's file."""
        return SIZE[self.kind]

    @property
    def logs(self) -> tuple[str, str]:
        """The first and the last log file of the storage group."""
        folder = self.path.rpartition("\\")[0]
        prefix = "edb" if not self.group else "E00"
        return f"{folder}\\{prefix}00001.log", f"{folder}\\{prefix}00004.log"


def databases_of(world: World, server: str, product: str, folder: str) -> list[Database]:
    """Return the databases of a server whose data is in `folder`."""
    if product == "5.5":
        rows = [("mailbox", "mdbdata\\priv.edb"), ("public", "mdbdata\\pub.edb"), ("directory", "dsadata\\dir.edb")]
        group = ""
    else:
        rows = [("mailbox", "mdbdata\\priv1.edb"), ("public", "mdbdata\\pub1.edb")]
        group = sentence(world.language, "storage_group")
    names = {kind: sentence(world.language, f"{kind}_store").format(server=server) for kind, unused in rows}
    return [Database(server, group, names[kind], kind, f"{folder}\\{path}") for kind, path in rows]


def build_databases(world: World) -> None:
    """Create the databases of every server on its drives and in the directory."""
    for host in world.hosts.values():
        # Databases of Exchange 2013 and later are not simulated.
        if not host.clustered and not host.exchange_build:
            host.databases = databases_of(world, host.computer_name, host.product, host.exchange_root)
            for database in host.databases:
                host.files.write_virtual(database.path, database.megabytes * 2**20)
            _enter(world, host.databases)
            _place(host, host.databases)
            if ((world.estate.get("hosts") or {}).get(host.name) or {}).get("recovery_storage_group"):
                _enter_recovery_store(world, host)

    for cluster in world.clusters.values():
        for group in cluster.groups.values():
            server = group.virtual_server
            if server is not None:
                letter = SharedDisks.letter(group)
                group.databases = databases_of(world, server.network_name, server.product, f"{letter}\\Exchsrvr")
                _enter(world, group.databases)
                for node in cluster.nodes.values():
                    # the cluster replicates these keys to every node
                    _place(node.host, group.databases)

    SharedDisks(world).begin()


def _place(host: Host, databases: list[Database]) -> None:
    """Write the database paths of Exchange 5.5 to the registry."""
    for database in databases:
        if not database.group:
            key, name = PLACES[database.kind]
            host.registry.set(f"{_SERVICES}\\{key}", name, "REG_SZ", database.path)


def _enter(world: World, databases: list[Database]) -> None:
    """Add the databases to Active Directory, except those of 5.5, which has its own directory."""
    for database in databases:
        if not database.group:
            continue
        directory = world.directory_model
        server = directory.server(database.server)["dn"]
        stores = f"CN=InformationStore,{server}"
        group = f"CN={database.group},{stores}"
        known = {entry["dn"] for entry in directory.entries}
        for dn, kind in ((stores, "msExchInformationStore"), (group, "msExchStorageGroup")):
            if dn not in known:
                directory.entries.append(_entry(dn, kind))
        dn = f"CN={database.name},{group}"
        entry = _entry(dn, _CLASSES[database.kind])
        entry["attributes"] |= {"msExchEDBFile": [database.path], "msExchOwningServer": [server]}
        directory.entries.append(entry)


def _enter_recovery_store(world: World, host: Host) -> None:
    """Add a copy of the mailbox store, whose msExchOrigMDB names the original [V, TechNet bb124938]."""
    original = host.databases[0]
    group = "Recovery Storage Group"
    _enter(world, [replace(original, group=group, path=f"{host.exchange_root}\\{group}\\priv1.edb")])
    entry = world.directory_model.entries[-1]
    entry["attributes"]["msExchOrigMDB"] = [entry["dn"].replace(group, original.group)]


def _entry(dn: str, kind: str) -> dict[str, Any]:
    name = dn.partition(",")[0][3:]
    attributes: dict[str, list[str]] = {
        "objectClass": ["top", kind],
        "objectCategory": [kind],
        "cn": [name],
        "name": [name],
        "distinguishedName": [dn],
    }
    return {"dn": dn, "attributes": attributes}


class SharedDisks:
    """The disks of cluster groups. Each is a drive of the node that owns the group while its resource is online."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._volumes: dict[tuple[str, str], tuple[str, Volume]] = {}

    @staticmethod
    def letter(group: Group) -> str:
        """Return the drive of a group from its disk's name ("Disk E:" in every language)."""
        disk = next(resource for resource in group.resources if resource.type in table("cluster")["disks"])
        return disk.name[disk.name.index(":") - 1 :][:2]

    def begin(self) -> None:
        """Connect the disks by the initial state of the groups, and follow their changes."""
        for cluster in self._world.clusters.values():
            for group in cluster.groups.values():
                for resource in group.resources:
                    if resource.type not in table("cluster")["disks"]:
                        continue
                    volume = Volume()
                    self._volumes[cluster.name, resource.name] = (self.letter(group), volume)
                    owner = cluster.nodes[group.owner].host
                    owner.files.volumes[self.letter(group)] = volume
                    for database in group.databases:
                        owner.files.write_virtual(database.path, database.megabytes * 2**20)
                    if resource.state != "online":
                        del owner.files.volumes[self.letter(group)]
        self._world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind != "resource":
            return
        cluster = facts["cluster"]
        group = facts["group"]
        resource = facts["resource"]
        known = self._volumes.get((cluster.name, resource.name))
        if known is None:
            return
        letter, volume = known
        host: Host = cluster.nodes[group.owner].host
        if facts["state"] == "online":
            host.files.volumes[letter] = volume
        elif host.files.volumes.get(letter) is volume:
            del host.files.volumes[letter]
