# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stray files next to a package, which it could load: a program looks for libraries in its own folder first.

The package's hash does not cover them. Therefore a package runs from the update's own folder, which holds only the
package and the files of the run. Any other file is removed and reported. That does not stop the run, because the folder
belongs to the run and the server is already out of service. If a file cannot be removed, the installer is not started.
"""

from __future__ import annotations

from ...hosts.console.commands import Raw, command, quote
from ...hosts.run_folder import remember_folder
from ...hosts.session import Session
from .installer import Installer

_HARMLESS_EXTENSIONS = (".txt", ".log", ".tmp", ".new", ".part", ".proof")
"""Extensions of the run's own files. No program loads such a file by itself."""
_COPY_TIMEOUT = 1800.0


def find_stray_files(names: list[str], package: str) -> list[str]:
    """Return the files in an update's folder that belong neither to the run nor to the package (a file name)."""
    expected = {package.casefold(), "run.cmd"}
    return [
        name for name in names if name.casefold() not in expected and not name.casefold().endswith(_HARMLESS_EXTENSIONS)
    ]


def isolate_package(session: Session, installer: Installer, package: str) -> str:
    """Remove stray files next to the package, and return the path from which to run it.

    Raises CommandFailed if a file cannot be removed.
    """
    package_folder, _separator, name = package.rpartition("\\")
    folder = installer.folder
    if package_folder.casefold() != folder.casefold():
        if not _is_self_contained(installer, name):
            return package
        # On drives other than C:, all users can usually write to an administrator's folders.
        session.make_dir(folder)
        line = command("copy", Raw("/y"), Raw("/b"), quote(package), quote(f"{folder}\\{name}"))
        session.change(line, f"copying {package} to {folder}", timeout=_COPY_TIMEOUT)
    names = session.file_names(folder) or []
    if names:
        remember_folder(session, folder)
    for stray in find_stray_files(names, name):
        session.delete(f"{folder}\\{stray}")
        session.progress(
            f"{folder}\\{stray} was removed: it does not belong to this run, and the package could load it"
        )
    return f"{folder}\\{name}"


def _is_self_contained(installer: Installer, name: str) -> bool:
    """Return whether a program is a package as Microsoft offers it, which needs no file next to it.

    Another program may be the setup of an unpacked medium. Any other file is opened by a program of Windows.
    """
    catalogue_name = str(installer.update["package"]["file"] or "")
    return (
        not installer.kind.is_cumulative_update
        and name.casefold().endswith(".exe")
        and name.casefold() == catalogue_name.casefold()
    )
