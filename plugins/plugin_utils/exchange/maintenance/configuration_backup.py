# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup of Exchange's customised configuration files, which the setup of a cumulative update replaces.

Before setup the files are copied to the folder ``configuration``, below the build that the server had, and compared
after the update. Differences are reported, but no file is restored, because the new version has settings of its own. A
state file says for which update the copy was made: if its setup failed, the files from before the first attempt count.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from ...formats.state_files import SavedConfiguration
from ...hosts.console.commands import check_name, quote
from ...hosts.console.files import content
from ...hosts.errors import CommandFailed, ConnectionLost, HostError, Unreachable, Unreadable
from ...hosts.legacy_folder import ROOT
from ...hosts.models import Output
from ...hosts.session import Session
from ..catalogue.builds import load_data
from ..catalogue.modern_exchange import SETUP_KEY, folder_of
from ..state_files.json_files import parse_json, path_of, question, write_json
from .configuration_settings import changed_settings

FOLDER, STATE_FILE = "configuration", "configuration.json"
_MOST = 8
"""Up to so many lost settings of a file are named. More of them come from the new version, not from customisation."""
_BUILD = re.compile(r"\d+(?:\.\d+)+")


class Backup(SavedConfiguration):
    """The state file of the last copy, and where that is."""

    place: str


def back_up_files(session: Session, update: str, build: str) -> None:
    """Copy the files, unless that was done for the same update. Raises CommandFailed if they cannot be copied."""
    answers = session.ask([question(session, STATE_FILE)], values=[SETUP_KEY])
    state_file = parse(session, content(path_of(session, STATE_FILE), session.token, answers.outputs[0]))
    if state_file is not None and state_file["update"] == update:
        if not state_file["told"]:
            return
        if state_file["place"] == session.place:
            _write(session, state_file["update"], state_file["build"], told=False)
            return
    root, folder = folder_of(answers.registry.key(SETUP_KEY)), session.own(rf"{FOLDER}\{build}")
    if not root or _copy(session, check_name(root, "folder"), folder).exit_code:
        raise CommandFailed(
            f"the Exchange configuration files cannot be backed up to {folder}, and Setup would overwrite them",
            remedy="Check the free space on the drive, or manually copy Exchange's Bin folder and all other files you "
            "have customized there.",
        )
    _write(session, update, build, told=False)


def _copy(session: Session, root: str, folder: str) -> Output:
    """Copy the files to a folder for administrators only, as they may contain connection strings and keys."""
    return session.run(session.closed_first() + _copying(root, folder), changes=True, timeout=1800)


def parse(session: Session, text: str | None) -> Backup | None:
    """Return the state file of the last copy from its text, or None if it is not valid, so that a new copy is made.

    An earlier release wrote whole paths (``folder``, ``root``), of which only the build is used: no path from a state
    file becomes part of a command line.
    """
    try:
        saved = parse_json(session, STATE_FILE, text)
    except Unreadable:
        return None
    if saved is None or not {"update", "told"} <= set(saved):
        return None
    build = str(saved.get("build") or str(saved.get("folder")).rpartition("\\")[2])
    if not _BUILD.fullmatch(build):
        return None
    place = session.place if "build" in saved else ROOT
    return {"update": str(saved["update"]), "build": build, "told": bool(saved["told"]), "place": place}


def _write(session: Session, update: str, build: str, *, told: bool) -> None:
    write_json(session, STATE_FILE, SavedConfiguration(update=update, build=build, told=told))


