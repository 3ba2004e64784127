# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files and folders that are on a host before the run (``files``): their rules, and how they are created."""

import dataclasses
import random
import string
from typing import Any

from ..errors import EstateError, Win32Error
from ..exchange import edge
from ..windows.files import Volume
from ..windows.host import Host
from ..windows.identities import account_sid
from ..windows.rights import PLAIN, Rights, Token
from ..world import Account, Context
from .machines import ACCOUNTS
from .validation_errors import Rules
from .yaml_lines import Place, shown

_NOTHING = {"owner": None, "lines": None, "link": None}


def complete_files(host: dict[str, Any]) -> None:
    """Fill in the defaults: a folder that was created by an administrator."""
    host["files"] = {path: _NOTHING | (left or {}) for path, left in (host.get("files") or {}).items()}


def check_files(rules: Rules, name: str) -> None:
    """Report files that cannot exist on a server."""
    host = rules.estate["hosts"][name]
    files: dict[str, dict[str, Any]] = host["files"]
    here: Place = ("hosts", name, "files")
    texts = [path.casefold() for path, left in files.items() if left["lines"] is not None]
    administrators = [account for account, local_admin, unused in ACCOUNTS if local_admin]
    rules.distinct([((*here, path), path.rstrip("\\")) for path in files], "the name of a file")
    for path, left in files.items():
        place = (*here, path)
        if left["lines"] is not None and left["link"] is not None:
            rules.wrong(place, "is both a text file and a link; expected lines or link")
        if left["link"] is not None and host["os"] == "nt4":
            rules.wrong((*place, "link"), "Windows NT 4.0 has no links to folders; expected another system, or no link")
        if (left["owner"] or "").casefold() in administrators:
            text = f"{shown(left['owner'])} is an administrator; expected an account without rights, or nothing here"
            rules.wrong((*place, "owner"), text)
        above = next((text for text in texts if path.casefold().startswith(f"{text}\\")), None)
        if above:
            rules.wrong(place, f"is in {shown(above)}, which is a text file; expected a folder above it")


def place_files(host: Host, files: dict[str, dict[str, Any]]) -> None:
    """Create the files and folders, parents first. Raises EstateError."""
    for path in sorted(files, key=lambda each: each.rstrip("\\").count("\\")):
        try:
            _place(host, path.rstrip("\\"), files[path])
        except Win32Error as problem:
            text = f"hosts.{host.name}.files.{path}: conflicts with a Windows file or folder (error {problem.code})"
            raise EstateError(text) from problem


def _place(host: Host, path: str, left: dict[str, Any]) -> None:
    files = host.files
    for each in (path, left["link"] or path):
        files.volumes.setdefault(each[:2].upper(), Volume())
    context = _as(host, left["owner"]) if left["owner"] else None
    there = files.find(path, itself=True)
    files.make_dirs(path.rpartition("\\")[0] + "\\", context)
    if left["link"]:
        files.make_dirs(left["link"])
        files.make_link(path, left["link"], context)
    elif left["lines"] is not None:
        text = "".join(f"{line}\r\n" for line in left["lines"])
        files.write(path, text.encode(f"cp{host.oem_codepage}", "replace"), context)
    else:
        files.make_dirs(path, context)
    if there is not None and context is not None and context.token.rights is not None:
        there = files.entry(path, itself=True)
        there.rights = dataclasses.replace(there.rights or PLAIN, owner=context.token.rights.owner)


def _as(host: Host, name: str) -> Context:
    """Return the context in which an account creates files. The account is added if it does not exist.

    It may write everywhere, as if an administrator had allowed that.
    """
    world = host.world
    computer = host.computer_name if host.role == edge.ROLE else ""
    full = f"{computer or world.prefix}\\{name}"
    if full.lower() not in world.accounts:
        # A separate random source keeps everything else that depends on the estate's seed unchanged.
        letters = random.Random(f"{world.estate.get('seed', 1)} {full}")
        password = "".join(letters.choice(string.ascii_letters + string.digits) for unused_place in range(16))
        world.accounts[full.lower()] = Account(full, password, computer=computer)
    return dataclasses.replace(host.context(full), token=Token(rights=Rights(account_sid(world, full))))
