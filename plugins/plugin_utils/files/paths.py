# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Paths as operators write them: whether they are on a server or on the control node, and which file they mean.

All relative paths on the control node are resolved in the same way: first next to the inventory, then in the folder
where the run was started. ``actions/folders.py`` knows these folders. Code without Ansible passes them itself.
"""

import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import unquote

from ..hosts.errors import Refused

_BLANKS = " \t\r\n\u00a0\u202f\ufeff"
_CONTROL = re.compile(r"[\x00-\x1f\x7f\x85]")
_WINDOWS_PATH = re.compile(r"[A-Za-z]:[\\/]|\\{2,}[^\\]|//[^/]")
_NAME_PUNCTUATION = frozenset(" ._-+,;=()[]{}#&'@$~^`%!")
"""The characters of ASCII that a file name may have beside letters and digits."""
_DEVICE = re.compile(r"(?:CON|PRN|AUX|NUL|CON(?:IN|OUT)\$|(?:COM|LPT)[\d¹²³]) *(?:\.|$)", re.IGNORECASE)


@dataclass(frozen=True)
class Folders:
    """Folders in which relative paths are looked up, in this order."""

    inventory: tuple[str, ...] = ()
    """Folders with the sources of the inventory; empty if it is not a file (``-i host,``)."""
    working: tuple[str, ...] = ()
    """Folders where the run was started."""
    named_in: str = ""
    """Folder of the file that contains the path, if that is not the inventory. It comes last."""
    cache_folder: str = field(default="", compare=False)
    """Folder of the cache for inspected files, or empty for none. No paths are looked up there."""


def find(path: str, setting: str, folders: Folders) -> str:
    """Return the full path of the file or folder that an operator has named in ``setting`` (a variable or an option).

    ``~`` and environment variables are expanded as Ansible does it. Raises Refused if there is no such file, with every
    folder that was searched, and if the path is one of a Windows server.
    """
    given = _without_scheme(_strip_quotes(path, setting))
    # //srv/a.yml may also come from a template that joins a folder with a trailing slash and a path.
    if is_windows_path(given) and not Path(given).exists():
        raise Refused(
            f"{setting} is set to the Windows path {given}, but a file on the control node is expected",
            remedy="Copy the file to the machine that runs ansible-playbook, and specify its path there.",
        )
    # As Ansible does it: Path.expanduser fails for an unknown user.
    given = os.path.expanduser(os.path.expandvars(given))  # noqa: PTH111
    existing = _first_existing(given, folders)
    if existing is None:
        raise Refused(f"{setting} names {given}, which {_describe_search(given, folders)}", remedy=_NOT_FOUND_REMEDY)
    return str(existing)


_NOT_FOUND_REMEDY = "Put the file there, or specify its full path on the machine that runs ansible-playbook."


def exists(path: str, folders: Folders) -> bool:
    """Return whether ``find`` would find a path on the control node."""
    return _first_existing(path, folders) is not None


def _first_existing(given: str, folders: Folders) -> Path | None:
    return next((candidate for candidate in _candidates(given, folders) if candidate.exists()), None)


def server_path(path: str, setting: str) -> str:
    r"""Return a path on a Windows server or share in Windows' spelling: ``\\server\share\file``, ``D:\file``.

    Slashes, ``file://``, surrounding blanks and quotation marks, and doubled backslashes are corrected. Raises Refused
    for a path of the control node, an incomplete share, and a path damaged by double quotes in YAML.
    """
    text = normalise_path(path, setting)
    if is_windows_path(text):
        return text
    raise Refused(
        f"{setting} names {text}, which is not a path on a Windows server; control node paths do not work there",
        remedy="Specify a path on the server ('D:\\updates\\...') or on a share ('\\\\server\\share\\...').",
    )


def normalise_path(path: str, setting: str) -> str:
    """Return a path as ``server_path`` does, or one of the control node without surrounding blanks and quotes."""
    text = _without_scheme(_strip_quotes(path, setting))
    if is_windows_path(text):
        return _in_windows_spelling(text)
    if re.match(r"\\[^\\]", text):
        raise Refused(
            f"{setting} names {text}: a share begins with two backslashes", remedy=f"Write '\\{text}' in single quotes."
        )
    return text


def is_windows_path(path: str) -> bool:
    """Return whether a path is one on a Windows server or a share, with backslashes or slashes."""
    return bool(_WINDOWS_PATH.match(path))


def name_problem(name: str) -> str:
    r"""Return why a file cannot have this name in a folder of a Windows server, or "" if it can.

    Linux allows almost any name. Windows reads ``a\..\b`` as a path, ``a:b`` as a stream of the file ``a``, ``a.`` as
    ``a``, and ``nul.exe`` as a device.
    """
    for character in name:
        is_allowed = (
            (character.isalnum() or character in _NAME_PUNCTUATION) if character.isascii() else character.isprintable()
        )
        if not is_allowed:
            return f"has the character {character if character.isprintable() else ascii(character)} in its name"
    if not name or name.endswith((".", " ")):
        return "has a name that ends with a dot or a blank"
    return "has the name of a Windows device" if _DEVICE.match(name) else ""


def _in_windows_spelling(text: str) -> str:
    text = text.replace("/", "\\")
    is_share = text.startswith("\\\\")
    return ("\\\\" if is_share else "") + re.sub(r"\\+", r"\\", text.lstrip("\\"))


def _strip_quotes(given: str, setting: str) -> str:
    """Return the path without surrounding blanks and quotation marks, which a form or "Copy as path" may add."""
    text = str(given).strip(_BLANKS)
    if len(text) > 1 and text[0] == text[-1] and text[0] in "\"'":
        text = text[1:-1].strip(_BLANKS)
    if not text:
        raise Refused(f"{setting} names an empty path", remedy="Omit it, or specify the path of a file.")
    if _CONTROL.search(text):
        raise Refused(
            f"{setting} names {text!r}, which contains a control character",
            remedy="Write the path in single quotes: YAML treats a backslash in double quotes as an escape character.",
        )
    return text


def _without_scheme(text: str) -> str:
    r"""Return a path without ``file://``.

    ``file:///srv/a`` becomes ``/srv/a``, ``file:///C:/a`` becomes ``C:/a``, and ``file://server/share`` becomes
    ``\\server\share``.
    """
    if not text.lower().startswith("file://"):
        return text
    server, slash, path = text[len("file://") :].partition("/")
    path = unquote(path)
    if server.lower() not in ("", "localhost"):
        return "\\\\" + f"{server}\\{path}".replace("/", "\\")
    return path if is_windows_path(path) else slash + path


def _candidates(given: str, folders: Folders) -> Iterator[Path]:
    """Yield the full paths that may be meant, in the order in which they are tried."""
    for spelling in dict.fromkeys((given, given.replace("\\", "/"))):
        path = Path(spelling)
        if not path.is_absolute():
            places = (*folders.inventory, *folders.working, folders.named_in)
            yield from (Path(folder) / path for folder in places if folder)
            continue
        yield path
        # For options of a connection with the type `path`, Ansible has already prepended the working folder.
        for folder in folders.working:
            if path.is_relative_to(folder):
                yield from (Path(other) / path.relative_to(folder) for other in folders.inventory)


def _describe_search(given: str, folders: Folders) -> str:
    """Return a phrase with the folders that were searched."""
    if Path(given).is_absolute():
        return "does not exist"
    inventory = " and ".join(folders.inventory)
    working = " and ".join(folders.working)
    if folders.named_in and folders.named_in not in (*folders.inventory, *folders.working):
        return f"is not in {' or '.join((*folders.inventory, *folders.working, folders.named_in))}"
    if inventory and {*folders.inventory} >= {*folders.working}:
        return f"is not in {inventory}, where the inventory is and the run was started"
    if inventory:
        return f"is neither beside the inventory ({inventory}) nor in the working folder ({working})"
    return f"is not in the working folder ({working}); the inventory is not a file, so it has no folder to search"
