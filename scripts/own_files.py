# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""own_files.py FOLDER: copy the files of the collection into a new folder, without those that a user keeps among them.

ansible-galaxy takes whatever galaxy.yml does not exclude, even an inventory or the password of a vault.
"""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

TOP_FILES = (
    ".ansible-lint",
    "CHANGELOG.rst",
    "CODE_OF_CONDUCT.md",
    "CONTRIBUTING.md",
    "LICENSE",
    "Makefile",
    "README.md",
    "SECURITY.md",
    "galaxy.yml",
    "pyproject.toml",
    "requirements-legacy.txt",
    "requirements.txt",
    # An unpacked tarball has these instead of galaxy.yml.
    "FILES.json",
    "MANIFEST.json",
)
FOLDERS = (
    "LICENSES",
    "changelogs",
    "docs",
    "examples",
    "lab",
    "meta",
    "playbooks",
    "plugins",
    "requirements",
    "roles",
    "scripts",
)
CACHES = {"__pycache__", ".plugin-cache.yaml", ".gitkeep"}
# An archive has no list of its files, so their names have to tell.
SUFFIXES = {".cfg", ".j2", ".json", ".md", ".mk", ".pem", ".png", ".ps1", ".py", ".rst", ".sh", ".txt", ".yaml", ".yml"}
EXAMPLE_FILES = {
    "README.md",
    "ansible.cfg",
    "inventory.yml",
    "krb5.conf",
    "site.yml",
    "site-updates.yml",
    "prerequisites_check.yml",
    "prerequisites_install.yml",
}
EXAMPLE_INVENTORY = {
    Path("examples/own-inventory/inventories/prod", name)
    for name in ("hosts.yml", "group_vars/exchange_servers.yml", "group_vars/windows.yml")
}
NAMES_OF_A_SITE = {
    "group_vars",
    "host_vars",
    "inventory.yml",
    "vault.yml",
    "venv",
    "collections",
    "mailops-exchange-record",
}


def read_list(root: Path) -> set[Path] | None:
    """Return the files that the tarball or Git lists, or None if there is no such list."""
    if (root / "FILES.json").exists():
        return {Path(entry["name"]) for entry in json.loads((root / "FILES.json").read_bytes())["files"]}
    if not (root / ".git").exists() or not shutil.which("git"):
        return None
    # Git refuses to read a clone of another user.
    listed = subprocess.run(["git", "ls-files", "-z"], cwd=root, capture_output=True, check=False).stdout
    return {Path(os.fsdecode(name)) for name in listed.split(b"\0")} if listed else None


def has_own_name(file: Path) -> bool:
    """Return whether a file in one of the project's folders is named like one of the project."""
    if any(part.startswith(".") for part in file.parts):
        return False
    if file in EXAMPLE_INVENTORY:
        return True
    if file.parts[0] == "examples":
        return file.name in EXAMPLE_FILES and NAMES_OF_A_SITE.isdisjoint(file.parent.parts)
    return file.suffix in SUFFIXES and NAMES_OF_A_SITE.isdisjoint(file.parts)


def files_in_folders(root: Path) -> Iterator[Path]:
    """Yield all files in the project's folders, except for caches."""
    for folder in FOLDERS:
        for path in sorted((root / folder).rglob("*")):
            file = path.relative_to(root)
            if path.is_file() and CACHES.isdisjoint(file.parts):
                yield file


def copy_collection(root: Path, target: Path) -> list[Path]:
    """Copy the collection, and return the files in its folders that were left out."""
    listed = read_list(root)
    own = [Path(name) for name in TOP_FILES if (root / name).exists()]
    others = []
    for file in files_in_folders(root):
        is_own = has_own_name(file) if listed is None else file in listed
        if is_own:
            own.append(file)
        else:
            others.append(file)
    for file in own:
        (target / file).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(root / file, target / file, follow_symlinks=False)
    return others


if __name__ == "__main__":
    for other in copy_collection(Path(__file__).resolve().parents[1], Path(sys.argv[1])):
        sys.stderr.write(f"Leaving out {other}, which is not part of the project.\n")
