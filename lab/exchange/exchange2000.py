# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange 2000: virtual servers that upgrade themselves, databases that the store upgrades, Small Business Server.

There is no menu entry. The System Attendant upgrades its virtual server when it comes online on a node with a newer
Exchange [V, a team blog and KB 887722]. The store upgrades the databases when it starts, after a service pack or a
hotfix of the store [V, KB 328839].
"""

from collections.abc import Generator
from typing import Any

from .servers import (
    INFORMATION_STORE,
    SYSTEM_ATTENDANT,
    UPGRADE_FAILED,
    UPGRADE_SECONDS,
    for_windows_of,
    level_version,
    set_virtual_server,
)
lazy from ..windows.clock import Flow
lazy from ..windows.cluster import Group, Resource
lazy from ..windows.host import Host
lazy from ..windows.registry import Tree, Values
lazy from .databases import Database

STORE = "MSExchangeIS"
#: "Successfully upgraded database to version ..." and "Database is too new ...": [V, Q244976] for 5.5, where the
#: sources are MSExchangeIS Private and Public; the numbers and the sources on 2000: [R].
UPGRADED = 1185
TOO_NEW = 1197
_SOURCES = {"mailbox": "MSExchangeIS Mailbox Store", "public": "MSExchangeIS Public Store"}
#: A resource is tried twice in a row (see groups.py), and the cause of a failed upgrade affects both attempts.
_FURTHER_ATTEMPTS = 1


def newer(version: str, other: str) -> bool:
    """Return whether a version such as 6.0.6249.4 is higher than another; False if one is empty."""
    if not version or not other:
        return False
    return [int(part) for part in version.split(".")] > [int(part) for part in other.split(".")]


# -- clusters


def has_update(host: Host, package: dict[str, Any]) -> bool:
    """Return whether a host has the update of a package, or the package is not for its product."""
    if package["product"] not in (host.product, "windows"):
        return True
    if package["product"] == "windows" and not for_windows_of(host, package):
        return True
    if "suite" in package:
        return has_suite(host, package)
    if package["kind"] == "service_pack":
        return bool(host.service_pack >= package["service_pack"])
    if package["kind"] == "cumulative_update":
        installed, brought = ([int(part) for part in str(build).split(".")] for build in (host.build, package["build"]))
        return installed >= brought
    return package["hotfix"] in host.hotfixes


def upgrade_seconds(group: Group, resource: Resource, host: Host) -> float:
    """Return how many seconds longer a resource takes to come online because of an upgrade."""
    server = group.virtual_server
    if server is None or server.product == "5.5":
        return 0.0
    if resource.type == SYSTEM_ATTENDANT and server.product == "2000" and host.service_pack > server.service_pack:
        return UPGRADE_SECONDS
    if resource.type == INFORMATION_STORE and newer(host.file_version, server.database_version):
        return server.database_minutes * 60
    return 0.0


def upgrades_itself(group: Group, resource: Resource, host: Host) -> bool:
    """Upgrade an older virtual server as its System Attendant comes online on a newer node; return False if that fails.

    A fault represents a Cluster service account that lacks the rights for it [V, KB 887722].
    """
    server = group.virtual_server
    cluster = group.cluster
    if server is None:
        return True
    if server.refusals:
        server.refusals -= 1
    elif cluster.world.faults.take("upgrade", cluster=cluster.name, target=group.name, also=server.network_name):
        server.refusals = _FURTHER_ATTEMPTS
    else:
        set_virtual_server(group, host.service_pack)
        return True
    for number, text in UPGRADE_FAILED.items():
        host.log_event("Application", "MSExchangeCluster", number, "error", f"{resource.name}: {text}", [resource.name])
    return False


def store_comes_online(group: Group, host: Host) -> bool:
    """Upgrade the databases of a virtual server as its store comes online; return False if they are too new for it.

    An older store does not open them [V, Q244976, for 5.5; R for 2000].
    """
    server = group.virtual_server
    if server is not None and server.product == "2000" and newer(server.database_version, host.file_version):
        for source in _SOURCES.values():
            host.log_event("Application", source, TOO_NEW, "error", "Database is too new to be upgraded.")
        return False
    if server is not None and newer(host.file_version, server.database_version):
        server.database_version = host.file_version
        if server.database_minutes:
            tell_upgraded(host, group.databases)
    return True


def first_database_version(group: Group) -> str:
    """Return the version of the store that last opened the databases of a virtual server, in the initial state."""
    server = group.virtual_server
    if server is None:
        return ""
    owner = group.cluster.nodes[group.owner].host
    if (server.product, server.service_pack) == (owner.product, owner.service_pack):
        return owner.file_version
    return level_version(server.product, server.service_pack)


# -- servers that are not clustered


def follow_store(host: Host) -> None:
    """Let the store of a server upgrade its databases when it starts, if the estate says how long that takes."""
    if host.more.database_minutes and STORE in host.services:
        host.service_starters[STORE] = lambda: _store_starting(host)


def _store_starting(host: Host) -> Generator[float | Flow, None, int]:
    yield host.services[STORE].start_seconds
    if newer(host.file_version, host.more.database_version):
        yield host.more.database_minutes * 60
        host.more.database_version = host.file_version
        tell_upgraded(host, host.databases)
    return 0


def tell_upgraded(host: Host, databases: list[Database]) -> None:
    """Log the events about upgraded databases."""
    for database in databases:
        if database.kind in _SOURCES:
            text = f"Successfully upgraded database {database.name} to version {host.file_version}."
            strings = [database.name, host.file_version]
            host.log_event("Application", _SOURCES[database.kind], UPGRADED, "information", text, strings)


# -- Small Business Server 2000


def has_suite(host: Host, package: dict[str, Any]) -> bool:
    """Return whether a host has all parts of a pack of the suite, or is of another edition."""
    if host.edition != package["edition"]:
        return True
    exchange = host.service_pack >= package["service_pack"]
    windows = host.os_service_pack >= package["windows"]
    return bool(exchange and windows and host.more.suite_service_pack >= package["suite"])


def suite_view(host: Host) -> Tree:
    """Return the suite's registry key: ServicePackNumber [V for its successor of 2003, a team blog; R for 2000]."""
    if host.edition != "small_business" or host.product != "2000":
        return {}
    values: Values = {}
    if host.more.suite_service_pack:
        values["ServicePackNumber"] = ("REG_DWORD", host.more.suite_service_pack)
    return {"HKLM\\SOFTWARE\\Microsoft\\SmallBusinessServer": values}
