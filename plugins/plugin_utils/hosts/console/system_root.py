# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The folder of Windows, and the folders that runs have left, read together with other queries."""

import re
from dataclasses import dataclass

from ..legacy_folder import ROOT
from ..run_folder import NAME

DEFAULT_ROOT = r"C:\Windows"
COMMON_ROOTS = (DEFAULT_ROOT, r"C:\WINDOWS")
"""The spellings that a run remembers for a host, so that it need not ask again."""
_WINDOWS_MARKER = "root"
_LEGACY_MARKER = "left"
_RUN_FOLDER_MARKER = "own"


@dataclass(frozen=True)
class Folders:
    r"""Folders of a host."""

    windows: str
    """Folder of Windows, or empty if it is unknown."""
    has_legacy_folder: bool
    """True if the folder of an earlier release exists (see ``legacy_folder``)."""
    has_run_folder: bool = False
    """True if the folder of the runs exists."""
    run_folder_is_link: bool = False
    """True if the folder of the runs is a link."""


def folders_query(token: str) -> str:
    """Return a line that prints the folders, for ``parse_folders``. Other commands may follow after an ``&``."""
    run_folder = rf"%SystemRoot%\{NAME}"
    return (
        f'echo {token}{_WINDOWS_MARKER}%SystemRoot%& (if exist "{ROOT}\\" echo {token}{_LEGACY_MARKER})&'
        # The attribute L selects links, by their bare names [V, help of dir]. Server 2003 rejects it.
        f' (if exist "{run_folder}\\" (echo {token}{_RUN_FOLDER_MARKER}& dir /b /a:l "{run_folder}*" 2>nul))'
    )


def parse_folders(answer: str, token: str) -> Folders:
    """Return the folders from the output of the line of ``folders_query``, which may contain other output."""
    match = re.search(rf"{token}{_WINDOWS_MARKER}([A-Za-z]:\\[^\r\n]*)", answer)
    windows = match[1].strip().rstrip("\\") if match else ""
    _before, run_folder_marker, rest = answer.partition(f"{token}{_RUN_FOLDER_MARKER}")
    is_link = re.search(rf"^{NAME}\s*$", rest, re.IGNORECASE | re.MULTILINE) is not None
    return Folders(
        windows,
        has_legacy_folder=f"{token}{_LEGACY_MARKER}" in answer,
        has_run_folder=bool(run_folder_marker),
        run_folder_is_link=is_link,
    )
