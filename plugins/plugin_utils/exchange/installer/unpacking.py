# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A trial of a service pack's unpacking, because the catalogue's lines for that are guesses.

It is made while the server is in service, and saves where update.exe appears. Its files are never run: the job of the
installation unpacks the proved package again.
"""

import hashlib
import re
from collections.abc import Sequence

from ...hosts.errors import CommandFailed, WaitTimeout
from ...hosts.session import Session
from ..catalogue.load import fill_command_line
from .installer import Installer

DELETE_FILES = r'if exist "{folder}\files" rd /s /q "{folder}\files"'
"""Command that deletes the folder into which each ``extract`` of the catalogue unpacks."""
_TIMEOUT_MINUTES = 10
_STATE_FILE = "unpacked.txt"
_SETUP_PATH = re.compile(r"(?:\w[\w .-]*\\)*update\.exe", re.IGNORECASE | re.ASCII)
"""A path that stays below the unpacked files, and has no character with a meaning in a command line."""
_USUAL_SETUP = r"\setup\i386\update.exe"


def try_unpacking(session: Session, installer: Installer, package: str) -> list[str]:
    """Unpack a proved package, delete its files, and return the relative path of each update.exe among them.

    Raises CommandFailed if it does not unpack.
    """
    update = installer.update
    files_folder = f"{installer.folder}\\files"
    delete_files = DELETE_FILES.format(folder=installer.folder)
    line = fill_command_line(str(update["extract"]), update, package, installer.folder)

    session.make_dir(installer.folder)
    session.change(delete_files, f"removing {files_folder}")

    session.progress(f"testing whether {package} unpacks")
    try:
        with session.without_heartbeat():
            output = session.run(line, changes=True, timeout=_TIMEOUT_MINUTES * 60)
    except WaitTimeout:
        program = package.rpartition("\\")[2]
        raise CommandFailed(
            f"{package} did not unpack within {_TIMEOUT_MINUTES} minutes, and may be waiting at a hidden dialog box",
            remedy=f"End {program} on {session.host} if it is still running. {_remedy(installer)}",
        ) from None

    programs = [path[len(files_folder) + 1 :] for path in session.find_files(files_folder, "update.exe")]
    # A virus scanner may still have a file open. The job deletes the rest.
    session.run(delete_files, changes=True)
    if output.exit_code != 0:
        raise CommandFailed(f"{package} did not unpack: exit code {output.exit_code}", remedy=_remedy(installer))
    return programs


def find_setup(session: Session, installer: Installer, package: str) -> str:
    """Try the unpacking, and save and return the relative path of Setup. Raises CommandFailed if there is none."""
    programs = try_unpacking(session, installer, package)
    setup = choose_setup(programs)
    if setup is None:
        found = f"it is unclear which is Setup: {', '.join(programs[:5])}" if programs else "there is no update.exe"
        raise CommandFailed(
            f"{package} was unpacked to {installer.folder}\\files, but {found}", remedy=_remedy(installer)
        )
    session.write_text(_state_file(installer), [_what_was_tried(installer), setup])
    return setup


def choose_setup(programs: Sequence[str]) -> str | None:
    """Return the update.exe in Setup's usual folder, or else the only one. ``programs``: their relative paths."""
    usable = [path for path in programs if _SETUP_PATH.fullmatch(path)]
    candidates = [path for path in usable if f"\\{path}".lower().endswith(_USUAL_SETUP)] or usable
    return candidates[0] if len(candidates) == 1 else None


def saved_setup(session: Session, installer: Installer) -> str | None:
    """Return the result of an earlier ``find_setup`` for the same package and line, or None."""
    lines = [line.strip() for line in (session.read_text(_state_file(installer)) or "").splitlines()]
    return choose_setup(lines[1:]) if lines[:1] == [_what_was_tried(installer)] else None


def forget(session: Session, installer: Installer) -> None:
    """Delete what ``find_setup`` has saved."""
    session.delete(_state_file(installer))


def _state_file(installer: Installer) -> str:
    return f"{installer.folder}\\{_STATE_FILE}"


def _what_was_tried(installer: Installer) -> str:
    package = installer.update["package"]
    return hashlib.sha256(f"{installer.update['extract']} {package['sha256']} {package['size']}".encode()).hexdigest()


def _remedy(installer: Installer) -> str:
    key = "command" if installer.update["command"] else "answer_file"
    names_setup = "command" if installer.update["command"] else "package"
    return (
        f"Unpack it manually on the server, set extract: null for {installer.key} in your catalogue file, and let "
        f"its {names_setup} name that update.exe. Or remove its {key}, so that an operator runs Setup."
    )
