# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Marks: the state files which say that a server is not updated, although it shows the update.

A service pack has its own (``failed_setup``). Every other mark is ``IN_USE_FILE`` in the update's folder. It lists the
files that were in use, or has one sentence. A Setup that succeeds deletes a mark, and so may a person.
"""

import re
from collections.abc import Sequence

from ...formats.host import Exchange
from ...hosts.session import Session
from ...updates.broken_updates import describe_broken_hotfix
from . import failed_setup
from .installer import Installer
from .outcome import IN_USE_FILE, Outcome, files_in_use, shows_whole_update

_UNPROVEN = "No Setup of this update is known to have succeeded. Delete this file if one has."


def path(installer: Installer) -> str:
    """Return the path of the mark in the update's folder."""
    return path_in(installer.folder)


def path_in(folder: str) -> str:
    """Return the path of the mark in a folder, for callers that know only the update's key."""
    return f"{folder}\\{IN_USE_FILE}"


def is_mark(text: str | None) -> bool:
    """Return whether the text of that file marks the update."""
    return bool((text or "").strip())


def parse_files_in_use(text: str | None) -> list[str]:
    """Return the file names in the text of that file."""
    lines = [line.strip() for line in (text or "").split("\n")]
    return [line for line in lines if line and line != _UNPROVEN]


def exists(session: Session, installer: Installer) -> bool:
    """Return whether the update's folder has a mark."""
    return is_mark(session.read_text(path(installer)))


def find(session: Session, installer: Installer, exchange: Exchange) -> list[str]:
    """Return the paths of all marks of an update."""
    paths = []
    if failed_setup.must_repeat(session, installer.update, exchange):
        paths.append(failed_setup.path_of(session, exchange))
    if exists(session, installer):
        paths.append(path(installer))
    return paths


def is_complete(session: Session, installer: Installer, exchange: Exchange) -> bool:
    """Return whether the server shows the update, and no mark asks for another Setup."""
    return shows_whole_update(installer.update, exchange) and not find(session, installer, exchange)


def mark_unproven(session: Session, installer: Installer) -> None:
    """Mark an update, without naming any file in use."""
    session.write_text(path(installer), [_UNPROVEN])


def forget(session: Session, installer: Installer) -> None:
    """Delete the mark in the update's folder, if there is one."""
    if exists(session, installer):
        session.delete(path(installer))


def save(session: Session, installer: Installer, outcome: Outcome, lines: Sequence[str], after: Exchange) -> Outcome:
    """Mark a server that shows the update after a failure, or delete its marks after a success.

    ``lines``: from the installer's log. Returns the outcome, with the way on if the server was marked. A security
    update is marked by its job (``broken_jobs``), or by its open attempt.
    """
    outcome = failed_setup.save(session, installer.update, outcome, after)
    if outcome.success:
        forget(session, installer)
        return outcome
    is_hotfix = session.is_legacy and installer.kind.shown_by == "hotfix"
    if names := files_in_use(installer.update, lines):
        # Only characters that the code page of every console has.
        session.write_text(path(installer), [re.sub(r"[^ -~]", "?", name) for name in names])
    if not (is_hotfix and shows_whole_update(installer.update, after)):
        return outcome
    if not names:
        mark_unproven(session, installer)
    return outcome.with_mark(*describe_broken_hotfix(installer.title, path(installer)))
