# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""added_libraries.py OLD NEW: print the libraries that the environment OLD has and NEW lacks, in one line.

Those that another library of OLD needs are left out, because they come with that one. Only files are read, so the
Python of OLD may be gone.
"""

import shlex
import sys
from contextlib import suppress
from importlib.metadata import Distribution, distributions
from pathlib import Path

from packaging.requirements import InvalidRequirement, Requirement
from packaging.utils import canonicalize_name


def libraries_of(environment: Path) -> dict[str, Distribution]:
    """Return the installed libraries by their names."""
    folders = [str(folder) for folder in environment.glob("lib/python*/site-packages")]
    found = (library for library in distributions(path=folders) if library.read_text("METADATA"))
    return {canonicalize_name(library.name): library for library in found}


def needed_by(library: Distribution) -> set[str]:
    """Return the libraries that are installed with this one. Its extras are not."""
    names: set[str] = set()
    for line in library.requires or ():
        with suppress(InvalidRequirement):
            requirement = Requirement(line)
            if "extra" not in str(requirement.marker):
                names.add(canonicalize_name(requirement.name))
    return names


def added_libraries(old: Path, new: Path) -> list[str]:
    """Return what has to be installed into ``new``, so that it lacks nothing of ``old``."""
    installed = libraries_of(old)
    needed = {name for library in installed.values() for name in needed_by(library)}
    return sorted(installed.keys() - libraries_of(new).keys() - needed)


if __name__ == "__main__":
    print(shlex.join(added_libraries(Path(sys.argv[1]), Path(sys.argv[2]))))
