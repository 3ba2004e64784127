# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup of Exchange's customised configuration files, which the setup of a cumulative update replaces.

Before setup the files are copied to the folder ``configuration``, below the build that the server had, and compared
after the update. Differences are reported, but no file is restored, because the new version has settings of its own. A
state file says for which update the copy was made: if its setup failed, the files from before the first attempt count.
"""

import re
from collections.abc import Mapping

from ...formats.results import FollowUp
from ...formats.state_files import SavedConfiguration
from ...hosts.console.commands import check_name, quote
from ...hosts.console.files import content
from ...hosts.errors import CommandFailed, ConnectionLost, HostError, Unreachable, Unreadable
from ...hosts.legacy_folder import ROOT
from ...hosts.models import Output
from ...hosts.session import Session
from ...wording.follow_up_tasks import task_for
from ...wording.lists import join_names
from ..catalogue.builds import load_data
from ..catalogue.modern_exchange import SETUP_KEY, installation_folder
from ..state_files.json_files import parse_json, path_of, read_command, write_json
from .configuration_settings import changed_settings

FOLDER = "configuration"
STATE_FILE = "configuration.json"
_MAX_NAMED_SETTINGS = 8
"""Up to so many lost settings of a file are named. More of them come from the new version, not from customisation."""
_BUILD = re.compile(r"\d+(?:\.\d+)+")


class Backup(SavedConfiguration):
    """The state file of the last copy, and where that is."""

    place: str


def back_up_files(session: Session, update: str, build: str) -> None:
    """Copy the files, unless that was done for the same update. Raises CommandFailed if they cannot be copied."""
    answers = session.ask([read_command(session, STATE_FILE)], values=[SETUP_KEY])
    state_file = parse_state_file(session, content(path_of(session, STATE_FILE), session.token, answers.outputs[0]))
    if state_file is not None and state_file["update"] == update:
        # The key ``told`` says whether the differences have been reported.
        if not state_file["told"]:
            return
        if state_file["place"] == session.run_folder:
            _write_state_file(session, state_file["update"], state_file["build"], is_reported=False)
            return
    exchange_folder = installation_folder(answers.registry.key(SETUP_KEY))
    backup_folder = session.run_path(rf"{FOLDER}\{build}")
    if not exchange_folder or _copy_files(session, check_name(exchange_folder, "folder"), backup_folder).exit_code:
        raise CommandFailed(
            f"the Exchange configuration files cannot be backed up to {backup_folder}, and Setup would overwrite them",
            remedy="Check the free space on the drive, or manually copy Exchange's Bin folder and all other files you "
            "have customized there.",
        )
    _write_state_file(session, update, build, is_reported=False)


def _copy_files(session: Session, exchange_folder: str, backup_folder: str) -> Output:
    """Copy the files to a folder for administrators only, as they may contain connection strings and keys."""
    return session.run(
        session.restrict_folder_prefix() + _copy_command_line(exchange_folder, backup_folder),
        changes=True,
        timeout=1800,
    )


def parse_state_file(session: Session, text: str | None) -> Backup | None:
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
    last_folder_name = str(saved.get("folder")).rpartition("\\")[2]
    build = str(saved.get("build") or last_folder_name)
    if not _BUILD.fullmatch(build):
        return None
    place = session.run_folder if "build" in saved else ROOT
    return {"update": str(saved["update"]), "build": build, "told": bool(saved["told"]), "place": place}


def _write_state_file(session: Session, update: str, build: str, *, is_reported: bool) -> None:
    write_json(session, STATE_FILE, SavedConfiguration(update=update, build=build, told=is_reported))


def find_settings_lost_in_setup(session: Session) -> list[FollowUp]:
    """Return what to check after a setup, one task for each file, or [] if that was reported before.

    If the files cannot be compared, one task says so, and that is no error: the update itself is installed.
    """
    state_file = parse_state_file(session, session.read_text(path_of(session, STATE_FILE)))
    if state_file is None or state_file["told"]:
        return []

    backup_folder = rf"{state_file['place']}\{FOLDER}\{state_file['build']}"
    exchange_folder = "those of Exchange"
    try:
        exchange_folder = check_name(installation_folder(session.registry_key(SETUP_KEY)) or "", "folder")
        follow_ups = [
            task_for(session.host, f"{message} The previous file: {backup_folder}\\{name}.")
            for name, message in _describe_changed_files(session, backup_folder, exchange_folder).items()
        ]
        _write_state_file(session, state_file["update"], state_file["build"], is_reported=True)
    except Unreachable, ConnectionLost:
        raise
    except HostError as error:
        return [
            task_for(
                session.host,
                f"it is unknown whether Setup overwrote customized settings ({error.message}). Compare "
                f"the files in {exchange_folder} with the backup in {backup_folder}.",
            )
        ]
    return follow_ups


def _copy_command_line(exchange_folder: str, backup_folder: str) -> str:
    """Return a command line that copies the files, and ends with 0 if there are copies.

    The exit code of xcopy does not tell a folder without such files from a full disk.
    """
    to_back_up = load_data("configuration_files.yml")["saved"]
    copy_commands = [
        f'for %I in ({" ".join(to_back_up["folders"])}) do @if exist "{exchange_folder}\\%I\\"'
        f' xcopy "{exchange_folder}\\%I\\*.config" "{backup_folder}\\%I" /i /s /c /h /r /y /q',
        *(_copy_file_command(f"{exchange_folder}\\{name}", f"{backup_folder}\\{name}") for name in to_back_up["files"]),
    ]
    line = " & ".join(f"({copy_command}) >nul 2>nul" for copy_command in copy_commands)
    return f'{line} & (if exist "{backup_folder}\\Bin\\*.config" (exit 0) else (exit 1))'


def _copy_file_command(path: str, target_path: str) -> str:
    r"""Return a command that copies one file.

    To xcopy a target that ends with a backslash is a folder, which it creates. Before the closing quote there are two
    backslashes: most programs take ``\"`` for a quotation mark, and read two as one. To Windows both are the same.
    """
    target_folder = quote(target_path[: target_path.rindex("\\") + 1])
    return f"if exist {quote(path)} xcopy {quote(path)} {target_folder} /h /r /y /q"


def _describe_changed_files(session: Session, backup_folder: str, exchange_folder: str) -> dict[str, str]:
    """Return file -> what Setup has done to it, for each file that is gone or may have lost a setting."""
    names = _differing_files(session, backup_folder, exchange_folder)
    texts = session.read_texts([f"{place}\\{name}" for place in (backup_folder, exchange_folder) for name in names])
    old_texts = texts[: len(names)]
    new_texts = texts[len(names) :]
    messages = {}
    for name, old, new in zip(names, old_texts, new_texts, strict=False):
        if old is None:
            continue
        if new is None:
            messages[name] = _missing_file_message(exchange_folder, name)
            continue
        settings = changed_settings(decode_file(session, old), decode_file(session, new))
        if settings != []:
            messages[name] = _replaced_file_message(f"{exchange_folder}\\{name}", settings)
    return messages


def _differing_files(session: Session, backup_folder: str, exchange_folder: str) -> list[str]:
    """Return the files that differ in any byte. Most are the same, and need not be read."""
    files_by_folder: Mapping[str, list[str]] = load_data("configuration_files.yml")["compared"]
    # One command line for each top folder, because a line's length is limited.
    paths_by_top_folder: dict[str, list[str]] = {}
    for subfolder, file_names in files_by_folder.items():
        top_folder = subfolder.partition("\\")[0]
        paths_by_top_folder.setdefault(top_folder, []).extend(f'"{subfolder}\\{name}"' for name in file_names)
    lines = []
    for quoted_paths in paths_by_top_folder.values():
        names = " ".join(quoted_paths)
        lines.append(
            f'for %I in ({names}) do @if exist "{backup_folder}\\%~I"'
            f' (fc /b "{backup_folder}\\%~I" "{exchange_folder}\\%~I" >nul 2>nul || echo %~I)'
        )
    printed = [line.strip() for output in session.run_all(lines) for line in output.stdout.split("\n")]
    return [name for name in printed if name]


def decode_file(session: Session, text: str) -> str:
    """Decode a file. ``type`` prints its UTF-8 byte by byte, which the session decodes with its own code page."""
    try:
        return text.encode(session.encoding).decode("utf-8-sig")
    except UnicodeError:
        return text


def _replaced_file_message(path: str, settings: list[str] | None) -> str:
    if settings is None:
        return (
            f"Setup replaced {path}, and its settings cannot be compared. If you had customized it, make your changes"
            " again in the new file."
        )
    named = join_names(settings, _MAX_NAMED_SETTINGS)
    return f"Setup replaced {path}, and these settings changed: {named}. Reapply the ones you still need."


def _missing_file_message(exchange_folder: str, name: str) -> str:
    """Return what to do about a file that is gone. Exchange has a program that makes the shared one [V, KB 3099532]."""
    path = f"{exchange_folder}\\{name}"
    folder, _backslash, file_name = path.rpartition("\\")
    if file_name != "SharedWebConfig.config":
        return (
            f"{path} is gone since Setup. If another server with the same build has that file, copy it from there, and"
            " reapply your settings."
        )
    return (
        f"{path} is gone since Setup, and OWA and ECP fail without it (KB 3099532). To create it, run this in the"
        f' Bin folder, and then iisreset: DependentAssemblyGenerator.exe -exchangePath "{exchange_folder}\\Bin"'
        f' -exchangePath "{folder}" -configFile "{path}".'
    )
