# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Registry views of the simulated system: Exchange, updates, Windows, services, the cluster."""

from collections.abc import Callable

from ..tables import table
from ..windows.balancing import registry_view
from ..windows.registry import Data, Tree, Values
from ..windows.services import PROTECTED
from ..windows.systems import TODAY
from . import prerequisites
from .edge import ROLE as EDGE
from .exchange2000 import suite_view
from .forest import site_of_host
from .modern_exchange import products as products_of_today
from .modern_exchange import registry_view as today_view
from .update_client import KEY as WINDOWS_UPDATES
lazy from ..windows.cluster import Resource
lazy from ..windows.host import Host

SOFTWARE = "HKLM\\SOFTWARE\\Microsoft"
SYSTEM = "HKLM\\SYSTEM\\CurrentControlSet"
#: Language identifiers of Windows, as texts of four hexadecimal digits [V, Windows' language identifiers].
LANGUAGES = {"en": "0409", "de": "0407", "it": "0410"}
_START = {"boot": 0, "system": 1, "auto": 2, "manual": 3, "disabled": 4}


def text(value: str) -> tuple[str, Data]:
    """Return a REG_SZ value."""
    return ("REG_SZ", value)


def number(value: int) -> tuple[str, Data]:
    """Return a REG_DWORD value."""
    return ("REG_DWORD", value)


def several(values: list[str]) -> tuple[str, Data]:
    """Return a REG_MULTI_SZ value."""
    return ("REG_MULTI_SZ", list(values))


def exchange_setup(host: Host) -> Tree:
    """Return `Exchange\\Setup`: value names [V, KB texts]; that ServicePackBuild holds the build: [R]."""
    if not host.product or host.product in products_of_today():
        return {}
    product = table("products")["products"][host.product]
    values: Values = {
        "Services": text(host.exchange_root),
        "AdminDest": text(host.exchange_root),
        "Build": number(product["levels"][0]["build"]),
        "NewestBuild": number(int(host.build)),
        "Services Version": number(product["services_version"]),
    }
    if host.product != "5.5":
        values["MsiInstallPath"] = text(host.exchange_root + "\\")
    if host.service_pack:
        values["ServicePackNumber"] = number(host.service_pack)
        values["ServicePackBuild"] = number(int(host.build))
    uninstall = f"{SOFTWARE}\\Windows\\CurrentVersion\\Uninstall\\Microsoft Exchange"
    return {f"{SOFTWARE}\\Exchange\\Setup": values, uninstall: {"DisplayName": text(product["title"])}}


def updates(host: Host) -> Tree:
    """Return the installed hotfixes, under the folder of the next service pack [V, security bulletins]."""
    tree: Tree = {}
    product = table("products")["products"].get(host.product) or {"prefix": "KB", "updates": "Windows Server 2003"}
    for hotfix in host.hotfixes:
        windows = table("products")["windows_hotfixes"].get(hotfix)
        name = hotfix if windows or product["prefix"] else hotfix.removeprefix("KB")
        name += host.more.hotfix_endings.get(hotfix, "")
        folder = windows or host.hotfix_folders.get(hotfix) or f"{product['updates']}\\SP{host.service_pack + 1}"
        tree[f"{SOFTWARE}\\Updates\\{folder}\\{name}"] = {
            "Description": text(f"Update {hotfix}"),
            "InstalledBy": text("Administrator"),
            "PackageVersion": text("1.0"),
        }
        tree[f"{SOFTWARE}\\Updates\\{folder}\\{name}\\Filelist"] = {}
    return tree


#: Files that are replaced at the next start, each with its new name: a library in use; a file that a browser has
#: replaced [V, reports of such entries], which is only to be deleted.
_FILES = {
    "renames": ["\\??\\{root}\\Temp\\exchange.tmp", "!\\??\\{root}\\system32\\exchange.dll"],
    "left_over": ["\\??\\C:\\Program Files\\Google\\Chrome\\Temp\\scoped_dir16328\\old_chrome.exe", ""],
}


