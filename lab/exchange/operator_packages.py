# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages that the operator runs: where he finds them, and which ones he takes instead of the right one.

The lab's share stands in for his CD, because it has every package.
"""

import re
from typing import Any

from ..tables import table
from .installations import is_program
from .installations import run as run_installer
from .prerequisites import is_since_cu1
lazy from ..windows.files import Entry
lazy from ..world import Context, World

#: A path that a server can open: on a drive, or on a share.
_WINDOWS_PATH = re.compile(r"\w:\\|\\\\")


def at_location(context: Context, location: str, key: str) -> str | None:
    """Return the package's program at the place that a prompt names, or None if the server has none there."""
    entry = context.host.files.find(location, context) if _WINDOWS_PATH.match(location) else None
    if entry is None:
        return None
    if entry.is_dir:
        return find_below(context, location, key, "setup")
    return location if is_program(entry) else None


def find_below(context: Context, folder: str, key: str, *parts: str) -> str | None:
    """Return the path of a package's program below a folder, or None. ``parts``: its kinds, the best one first."""
    top = context.host.files.find(folder, context)
    programs = _programs_below(top, folder) if top else {}
    packages = context.world.packages
    for part in parts:
        for path, tag in programs.items():
            if tag["part"] == part and packages.described(tag["package"])["seed"] == packages.described(key)["seed"]:
                return path
    return None


def _programs_below(folder: Entry, path: str) -> dict[str, dict[str, Any]]:
    found = {}
    for child in folder.children.values():
        below = f"{path}\\{child.name}"
        if is_program(child):
            found[below] = child.tag
        found |= _programs_below(child, below)
    return found


def from_cd(context: Context, folder: str, key: str) -> str:
    """Return the package's file below a folder, and copy it there from the CD if it is missing."""
    if found := find_below(context, folder, key, "archive", "hotfix"):
        return found
    package = context.world.packages.described(key)
    on_cd = f"\\\\{next(iter(context.world.controllers))}\\updates\\{package['file']}"
    if package["kind"] == "cumulative_update":
        # Its Setup runs from the installation media.
        return on_cd
    copy = f"{folder}\\{package['file']}"
    context.host.files.make_dirs(folder, context)
    context.host.files.copy(on_cd, copy, context)
    return copy


def unpacked(context: Context, file: str, folder: str) -> str:
    """Return the program that installs a package's file. A service pack is unpacked below the folder, once."""
    tag = context.host.files.entry(file, context).tag
    if tag["part"] != "archive":
        return file
    if found := find_below(context, folder, tag["package"], "setup"):
        return found
    run_installer(context, file, [f"/x:{folder}\\unpacked", "/q"])
    return f"{folder}\\unpacked\\{context.world.packages.described(tag['package'])['setup']}"


def answers(context: Context, program: str) -> list[str]:
    """Return the switches that stand for what he clicks in the windows of an installer."""
    package = context.world.packages.described(context.host.files.entry(program, context).tag["package"])
    if package["kind"] == "service_pack":
        return []
    if package["kind"] == "cumulative_update":
        choice = "" if package["license"] == "plain" else "_DiagnosticDataOFF"
        key = ["/ProductKey:OPER-ATOR-FAKE-KEY0-2956"] if is_since_cu1(package["build"]) else []
        return ["/Mode:Upgrade", f"/IAcceptExchangeServerLicenseTerms{choice}", *key]
    if package.get("form") != "security_update":
        return ["/norestart"]
    # The .exe takes no other switch.
    return ["/passive"] if program.lower().endswith(".exe") else ["/norestart", "/passive"]


def wrong_package(world: World, key: str) -> str:
    """Return the package that he takes by mistake: the one of the same kind that comes before it on his CD."""
    wanted = world.packages.described(key)
    on_cd: dict[str, dict[str, Any]] = table("packages")["packages"]
    similar = [name for name, package in on_cd.items() if package["kind"] == wanted["kind"]]
    position = similar.index(key) if key in similar else 0
    earlier_first = [*reversed(similar[:position]), *similar[position:]]
    return next(name for name in earlier_first if world.packages.described(name)["file"] != wanted["file"])


def latest_update(world: World, key: str) -> str:
    """Return the latest security update for the same cumulative update. Other packages have no successor."""
    wanted = world.packages.described(key)
    if wanted.get("form") != "security_update":
        return key
    cumulative = wanted["build"].rpartition(".")[0]
    revisions = {}
    for package in map(world.packages.described, world.packages.keys):
        if package.get("form") == "security_update" and package["build"].startswith(f"{cumulative}."):
            revisions[int(package["build"].rpartition(".")[2])] = str(package["key"])
    return revisions[max(revisions)]
