# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange 5.5: its servers, the programs that lock its files, and its single group in a cluster.

Each service of a clustered server is a Generic Service resource of one group [V, Q290651].
"""

from collections.abc import Iterable
from fnmatch import fnmatchcase
from typing import Any

from ..tables import table
from .optimizer import build_tuning, restore_tuning, tuning_of
from .running_services import exchange_services
from .servers import level_version
lazy from ..windows.cluster import Cluster, Group, Resource
lazy from ..windows.host import Host
lazy from ..world import World

ATTENDANT = "MSExchangeSA"
STORE = "MSExchangeIS"
DIRECTORY = "MSExchangeDS"
#: Events of the store: "Database is too new to be upgraded", and that it cannot start [V, Q244976].
TOO_NEW = 1197
CANNOT_START = 1005


def build_exchange55(host: Host, settings: dict[str, Any]) -> None:
    """Give a server its programs and libraries, its tuning, and the time that its directory takes to stop."""
    set_libraries(host)
    minutes = settings.get("directory_stop_minutes")
    if minutes is not None:
        host.services[DIRECTORY].stop_seconds = float(minutes) * 60
    build_tuning(host, custom=bool(settings.get("custom_tuning")))


def libraries() -> list[str]:
    """Return the names of the libraries that other programs can lock."""
    rules = table("exchange55")
    return [*rules["libraries"], rules["backup_library"], rules["attendant_library"]]


def set_libraries(host: Host) -> None:
    """Write the libraries with the version of the installed level, and the Performance Optimizer next to them."""
    version = level_version(host.product, host.service_pack)
    folder = f"{host.exchange_root}\\bin"
    for name in libraries():
        host.files.write_virtual(f"{folder}\\{name}", 65536, tag={"version": version})
    host.files.write_virtual(f"{folder}\\perfwiz.exe", 262144, tag={"version": version, "tool": "perfwiz"})


# -- files in use


def file_in_use(host: Host) -> str:
    """Return a file of Exchange that another program locks now, or an empty text.

    A library that was renamed does not block an update [V, Q320097].
    """
    rules = table("exchange55")
    running = exchange_services(host)
    if running:
        image = host.services[running[-1]].image
        return str(rules["attendant_library"] if ATTENDANT in running else image)
    held = []
    if _somebody(host, rules["counter_readers"]):
        held += rules["libraries"]
    if _somebody(host, rules["backup_agents"]):
        held.append(rules["backup_library"])
    return next((str(name) for name in held if host.files.exists(f"{host.exchange_root}\\bin\\{name}")), "")


def _somebody(host: Host, holders: dict[str, list[str]]) -> bool:
    services = (service.name for service in host.services.values() if service.state != "stopped")
    images = (process.image for process in host.processes)
    return _fits(services, holders["services"]) or _fits(images, holders["processes"])


def _fits(names: Iterable[str], patterns: list[str]) -> bool:
    return any(fnmatchcase(name.lower(), pattern.lower()) for name in names for pattern in patterns)


# -- clusters


def group_of(cluster: Cluster | None) -> Group | None:
    """Return the group of Exchange 5.5 in a cluster, which has at most one, or None."""
    groups = cluster.groups.values() if cluster else ()
    return next((g for g in groups if g.virtual_server is not None and g.virtual_server.product == "5.5"), None)


def owns(host: Host, group: Group) -> bool:
    """Return whether the node owns the group."""
    return host.node is not None and group.owner == host.node.name


def resources_of(group: Group) -> list[Resource]:
    """Return the resources that are Exchange's services, each after those that it depends on."""
    return [resource for resource in group.resources if resource.service.startswith("MSExchange")]


def comes_online(group: Group, resource: Resource, host: Host) -> bool:
    """Return whether a service of the group can come online on a node. An older store does not open newer databases."""
    server = group.virtual_server
    if server is None or resource.service != STORE or host.service_pack >= server.service_pack:
        return True
    for kind in ("Private", "Public"):
        text = "Database is too new to be upgraded."
        host.log_event("Application", f"MSExchangeIS {kind}", TOO_NEW, "error", text)
    text = "Unable to start the Microsoft Exchange Information Store. Error 0x451."
    host.log_event("Application", "MSExchangeIS Private", CANNOT_START, "error", text, ["0x451"])
    return False


def follow_checkpoints(world: World) -> None:
    """Simulate the registry checkpoints of a cluster: when the services come online, their saved values are restored.

    So the changes of the Performance Optimizer on a node are lost [V, Q278464].
    """
    kept = {}
    for cluster in world.clusters.values():
        group = group_of(cluster)
        if group is not None:
            kept[cluster.name] = tuning_of(cluster.nodes[group.owner].host)

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "resource" and facts["state"] == "online" and facts["resource"].service == ATTENDANT:
            cluster: Cluster = facts["cluster"]
            if cluster.name in kept:
                restore_tuning(cluster.nodes[facts["group"].owner].host, kept[cluster.name])

    if kept:
        world.observers.append(observe)


# -- the directory


def in_directory(host: Host) -> bool:
    """Return whether Active Directory has an entry of a server; for 5.5 only if its organisation has a newer server.

    Exchange 5.5 has its own directory, which is replicated to Active Directory [R].
    """
    if host.exchange_build:
        return False  # it has another entry, see `today.enter`
    others = host.world.hosts.values()
    return host.product != "5.5" or any(o.organization == host.organization and o.product != "5.5" for o in others)
