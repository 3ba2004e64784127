# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The logs of installers: where they are, and what is new in them."""

from collections.abc import Mapping

from ...formats.update import Update
from ...hosts import logs
from ...hosts.session import Session
from ...updates.hotfix_log import SYSTEM_ROOT, effective_log_path
from ...updates.levels import hotfix_number
from ..servers.exchange_info import WINDOWS_KEY, exchange_root
from . import setup_troubles
from .installer import Installer
from .outcome import relevant_phrases


def with_log_folder(session: Session, update: Update) -> Update:
    """Return the update, with the folder of Windows or Exchange on this host if the path of its log depends on it."""
    path = effective_log_path(update) or ""
    if path.startswith(SYSTEM_ROOT) and (windows_folder := _windows_folder(session)):
        return {**update, "log": {**update["log"], "path": path.replace(SYSTEM_ROOT, windows_folder)}}
    if "{drive}" not in path and "{exchange}" not in path:
        return update
    return {**update, "exchange": exchange_root(session)}


def _windows_folder(session: Session) -> str:
    return str(session.registry_key(WINDOWS_KEY).value("SystemRoot", ""))


def missing_log_warning(installer: Installer, *, log_was_written: bool) -> str:
    """Return a warning if the setup of a service pack has left no log, or "" if it has or no log is known."""
    if log_was_written or installer.log is None or not installer.kind.has_product_setup:
        return ""
    return (
        f"Setup for {installer.title} left no log ({installer.log}), so it could not be searched for errors. "
        "Check the Application log for errors"
    )


def _log_paths(session: Session, installer: Installer) -> list[str]:
    """Return the logs of an installer that an operator starts.

    They are the catalogue's log, and for a hotfix ``%SystemRoot%\\KBn.log`` [V, KB 888791].
    """
    paths = [installer.log] if installer.log else []
    if installer.kind.writes_own_log and (windows_folder := _windows_folder(session)):
        paths = list(dict.fromkeys([*paths, f"{windows_folder}\\{hotfix_number(installer.update)}.log"]))
    return paths


def read_log_positions(session: Session, installer: Installer) -> dict[str, int]:
    """Return the logs of an installer that an operator starts, each with its number of lines."""
    paths = _log_paths(session, installer)
    return dict(zip(paths, logs.line_counts(session, paths), strict=True))


def read_new_lines(session: Session, installer: Installer, positions: Mapping[str, int]) -> tuple[bool, list[str]]:
    """Return whether a log was written since it had its position, and the new lines that show the result."""
    phrases = relevant_phrases(installer.update)
    if installer.kind.result_source == "setup":
        phrases += setup_troubles.phrases()
    readings = [logs.since(session, path, position, phrases) for path, position in positions.items()]
    was_written = any(has_changed for has_changed, _lines in readings)
    return was_written, [line for _has_changed, lines in readings for line in lines]


def describe_operators_log(session: Session, installer: Installer) -> str:
    """Return where a Setup that a person has started has its log. Only a job writes into the update's folder."""
    paths = [path for path in _log_paths(session, installer) if not path.startswith(installer.folder)]
    if paths:
        return " and ".join(paths)
    if installer.kind.is_security_update:
        return "the Application log (source MsiInstaller)"
    return "the installer's log" if installer.log else installer.log_to_read or "the installer's log"
