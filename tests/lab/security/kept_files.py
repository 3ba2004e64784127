# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read which files a run has left on a server."""

from collections.abc import Iterator

from ansible_collections.mailops.exchange.lab.windows.files import Files
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.server_files import unlisted

PLACE = r"C:\Windows\mailops"


def _files_below(files: Files, folder: str) -> Iterator[str]:
    for name in files.listdir(folder):
        path = rf"{folder}\{name}"
        if files.is_dir(path):
            yield from _files_below(files, path)
        else:
            yield path


def kept(lab: Bench) -> set[str]:
    """Return the state files, and the other folders that are not empty. The table has to list each file."""
    files = lab.world.hosts["ex1"].files
    if not files.exists(PLACE):
        return set()
    paths = {path.removeprefix(f"{PLACE}\\") for path in _files_below(files, PLACE)}
    assert unlisted(paths) == set()
    folders = {f"{name}\\" for name in files.listdir(PLACE) if name != "roll" and files.listdir(rf"{PLACE}\{name}")}
    roll = rf"{PLACE}\roll"
    state_files = {rf"roll\{name}" for name in files.listdir(roll)} if files.exists(roll) else set()
    return folders | state_files
