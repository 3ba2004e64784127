# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange 2013 to Subscription Edition on a host: its build, its services, its registry keys, its programs."""

from typing import Any

from ..tables import table
from .servers import escaped
lazy from ..windows.host import Host
lazy from ..windows.registry import Tree

#: The role of a computer with only the management tools.
TOOLS = "tools"
GROUP = "Exchange Administrative Group (FYDIBOHF23SPDLT)"
SETUP = "HKLM\\SOFTWARE\\Microsoft\\ExchangeServer\\v15"
_UNINSTALL = "HKLM\\SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Uninstall"


def products() -> dict[str, dict[str, Any]]:
    """Return the products of this generation (data/exchange_today.yml)."""
    found: dict[str, dict[str, Any]] = table("exchange_today")["products"]
    return found


def cumulative(host: Host) -> str:
    """Return the build of a host's cumulative update, without its security update."""
    *parts, revision = host.exchange_build.split(".")
    if known := products()[host.product]["updates"].get(int(parts[2])):
        return ".".join([*parts, str(known)])
    medium = host.world.packages.medium_of(host.exchange_build)
    return str(medium["build"]) if medium else ".".join([*parts, revision])


def service_rows(product: str, role: str) -> list[dict[str, Any]]:
    """Return the services of a role of Exchange, in the form of data/services.yml, or none for an older product."""
    if product not in products():
        return []
    usual = table("exchange_today")["usual_need"]
    rows = []
    for row in table("exchange_today")["services"][role]:
        if product not in row.get("not_in", ()):
            needs = row.get("after", [] if row["name"] == usual else [usual])
            rows.append({"image": f"{row['name']}.exe", "own": True, **row, "after": needs})
    return rows


def registry_view(host: Host) -> Tree:
    """Return the registry keys of setup: the folder, the build of the cumulative update, a key for each role."""
    if host.product not in products():
        return {}
    product = products()[host.product]
    root = host.exchange_root
    parts = [int(part) for part in cumulative(host).split(".")]
    names = ("MsiProductMajor", "MsiProductMinor", "MsiBuildMajor", "MsiBuildMinor")

    tree: Tree = {
        f"{SETUP}\\Setup": {
            "MsiInstallPath": ("REG_SZ", f"{root}\\"),
            **{name: ("REG_DWORD", part) for name, part in zip(names, parts, strict=True)},
        },
        f"{_UNINSTALL}\\{product['uninstall']}": {
            "DisplayName": ("REG_SZ", product["title"]),
            "InstallDate": ("REG_SZ", "20260105"),
        },
    }
    if host.role in table("exchange_today")["with_services_value"]:
        tree[f"{SETUP}\\Setup"]["Services"] = ("REG_SZ", root)

    if host.exchange_removed:
        # The values of Windows Installer are removed with the old version; the keys of roles are setup's own [R].
        tree[f"{SETUP}\\Setup"] = {}
    for role in table("exchange_today")["roles"][host.role]:
        values = tree[f"{SETUP}\\{role}"] = {}
        values["ConfiguredVersion"] = ("REG_SZ", host.more.configured_builds.get(role, cumulative(host)))
        # With early watermarks, the value outlasts the files.
        if not host.exchange_removed or host.more.marked_roles is None:
            values["UnpackedVersion"] = ("REG_SZ", cumulative(host))
        if host.exchange_upgrade and (host.more.marked_roles is None or role in host.more.marked_roles):
            # The role that setup is working on; this remains after a failure [V, the vendor's notes on
            # InstallWatermark].
            values |= {"Action": ("REG_SZ", host.exchange_upgrade), "Watermark": ("REG_SZ", role)}

    return tree


def enter(host: Host) -> None:
    """Add the entry of a server to the directory, for an Edge Transport server only if it is subscribed.

    A computer with only the management tools is no server, and has no entry [V: Get-ExchangeServer does not find it].
    Group, classes and attributes, and that 30000 is added to the build: [V]. That the entry of an Edge Transport server
    names the site that it is subscribed to: [R].
    """
    world = host.world
    directory = host.world.directory_model
    settings = (world.estate.get("hosts") or {}).get(host.name) or {}
    if host.role == "edge" and not settings.get("subscribed"):
        return

    organization = host.organization or world.prefix.lower()
    above = f"CN={escaped(organization)},{directory.exchange}"
    known = {entry["dn"] for entry in directory.entries}
    for name, kind in (
        (organization, "msExchOrganizationContainer"),
        ("Administrative Groups", "msExchAdminGroupContainer"),
        (GROUP, "msExchAdminGroup"),
        ("Servers", "msExchServersContainer"),
    ):
        above = above if name == organization else f"CN={name},{above}"
        if above not in known:
            directory._container(above, kind, name)

    if host.role == TOOLS:
        return
    major, minor, build, revision = cumulative(host).split(".")
    full = f"{host.name.lower()}.{world.domain}"
    entry = directory._container(f"CN={host.computer_name},{above}", "msExchExchangeServer", host.computer_name)
    entry["attributes"] |= {
        "objectClass": ["top", "server", "msExchExchangeServer"],
        "networkAddress": [f"netbios:{host.computer_name}", f"ncacn_ip_tcp:{full}"],
        "msExchCurrentServerRoles": [str(table("exchange_today")["role_bits"][host.role])],
        "serialNumber": [f"Version {major}.{minor} (Build {int(build) + 30000}.{revision})"],
    }
    if settings.get("site"):
        site = f"CN={escaped(settings['site'])},CN=Sites,{directory.configuration}"
        entry["attributes"]["msExchServerSite"] = [site]

    if settings.get("dag"):
        group = above.partition(",")[2]
        dags = "Database Availability Groups"
        dag = f"CN={escaped(settings['dag'])},CN={dags},{group}"
        if dag not in known:
            directory._container(dag, "msExchMDBAvailabilityGroup", settings["dag"])
        entry["attributes"]["msExchMDBAvailabilityGroupLink"] = [dag]


def show_version(host: Host) -> None:
    """Update the version in the directory to the server's cumulative update.

    The entry of an Edge Transport server keeps the version of its subscription [V, the vendor's support pages].
    """
    if host.role == "edge":
        return
    major, minor, build, revision = cumulative(host).split(".")
    for entry in host.world.directory_model.entries:
        attributes = entry["attributes"]
        if attributes["cn"] == [host.computer_name] and "msExchExchangeServer" in attributes["objectClass"]:
            attributes["serialNumber"] = [f"Version {major}.{minor} (Build {int(build) + 30000}.{revision})"]


def place_files(host: Host) -> None:
    """Write Exchange's programs with the build of the security update, which the registry does not show."""
    padded = "{:02}.{:02}.{:04}.{:03}".format(*(int(part) for part in host.exchange_build.split(".")))
    for name in table("exchange_today")["programs"][host.role]:
        path = f"{host.exchange_root}\\Bin\\{name}"
        if host.exchange_removed:
            if host.files.exists(path):
                host.files.delete(path)
            continue
        host.files.write_virtual(path, 40960, tag={"version": padded})
