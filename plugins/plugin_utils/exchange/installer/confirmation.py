# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The confirmation file of a Setup up to Exchange 2003 that gives no exit code. It exists until its success is proved.

The file is written before Setup. The installer's own proof deletes it (``setup_proof``), or else the operator does. It
counts only while the server shows the new version (``unfinished_setups``).
"""

from ...formats.update import Update
from ...hosts.errors import Refused
from ...hosts.session import Session
from ...updates.broken_updates import describe_unconfirmed_setup
from .failed_setup import expect_success

CONNECTOR = "connector"
MAILBOX_MANAGER = "addon-mailbox-manager"
COMPONENTS = {CONNECTOR: "Active Directory Connector", MAILBOX_MANAGER: "Mailbox Manager"}
"""Folder -> title of what has a Setup of its own, but no entry in the catalogue."""
_ADVICE = "Delete this file only if Setup has ended without an error."


def path(session: Session, key: str) -> str:
    """Return the path of the file. ``key``: of an update or a component."""
    return session.run_path(f"confirm-{key}.txt")


def save(session: Session, key: str, program: str | None = None, version: str | None = None) -> None:
    """Write the file. That of a component has its program, and the version of that program before Setup."""
    # Creating a folder below the working folder creates that, too, and restricts it to administrators.
    session.make_dir(session.run_path(key))
    session.write_text(path(session, key), [_ADVICE, *filter(None, (program, version))])


def has_component_changed(session: Session, text: str) -> bool:
    """Return whether a component's Setup has run since its file got this text. If that is unknown, it may have."""
    match [line.strip() for line in text.strip().splitlines()]:
        case [_advice, program, version]:
            return session.file_version(program) != version
        case _:
            return True


def is_open(session: Session, key: str) -> bool:
    """Return whether the file exists."""
    return session.read_text(path(session, key)) is not None


def refuse_if_open(session: Session, update: Update) -> None:
    """Raise Refused if the file of an update exists. In check mode, an earlier task may wait for the operator."""
    key = update["id"]
    if is_open(session, key):
        what, remedy = describe_unconfirmed_setup({"key": key, "title": update["title"], "file": path(session, key)})
        session.caller.refuse(Refused(what, remedy=remedy), expect_success(session))


def forget(session: Session, key: str) -> None:
    """Delete the file, if there is one."""
    if is_open(session, key):
        session.delete(path(session, key))


def announce(session: Session, key: str, title: str) -> None:
    """Tell the operator that a Setup has left no proof, unless he has confirmed it already."""
    if is_open(session, key):
        session.progress(f"nothing proves yet that Setup for {title} has succeeded. If it has, confirm that:")
        session.progress(f"del {path(session, key)}")
