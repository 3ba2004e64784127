# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of custom tasks in a plan's content. Digests and saved plans contain them, so their words have to stay."""

from pathlib import Path

from ...run.places import Place


def file_item(path: str | Path) -> str:
    """Return the name of a task file, without its place."""
    return f"file {Path(path).name}"


def role_item(role: str) -> str:
    """Return the name of a role, without its place."""
    return f"role {role}"


def item_row_name(item: str, place: Place) -> str:
    """Return the name of the row of a file or role in a place."""
    return f"The {item} in {place}"


def list_name(place: Place) -> str:
    """Return the name of the row with the order of the files in a place."""
    return item_row_name("list of the files", place)


def is_item_of(name: str, place: Place) -> bool:
    """Return whether a row is that of a file or role in a place."""
    return name.endswith(f" in {place}") and name != list_name(place)