def find_settings_lost_in_setup(session: Session) -> list[str]:
    """Return what to check after a setup, one text for each file, or [] if that was reported before.

    If the files cannot be compared, one text says so, and that is no error: the update itself is installed.
    """
    state_file = parse(session, session.read_text(path_of(session, STATE_FILE)))
    if state_file is None or state_file["told"]:
        return []
    folder = rf"{state_file['place']}\{FOLDER}\{state_file['build']}"
    root = "those of Exchange"
    try:
        root = check_name(folder_of(session.registry_key(SETUP_KEY)) or "", "folder")
        told = [
            f"{session.host}: {_words(f'{root}{chr(92)}{name}', settings)} {folder}\\{name}."
            for name, settings in _changes(session, folder, root).items()
        ]
        _write(session, state_file["update"], state_file["build"], told=True)
    except (Unreachable, ConnectionLost):
        raise
    except HostError as error:
        return [
            f"{session.host}: it is unknown whether Setup overwrote customized settings ({error.message}). Compare "
            f"the files in {root} with the backup in {folder}."
        ]
    return told


def _copying(root: str, folder: str) -> str:
    """Return a command line that copies the files, and ends with 0 if there are copies.

    The exit code of xcopy does not tell a folder without such files from a full disk.
    """
    saved = load_data("configuration_files.yml")["saved"]
    copies = [
        f'for %I in ({" ".join(saved["folders"])}) do @if exist "{root}\\%I\\"'
        f' xcopy "{root}\\%I\\*.config" "{folder}\\%I" /i /s /c /h /r /y /q',
        *(_copying_one(f"{root}\\{name}", f"{folder}\\{name}") for name in saved["files"]),
    ]
    line = " & ".join(f"({each}) >nul 2>nul" for each in copies)
    return f'{line} & (if exist "{folder}\\Bin\\*.config" (exit 0) else (exit 1))'


def _copying_one(path: str, to: str) -> str:
    r"""Return a command that copies one file.

    To xcopy a target that ends with a backslash is a folder, which it creates. Before the closing quote there are two
    backslashes: most programs take ``\"`` for a quotation mark, and read two as one. To Windows both are the same.
    """
    target = quote(to[: to.rindex("\\") + 1])
    return f"if exist {quote(path)} xcopy {quote(path)} {target} /h /r /y /q"


def _changes(session: Session, folder: str, root: str) -> dict[str, list[str] | None]:
    """Return file -> changed settings, or None instead of these if the file cannot be compared by settings.

    Files that the new version no longer has are left out.
    """
    names = _differing(session, folder, root)
    texts = session.read_texts([f"{place}\\{name}" for place in (folder, root) for name in names])
    changes = {
        name: changed_settings(decode_file(session, old), decode_file(session, new))
        for name, old, new in zip(names, texts, texts[len(names) :], strict=False)
        if old is not None and new is not None
    }
    return {name: settings for name, settings in changes.items() if settings != []}


def _differing(session: Session, folder: str, root: str) -> list[str]:
    """Return the files that differ in any byte. Most are the same, and need not be read."""
    table: Mapping[str, list[str]] = load_data("configuration_files.yml")["compared"]
    lines = []
    for part in ("Bin", "ClientAccess", "F", "T"):
        names = " ".join(f'"{at}\\{name}"' for at, some in table.items() if at.startswith(part) for name in some)
        lines.append(
            f'for %I in ({names}) do @if exist "{folder}\\%~I"'
            f' (fc /b "{folder}\\%~I" "{root}\\%~I" >nul 2>nul || echo %~I)'
        )
    printed = [line.strip() for output in session.run_all(lines) for line in output.stdout.split("\n")]
    return [name for name in printed if name]


def decode_file(session: Session, text: str) -> str:
    """Decode a file. ``type`` prints its UTF-8 byte by byte, which the session decodes with its own code page."""
    try:
        return text.encode(session.encoding).decode("utf-8-sig")
    except UnicodeError:
        return text


def _words(path: str, settings: list[str] | None) -> str:
    if settings is None:
        return f"Setup replaced {path}, and its settings cannot be compared. The previous file:"
    more = f" and {len(settings) - _MOST} more" if len(settings) > _MOST else ""
    return (
        f"Setup replaced {path}, and these settings changed: {', '.join(settings[:_MOST])}{more}. Reapply the ones "
        "you still need. The previous file:"
    )
