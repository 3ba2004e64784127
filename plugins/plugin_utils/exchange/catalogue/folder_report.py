# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report what a run would make of each file in its package folders."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ...files import printable
from ...files.paths import Folders
from ...formats.update import Update
from .check import CatalogueError
from .load import load


@dataclass
class FolderReport:
    """The files of the package folders, each in one of three lists."""

    recognized: dict[Path, Update] = field(default_factory=dict)
    refused: list[tuple[str, str]] = field(default_factory=list)
    """The problem and the remedy of each file that would stop a run."""
    unused: list[Path] = field(default_factory=list)
    """Files that are no update, or of whose update the folder has a better package."""

    def lines(self) -> list[str]:
        """Return the report for the terminal."""
        lines = []
        for file, update in self.recognized.items():
            lines += [f"recognized: {printable.line(file.name)}", f"  {_describe(update)}"]
        lines += [f"not used: {printable.line(file.name)}" for file in self.unused]
        return lines


def examine_folders(sources: Sequence[str], folders: Folders) -> FolderReport:
    """Read package folders and catalogue files as a run does. Raises CatalogueError for a catalogue file's mistake."""
    errors: list[CatalogueError] = []
    updates = load(sources, folders, unusable=errors).values()
    report = FolderReport(refused=[(str(error), error.remedy) for error in errors])
    refused_paths = [Path(error.file) for error in errors]
    for update in updates:
        if unproved := update["package"].get("unproved"):
            report.refused.append((unproved["what"], unproved["remedy"]))
            refused_paths.append(Path(unproved["path"]))

    for file in _folder_contents(sources):
        if any(path.is_relative_to(file) for path in refused_paths):
            continue
        update_in_file = next((update for update in updates if _is_package_in(update, file)), None)
        if update_in_file is None:
            report.unused.append(file)
        elif update_in_file["package"]["sha256"]:
            report.recognized[file] = update_in_file
        else:
            problem = f"{printable.line(str(file))} has no signature that can be verified"
            remedy = f"Give its SHA-256 in a catalogue file, as package.sha256 of {update_in_file['id']}."
            report.refused.append((problem, remedy))
    return report


def _folder_contents(sources: Iterable[str]) -> list[Path]:
    folders = [Path(source) for source in sources if Path(source).is_dir()]
    return [file for folder in folders for file in sorted(folder.iterdir())]


def _is_package_in(update: Update, file: Path) -> bool:
    """Return whether a file is an update's package, or is the folder with its extracted installation media."""
    package_path = update["package"]["path"]
    return bool(package_path) and Path(str(package_path)).is_relative_to(file)


def _describe(update: Update) -> str:
    details = [update["id"]]
    if update["kb"]:
        details.append(update["kb"])
    if build := update["result"].get("build"):
        details.append(f"build {build}")
    return f"{update['title']} ({', '.join(details)})"