def windows(host: Host) -> Tree:
    """Return version, code pages, names and the kind of product [R]."""
    system = table("products")["systems"][host.os]
    version: Values = {
        "CurrentVersion": text(system["version"]),
        "CurrentBuildNumber": text(str(system["build"])),
        "ProductName": text(system["title"]),
        "SystemRoot": text(host.system_root),
    }
    if host.os in TODAY:
        version["InstallationType"] = text("Client" if system.get("desk") else "Server")

    if system.get("kernel") == "10.0":
        version |= {"CurrentMajorVersionNumber": number(10), "CurrentMinorVersionNumber": number(0)}
    if host.os_service_pack:
        version["CSDVersion"] = text(f"Service Pack {host.os_service_pack}")

    suites = ["Small Business"] if host.edition == "small_business" else []
    suites += ["Enterprise"] if host.edition == "enterprise" else []
    language = LANGUAGES[host.language]
    name: Values = {"ComputerName": text(host.computer_name)}
    manager: Values = {"BootExecute": several(["autocheck autochk *"])}
    waiting = _FILES["left_over"] if host.more.left_over else []
    if host.pending_restart and (host.os not in TODAY or host.more.restart_mark in _FILES):
        mark = host.more.restart_mark if host.os in TODAY else "renames"
        waiting = [*_FILES[mark], *(waiting if mark != "left_over" else [])]

    if waiting:
        manager["PendingFileRenameOperations"] = several([each.format(root=host.system_root) for each in waiting])
    return {
        f"{SOFTWARE}\\Windows NT\\CurrentVersion": version,
        f"{SYSTEM}\\Control\\Nls\\CodePage": {
            "OEMCP": text(str(host.oem_codepage)),
            "ACP": text(str(host.ansi_codepage)),
        },
        f"{SYSTEM}\\Control\\ComputerName\\ComputerName": name,
        f"{SYSTEM}\\Control\\ComputerName\\ActiveComputerName": name,
        f"{SYSTEM}\\Control\\Nls\\Language": {"InstallLanguage": text(language), "Default": text(language)},
        # LanmanNT is a domain controller
        f"{SYSTEM}\\Control\\ProductOptions": {
            "ProductType": text("LanmanNT" if host.controller else "WinNT" if system.get("desk") else "ServerNT"),
            "ProductSuite": several(suites),
        },
        f"{SYSTEM}\\Control\\Session Manager": manager,
        **restart_marks(host),
        **servicing(host),
        f"{SYSTEM}\\Services\\Tcpip\\Parameters": {
            "Hostname": text(host.name),
            "Domain": text("" if host.role == EDGE else host.world.domain),
        },
        **_site(host),
    }


def _site(host: Host) -> Tree:
    """Return the site that Net Logon found for a member of the domain [V, Microsoft's reference of the registry]."""
    if host.os not in TODAY or host.role == EDGE or host.name not in host.world.hosts:
        return {}
    site = site_of_host(host.world, host.name)
    return {f"{SYSTEM}\\Services\\Netlogon\\Parameters": {"DynamicSiteName": text(site)}}


def restart_marks(host: Host) -> Tree:
    """Return the marks of a pending restart on a modern Windows, besides files to be renamed; most are empty keys.

    [V, Get-ServerRebootPending.ps1 of microsoft/CSS-Exchange]
    """
    if not host.pending_restart or host.os not in TODAY:
        return {}
    current = f"{SOFTWARE}\\Windows\\CurrentVersion"
    marks: dict[str, Tree] = {
        "servicing": {f"{current}\\Component Based Servicing\\RebootPending": {}},
        "windows_update": {f"{current}\\WindowsUpdate\\Auto Update\\RebootRequired": {}},
        "update_program": {f"{SOFTWARE}\\Updates\\UpdateExeVolatile": {"Flags": number(1)}},
    }
    # An installed .msu leaves its own mark, whichever other one was there before.
    return marks.get(host.more.restart_mark, {}) | (marks["servicing"] if host.more.hotfixes_after_restart else {})


def servicing(host: Host) -> Tree:
    """Return whether Windows installs its updates (2), waits for their restart (1), or is idle (0).

    [V, plugins/action/win_updates.py of ansible.windows 3.7.0]
    """
    if host.os not in TODAY:
        return {}
    value = 2 if WINDOWS_UPDATES in host.installing else int(bool(restart_marks(host)))
    key = f"{SOFTWARE}\\Windows\\CurrentVersion\\Component Based Servicing\\Interface"
    return {key: {"ServicingInProgress": number(value)}}


def users(host: Host) -> Tree:
    """Return the hives of the service accounts, which only administrators may read [R]; NT 4.0 has none."""
    if host.os == "nt4":
        return {}
    values = {"TEMP": text("%USERPROFILE%\\Local Settings\\Temp")}
    return {f"HKU\\S-1-5-{account}\\Environment": values for account in (19, 20)}


def services(host: Host) -> Tree:
    """Return the keys of the services."""
    return {
        f"{SYSTEM}\\Services\\{service.name}": {
            "DisplayName": text(service.display),
            "ImagePath": ("REG_EXPAND_SZ", service.path or f"%SystemRoot%\\system32\\{service.image}"),
            "ObjectName": text(service.account),
            "Start": number(_START[service.start_type]),
            "Type": number(16 if service.own_process else 32),
            **({"DelayedAutostart": number(1)} if service.delayed else {}),
            **({"LaunchProtected": number(3)} if service.refuses == PROTECTED else {}),
        }
        for service in host.services.values()
    }


