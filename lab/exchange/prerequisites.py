# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prerequisites of Exchange 2013 and later on Windows: runtimes, .NET Framework, packages of Windows Installer.

A host has all of them, except those that it `lacks` in the estate. Their keys and files are in data/prerequisites.yml.
"""

from typing import Any

from ..tables import table
lazy from ..windows.host import Host
lazy from ..windows.registry import Tree

#: The product code of Exchange 2016 and later [V, public installation scripts].
_CODE = "cd981244-e9b8-405a-9026-6aeb9dcef1f1"
#: Where the policy "Turn on Script Execution" is stored [R].
POLICY = r"HKLM\SOFTWARE\Policies\Microsoft\Windows\PowerShell"
_PACKAGE = "installer_package"
_FOLDER = "folder"


def registry_view(host: Host) -> Tree:
    """Return the registry keys of the prerequisites, and the products of Windows Installer."""
    if not host.exchange_build:
        return {}
    data = table("prerequisites")
    release = data["framework"]["older" if "framework" in host.lacks else "release"]
    tree: Tree = {data["framework"]["key"]: {"Release": ("REG_DWORD", release)}}
    for word, (key, version) in data["keys"].items():
        if _there(host, word):
            tree[key] = {"Version": ("REG_SZ", str(version))}
    for code, row in _products(host).items():
        tree[f"{data['installer']}\\{code}\\InstallProperties"] = {
            "DisplayName": ("REG_SZ", row["name"]),
            "LocalPackage": ("REG_SZ", f"{host.system_root}\\Installer\\{row['package']}"),
        }
    return tree


def policy_view(host: Host) -> Tree:
    """Return the key of the Group Policy on PowerShell scripts, if the host has one."""
    if not host.exchange_build or not host.world.estate["hosts"][host.name]["script_policy"]:
        return {}
    return {POLICY: {"EnableScripts": ("REG_DWORD", 1), "ExecutionPolicy": ("REG_SZ", "RemoteSigned")}}


def place_files(host: Host) -> None:
    """Write the runtimes, and the packages of Windows Installer, of which only Exchange's own can be missing."""
    for word, name in table("prerequisites")["files"].items():
        path = f"{host.system_root}\\system32\\{name}"
        if _there(host, word):
            host.files.write_virtual(path, 849360, tag={"version": table("prerequisites")["versions"].get(word, "")})
        elif host.files.exists(path):
            host.files.delete(path)
    speech = host.role != "tools" and host.product in table("prerequisites")["speech"]["of"]
    if speech and _FOLDER not in host.lacks:
        for name in table("prerequisites")["speech"]["folders"]:
            host.files.make_dirs(f"{host.exchange_root}\\{name}")
    for row in _products(host).values():
        if "of" not in row or _PACKAGE not in host.lacks:
            host.files.write_virtual(f"{host.system_root}\\Installer\\{row['package']}", 7340032)


def is_since_cu1(build: str) -> bool:
    """Return whether a build is that of Subscription Edition CU1, or a later one."""
    return tuple(map(int, build.split("."))) >= (15, 2, 2956)


def refused(host: Host, build: str) -> dict[str, str]:
    """Return the rules that the setup of a build finds unmet, with their messages."""
    data = table("prerequisites")
    left_out = [*data["not_on"].get(host.role, ()), *data["since_cu1"]["dropped" if is_since_cu1(build) else "asked"]]
    asked = [word for word in data["rules"] if word not in left_out]
    rules = [data["rules"][word] for word in asked if not _there(host, word)]
    rules += [
        rule for name, rule in data["services"].items() if name in host.services and not host.service_running(name)
    ]
    if host.world.estate["hosts"][host.name]["script_policy"]:
        rules.append(("PowerShellExecutionPolicyCheckSet", "The PowerShell execution policy is set by Group Policy."))
    return dict(rules)


def cannot_remove(host: Host) -> tuple[str, ...]:
    """Return Windows Installer's message if the old version's package is missing [V, published setup logs]."""
    if _PACKAGE not in host.lacks or host.exchange_removed:
        return ()
    source = "The installation source for this product is not available. Verify that the source exists and that you can"
    return (f"Couldn't remove product with code {_CODE}. {source} access it. Error code is 1612.",)


def _there(host: Host, word: str) -> bool:
    return word not in [*host.lacks, *table("prerequisites")["not_on"].get(host.role, ())]


def _products(host: Host) -> dict[str, dict[str, Any]]:
    rows: dict[str, dict[str, Any]] = table("prerequisites")["products"]
    there = [] if host.exchange_removed else [host.product]
    return {code: row for code, row in rows.items() if "of" not in row or set(there) & set(row["of"])}
