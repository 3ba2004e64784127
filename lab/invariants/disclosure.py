# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rule 10: find passwords of the estate that a run has exposed."""

import json
from collections.abc import Iterator
from pathlib import Path

from .referee import Violation
lazy from ..windows.files import Entry
lazy from ..world import World

#: Records that a run writes for people to read.
RECORDS = ("record.json", "record.html")


def find_secrets(world: World, out: Path) -> list[Violation]:
    """Return a violation for each password in the journal, the records in `out`, and the files and tasks of machines.

    Permissions on files do not count here: every file on a machine is taken as readable.
    """
    found: list[Violation] = []
    for host, place, content in _places(world, out):
        for account in world.accounts.values():
            if account.password and any(form in content for form in _forms(account.password)):
                found.append(
                    Violation(world.clock.time, host, 10, f"the password of {account.name} is exposed in {place}")
                )
    return found


def _forms(secret: str) -> tuple[bytes, bytes]:
    return secret.encode("utf-8"), secret.encode("utf-16-le")


def _places(world: World, out: Path) -> Iterator[tuple[str, str, bytes]]:
    for entry in world.journal.entries:
        yield str(entry["host"]), "the journal", json.dumps(entry, ensure_ascii=False).encode()
    for name in RECORDS:
        path = out / name
        if path.is_file():
            yield "", name, path.read_bytes()
    for machine in world.machines.values():
        for name, volume in {**machine.files.volumes, **machine.files.unlettered}.items():
            for place, content in _files(volume.root, next(iter(volume.folders), name)):
                yield machine.name, place, content
        for task in machine.tasks.values():
            yield machine.name, f"the task {task.name}", task.command.encode()


def _files(folder: Entry, path: str) -> Iterator[tuple[str, bytes]]:
    for child in folder.children.values():
        below = f"{path}\\{child.name}"
        if child.is_dir:
            yield from _files(child, below)
        elif child.content:
            yield below, child.content
