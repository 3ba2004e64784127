# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restricts a folder to administrators and the system, with icacls of Windows versions after Server 2003.

Groups are named by identifiers, after a star, because their names differ by language. They are in quotes, because a
parenthesis would end a block of cmd.exe [V, icacls' own help and Microsoft's reference of it].
"""

from ..rights import ADMINISTRATORS, ADMINISTRATORS_ONLY
from .commands import quote

_GRANTS = " ".join(f'/grant:r "*{entry.account.sid}:(OI)(CI)F"' for entry in ADMINISTRATORS_ONLY)


def restrict_command(folder: str) -> str:
    """Return the line that gives a folder to the administrators and restricts it, with all that inherits from it.

    By default the group owns what an administrator makes, but a policy can leave it to the account [V, KB 318825]. The
    line fails only if the folder is not restricted.
    """
    name = quote(folder)
    owner = f'icacls {name} /setowner "*{ADMINISTRATORS}" /q >nul 2>nul'
    return f"({owner} & icacls {name} /inheritance:r {_GRANTS} /q >nul)"