def shares(host: Host) -> Tree:
    """Return the shares of the machine: a value for each share [R], whose lines are its parameters."""
    own = [root[2:].split("\\") for root in host.world.shares]
    names = [name for server, name in own if server.lower() == host.computer_name.lower()]
    parameters = ("CSCFlags=0", "MaxUses=4294967295", "Permissions=0", "Remark=", "Type=0")
    return {
        f"{SYSTEM}\\Services\\LanmanServer\\Shares": {
            name: several(sorted([*parameters, f"Path=D:\\{name}"])) for name in names
        }
    }


def _persistent_state(resource: Resource, host: Host) -> Values:
    """Return the value `PersistentState` of a resource, which is 0 if it was taken offline.

    Otherwise the value is deleted [V, "PersistentState Property for Resources" in the Cluster SDK of NT 4.0]. Server
    2003 has 0xffffffff for a resource that follows its group [V, KB 259243].
    """
    if not resource.persistent_state:
        return {"PersistentState": number(0)}
    return {"PersistentState": number(0xFFFFFFFF)} if host.os == "server2003" else {}


def cluster(host: Host) -> Tree:
    """Return `HKLM\\Cluster`, which is loaded while the Cluster service runs; layout [R].

    It has neither current owners nor states [R].
    """
    found = host.cluster
    if found is None or not host.service_running("ClusSvc"):
        return {}
    guid = {resource.name: resource.guid for resource in found.resources.values()}
    ids = {node.name: str(node.id) for node in found.nodes.values()}
    core = next(iter(found.groups.values()))  # A virtual server may have the quorum, but never comes first.
    name = next(r for r in core.resources if r.type == "Network Name")

    tree: Tree = {
        "HKLM\\Cluster": {
            "ClusterName": text(str(name.private["Name"])),
            "ClusterInstanceID": text(found.instance_id),
            "ClusterNameResource": text(name.guid),
        },
        "HKLM\\Cluster\\Quorum": {
            **({"Resource": text(guid[found.quorum_resource])} if found.quorum_known else {}),
            "Path": text(found.quorum_path),
            "MaxQuorumLogSize": number(4194304),
        },
    }
    for node in found.nodes.values():
        tree[f"HKLM\\Cluster\\Nodes\\{node.id}"] = {"NodeName": text(node.name), "Suspended": number(int(node.paused))}

    for group in found.groups.values():
        values: Values = {
            "Name": text(group.name),
            "PersistentState": number(group.persistent_state),
            "Contains": several([resource.guid for resource in group.resources]),
            **{key: number(value) for key, value in group.properties.items()},
        }
        if group.description:
            values["Description"] = text(group.description)
        if group.preferred_owners:
            values["PreferredOwners"] = several([ids[node] for node in group.preferred_owners])
        tree[f"HKLM\\Cluster\\Groups\\{group.guid}"] = values

    for resource in found.resources.values():
        key = f"HKLM\\Cluster\\Resources\\{resource.guid}"
        values = {
            "Name": text(resource.name),
            "Type": text(resource.type),
            **_persistent_state(resource, host),
            "PossibleOwners": several([ids[node] for node in resource.possible_owners]),
            **{name: number(value) for name, value in resource.properties.items()},
        }
        if resource.depends_on:
            values["DependsOn"] = several([guid[needed] for needed in resource.depends_on])

        tree[key] = values
        tree[f"{key}\\Parameters"] = {
            name: number(value) if isinstance(value, int) else text(str(value))
            for name, value in resource.private.items()
        }

    for kind in {resource.type for resource in found.resources.values()}:
        tree[f"HKLM\\Cluster\\ResourceTypes\\{kind}"] = {
            "DllName": text("exres.dll" if "Exchange" in kind else "clusres.dll")
        }
    return tree


#: The views, each with the key above everything that it shows.
VIEWS: list[tuple[str, Callable[[Host], Tree]]] = [
    (SOFTWARE, exchange_setup),
    (SOFTWARE, today_view),
    (r"HKLM\SOFTWARE", prerequisites.registry_view),
    (prerequisites.POLICY, prerequisites.policy_view),
    (f"{SOFTWARE}\\Updates", updates),
    (f"{SOFTWARE}\\SmallBusinessServer", suite_view),
    ("HKLM", windows),
    ("HKU", users),
    (f"{SYSTEM}\\Services", services),
    (f"{SYSTEM}\\Services\\WLBS", registry_view),
    (f"{SYSTEM}\\Services\\LanmanServer", shares),
    ("HKLM\\Cluster", cluster),
]
