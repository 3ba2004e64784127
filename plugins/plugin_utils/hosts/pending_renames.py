# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Files that Windows renames or deletes at its next start (``PendingFileRenameOperations``). Pure.

Each entry is a pair of a file and its new name; without a new name the file is deleted. Names begin with ``\??\``. A
``!`` before the new name means that it replaces an existing file [V, Microsoft's pages on MoveFileEx and PendMoves].
Browsers and antivirus programs leave such entries on healthy servers every few days [V, issues of several projects];
they concern neither Windows nor Exchange.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import zip_longest

_PREFIX = r"(?:!|\*\d+)*\\\?\?\\"
_SEPARATOR = re.compile(rf"\\0(?=\\0|$|{_PREFIX})")
r"""Separator that reg.exe puts between two texts. A name that begins with 0 contains it, too (``C:\Temp\0b1c.tmp``)."""
_MAX_LISTED = 3


def pairs(values: Sequence[str]) -> list[tuple[str, str]]:
    """Return each file with its new name, or with an empty one if it will be deleted."""
    paths = [re.sub(f"^{_PREFIX}", "", value) for value in _SEPARATOR.split("\\0".join(values))]
    return [(file, name) for file, name in zip_longest(paths[::2], paths[1::2], fillvalue="") if file]


def affects_folders(entry: tuple[str, str], folders: Iterable[str]) -> bool:
    """Return whether an entry moves a file into one of the folders, or out of or within one."""
    file, name = (path.casefold() for path in entry)
    prefixes = [folder.rstrip("\\").casefold() + "\\" for folder in folders if folder]
    return bool(name) and any(path.startswith(folder) for path in (file, name) for folder in prefixes)


def describe_renames(entries: Sequence[tuple[str, str]], folders: Iterable[str]) -> list[str]:
    """Return phrases for the first entries, those that affect the folders before others, and the number of the rest."""
    folder_list = list(folders)
    rows = sorted(entries, key=lambda entry: not affects_folders(entry, folder_list))
    phrases = [f"{file} becomes {name}" if name else f"{file} is deleted" for file, name in rows[:_MAX_LISTED]]
    if len(rows) > _MAX_LISTED:
        phrases.append(f"{len(rows) - _MAX_LISTED} more")
    return phrases
