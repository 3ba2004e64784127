# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The folder of Windows, and the folders that runs have left, read together with other queries."""

from __future__ import annotations

import re
from dataclasses import dataclass

from ..legacy_folder import ROOT
from ..run_folder import NAME

USUAL = r"C:\Windows"
OFTEN = (USUAL, r"C:\WINDOWS")
_ROOT, _LEFT, _HERE = "root", "left", "own"


@dataclass(frozen=True)
class Folders:
    r"""Folders of a host."""

    windows: str
    """Folder of Windows, or empty if it is unknown."""
    left: bool
    """True if the folder of an earlier release exists (see ``legacy_folder``)."""
    here: bool = False
    """True if the folder of the runs exists."""
    linked: bool = False
    """True if the folder of the runs is a link."""


def question(token: str) -> str:
    """Return a line that prints the folders, for ``parse_folders``. Other commands may follow after an ``&``."""
    own = rf"%SystemRoot%\{NAME}"
    return (
        f'echo {token}{_ROOT}%SystemRoot%& (if exist "{ROOT}\\" echo {token}{_LEFT})&'
        # The attribute L selects links, by their bare names [V, help of dir; Server 2003 does not know it, and says
        # so].
        f' (if exist "{own}\\" (echo {token}{_HERE}& dir /b /a:l "{own}*" 2>nul))'
    )


def parse_folders(answer: str, token: str) -> Folders:
    """Return the folders from the output of the line of ``question``, which may contain other output."""
    match = re.search(rf"{token}{_ROOT}([A-Za-z]:\\[^\r\n]*)", answer)
    windows = match[1].strip().rstrip("\\") if match else ""
    unused, here, rest = answer.partition(f"{token}{_HERE}")
    del unused
    linked = re.search(rf"^{NAME}\s*$", rest, re.IGNORECASE | re.MULTILINE) is not None
    return Folders(windows, f"{token}{_LEFT}" in answer, bool(here), linked)
