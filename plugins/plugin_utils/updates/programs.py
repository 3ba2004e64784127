# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs that run while an update is installed."""

from ..formats.update import Update


def programs(update: Update) -> set[str]:
    """Return the image names, in lower case, of the package and the processes of its installation."""
    package = update["package"]
    files = [str(package[key]).replace("/", "\\") for key in ("file", "path") if package.get(key)]
    return {name.lower() for name in (*update["processes"], *(file.rpartition("\\")[2] for file in files))}
