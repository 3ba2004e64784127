# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give each inventory a record folder of its own, if several are run from one place.

The first one keeps the default folder, and each further one gets a folder in it. A file in each names its inventory.
"""

import os
from collections.abc import Sequence
from itertools import chain, count
from pathlib import Path

from ..files import atomic_files

INVENTORY = "inventory.txt"
"""The files and folders of the inventory, one on each line, relative to the record folder."""


def folder_of_inventory(default: Path, sources: Sequence[Path]) -> Path:
    """Return the record folder for an inventory. It need not exist. ``sources``: its files and folders."""
    if not sources:
        return default
    sources = [source.resolve() for source in sources]
    folders = [default, *(file.parent for file in sorted(default.glob(f"inventory-*/{INVENTORY}")))]
    for folder in folders:
        if _belongs_to(folder, sources):
            return folder

    # A source that no longer exists may have been renamed, or a scheduler may rewrite it for each run.
    remaining = {folder: list(filter(os.path.exists, _read_sources(folder))) for folder in folders}
    if possible_folders := [folder for folder in folders if _covers(sources, remaining[folder])]:
        return max(possible_folders, key=lambda folder: len(remaining[folder]))

    # Many sites call each inventory hosts.yml, and keep it in a folder such as inventories/test.
    path = Path(os.path.relpath(sources[-1].with_suffix(""), default.resolve().parent))
    name = "-".join(["inventory", *(part for part in path.parts[-2:] if part != os.pardir)])
    candidates = chain([default / name], (default / f"{name}-{number}" for number in count(2)))
    return next(folder for folder in candidates if folder not in folders)


def inventory_file(folder: Path, sources: Sequence[Path]) -> dict[str, str]:
    """Return the name and text of the file that gives a folder to an inventory, unless it has that already."""
    sources = [source.resolve() for source in sources]
    if not sources or _belongs_to(folder, sources):
        return {}
    return {INVENTORY: "".join(f"{os.path.relpath(source, folder.resolve())}\n" for source in sources)}


def _belongs_to(folder: Path, sources: Sequence[Path]) -> bool:
    """Return whether a folder is that of an inventory, which may have gained or lost a source since."""
    saved = _read_sources(folder)
    return bool(saved) and (_covers(saved, sources) or _covers(sources, saved))


def _covers(sources: Sequence[Path], others: Sequence[Path]) -> bool:
    return all(any(other.is_relative_to(source) for source in sources) for other in others)


def _read_sources(folder: Path) -> list[Path]:
    """Return the sources that a folder names, or none if its file is missing or cannot be read."""
    try:
        content, _is_trusted = atomic_files.read(folder / INVENTORY)
        return [Path(os.path.realpath(folder / line)) for line in content.decode().splitlines() if line]
    except OSError, ValueError:
        return []
