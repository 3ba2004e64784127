# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stray files next to a package, which it could load: a program looks for libraries in its own folder first.

The package's hash does not cover them. Therefore a package runs from the update's own folder, which holds only the
package and the files of the run. Any other file is removed and reported. That does not stop the run, because the folder
belongs to the run and the server is already out of service. If a file cannot be removed, the installer is not started.
"""

from ...formats.update import Update
from ...hosts.console.commands import Raw, command, quote
from ...hosts.errors import CommandFailed, Unreadable
from ...hosts.run_folder import remember_folder
from ...hosts.session import Session
from ...updates.kinds import kind_of
from ...updates.unattended import has_command
from ..catalogue.hotfixes import is_named_as_published
from .installer import Installer

_HARMLESS_EXTENSIONS = (".txt", ".log", ".tmp", ".new", ".part", ".proof")
"""Extensions of the run's own files. No program loads such a file by itself."""
_COPY_TIMEOUT = 1800.0
_UNPACKED_SETUPS = ("update.exe", "setup.exe")
_SMALLEST_SERVICE_PACK = 10 * 2**20
"""Bytes. Each service pack of Exchange has several times as many [R]. A smaller program only runs in place."""
_ROOM_IN_PACKAGES = 4
"""Room for a copy and for what is unpacked from it, as a multiple of the package's size. It is an estimate."""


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
        size = _size_if_readable(session, package) if _may_be_package(installer.update, name) else 0
        if not is_self_contained(installer.update, name, size):
            return package

        if not _has_room(session, size, f"{folder}\\{name}"):
            session.delete(f"{folder}\\{name}")
            session.caller.warnings.append(
                f"{package} runs in place on {session.host}, because there is no room for it in {folder}. It could "
                f"load any file beside it, so let only administrators write to {package_folder}."
            )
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


def _size_if_readable(session: Session, package: str) -> int:
    try:
        return session.file_size(package) or 0
    except CommandFailed:
        # A CD drive has no administrative share [R].
        return 0


def _has_room(session: Session, size: int, copy: str) -> bool:
    """Return whether a copy leaves enough room for the installation. If that cannot be read, the copy is tried."""
    try:
        free = session.free_space(copy[:2])
    except CommandFailed, Unreadable:
        return True
    needed = _ROOM_IN_PACKAGES * size
    return free is None or free + (session.file_size(copy) or 0) >= needed


def _may_be_package(update: Update, name: str) -> bool:
    name = name.casefold()
    return not kind_of(update).is_cumulative_update and name.endswith(".exe") and name not in _UNPACKED_SETUPS


def is_self_contained(update: Update, name: str, size: int) -> bool:
    """Return whether a program is a package as Microsoft offers it, which needs no file next to it.

    Another program may be the setup of an unpacked medium, or a site's wrapper. Any other file is opened by a program
    of Windows.
    """
    if not _may_be_package(update, name):
        return False
    if name.casefold() == (update["package"]["file"] or "").casefold() or is_named_as_published(update, name):
        return True
    if "{package}" not in (update["extract"] or ""):
        return False
    installs_unpacked_files = has_command(update, clustered=False) and "{package}" not in (update["command"] or "")
    # Otherwise it may be a wrapper or a CD's launcher, whose entry has only inherited the service pack's ``extract``.
    return installs_unpacked_files or size >= _SMALLEST_SERVICE_PACK
