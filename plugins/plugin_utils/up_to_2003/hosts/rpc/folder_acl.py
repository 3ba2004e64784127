# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restricts the folders of the runs to administrators over SMB, and reads who owns them.

One SMB call sets owner and access list of a folder, by SIDs, and does not follow links. New files in the folder inherit
both entries. Existing files, and files that are moved there, keep their own rights. The result is read again, because a
server may accept a descriptor and ignore it, for example on a drive with FAT.
"""

from dataclasses import replace

from ....hosts.errors import Refused
from ....hosts.legacy_folder import MOVED_PREFIX, moved_folders_restricted_key
from ....hosts.rights import ADMINISTRATORS_ONLY, TRUSTED_UP_TO_2003, Rights
from ....hosts.run_folder import Folder, folder_restricted_key, secure_folder_advice, warn_no_file_rights
from .descriptors import descriptor, rights_of
from .smb_errors import NOT_SUPPORTED, SmbFailed
lazy from .connection import ConnectedSession
lazy from .link import Link

_FILE_ACL = tuple(replace(entry, flags=0) for entry in ADMINISTRATORS_ONLY)
_INTERIM_ACL = ADMINISTRATORS_ONLY[1:]
"""Access list of a folder whose content is still being restricted: administrators only, without SYSTEM."""
_MAX_FILES = 10_000
"""No run leaves more files than this. The others are somebody else's, and restricting each would take long."""


def read_status(link: Link, path: str) -> Folder | None:
    """Return who owns a file or folder, or None if it does not exist. Raises SmbFailed."""
    try:
        descriptor = link.files.descriptor(path)
    except SmbFailed as error:
        if error.status not in NOT_SUPPORTED or link.files.has_access_lists(path):
            raise
        return Folder(None)
    if descriptor is None:
        return None
    data, is_link = descriptor
    rights = _parse_rights(link, data)
    # A drive without access lists reports for each file that everyone has access.
    return Folder(None if rights.why_untrusted() and not link.files.has_access_lists(path) else rights, is_link)


def read_run_folder(link: Link, run_folder: str) -> Folder | None:
    """Return who owns the folder of the runs, or None if it does not exist or is an empty one not yet restricted."""
    status = read_status(link, run_folder)
    return None if status is not None and _is_unfinished(link, run_folder, status) else status


def _is_unfinished(link: Link, run_folder: str, status: Folder) -> bool:
    rights = status.rights
    has_trusted_owner = not status.is_link and rights is not None and rights.owner.sid in rights.trusted
    return (
        has_trusted_owner
        and bool(rights and rights.why_untrusted(folder=True, adding=True))
        and not link.files.list(run_folder)
    )


def make(session: ConnectedSession, link: Link, run_folder: str) -> None:
    """Make the folder of the runs, or restrict an existing one after checking it. Raises Refused, SmbFailed.

    Folders of earlier releases that were moved there are restricted as well, unless an earlier run has done so.
    """
    is_new = _make_or_restrict(session, link, run_folder)
    fact_key = moved_folders_restricted_key(session, run_folder)
    if not session.run_facts.knows(fact_key):
        entries = None if is_new else link.files.list(run_folder)
        for entry in entries or []:
            if entry.is_dir and entry.name.startswith(MOVED_PREFIX):
                restrict_moved_folder(session, link, f"{run_folder}\\{entry.name}")
        session.run_facts.remember(fact_key)


def restrict_moved_folder(session: ConnectedSession, link: Link, folder: str) -> None:
    """Restrict an earlier release's moved folder, with all of its content. Report what users can still read."""
    try:
        status = read_status(link, folder)
        if status is None or status.is_link or status.rights is None or status.rights.is_administrators_only:
            return
        link.files.protect(folder, descriptor(_INTERIM_ACL))
        still_readable = _restrict_content(link, folder)
        link.files.protect(folder, descriptor())
    except SmbFailed as error:
        session.trace(f"{folder} is not secured: {error.message}")
        still_readable = [folder]
    if still_readable:
        session.progress(
            f"users of the server may still read {still_readable[0]}, which an earlier release has left: delete "
            f"{folder} when"
            " you do not need it"
        )


def _restrict_content(link: Link, folder: str) -> list[str]:
    """Restrict the content of a folder, and return the paths for which that failed. Raises SmbFailed.

    Each folder is restricted before its content is listed, so that no user can replace a file there by a link.
    """
    failed_paths: list[str] = []
    visited = 0
    folders = [folder]
    while folders:
        parent = folders.pop()
        for entry in link.files.list(parent) or []:
            path = f"{parent}\\{entry.name}"
            visited += 1
            if visited > _MAX_FILES:
                return [*failed_paths, path]

            try:
                link.files.protect(
                    path, descriptor(ADMINISTRATORS_ONLY if entry.is_dir else _FILE_ACL), folder=entry.is_dir
                )
            except SmbFailed, Refused:
                # Somebody may have locked out the administrators, for example. Then it is no file of a run.
                failed_paths.append(path)
                continue
            if entry.is_dir and not entry.is_link:
                folders.append(path)
    return failed_paths


def _make_or_restrict(session: ConnectedSession, link: Link, run_folder: str) -> bool:
    """Make or restrict the folder, and return whether it is new."""
    data = link.files.make_dir_with_rights(run_folder, descriptor())
    fact_key = folder_restricted_key(session, run_folder)
    is_new = data is not None
    is_restricted = (
        session.run_facts.knows(fact_key) if data is None else _parse_rights(link, data).is_administrators_only
    )
    if is_restricted:
        session.run_facts.remember(fact_key)
        return is_new

    status = read_status(link, run_folder)
    if status is not None and status.rights is None and is_new:
        warn_no_file_rights(session, run_folder)
    if status is not None and status.rights is not None and not status.rights.is_administrators_only:
        was_open = is_new or bool(status.rights.why_untrusted(folder=True, adding=True))
        if was_open and not is_new and not _is_unfinished(link, run_folder, status):
            raise Refused(
                f"{run_folder} on {session.host} is not restricted to administrators",
                remedy=secure_folder_advice(run_folder),
            )

        before = link.files.descriptor(run_folder)
        if not _parse_rights(link, link.files.protect(run_folder, descriptor())).is_administrators_only:
            raise Refused(
                f"{run_folder} on {session.host} cannot be restricted to administrators, so nothing is written there",
                remedy="Check the properties of the server's Windows folder for what sets its permissions",
            )
        if was_open and link.files.list(run_folder):
            # It was empty just now: an earlier run made it, or this one on a host that ignores the rights in that call.
            if before:
                # The next run has to refuse the folder as well. In a restricted folder it would trust all files.
                link.files.protect(run_folder, before[0])
            raise Refused(
                f"files were placed in {run_folder} on {session.host} before it was restricted to administrators",
                remedy=secure_folder_advice(run_folder),
            )

    session.run_facts.remember(fact_key)
    return is_new


def _parse_rights(link: Link, data: bytes) -> Rights:
    rights = rights_of(link.wire.host, data)
    return Rights(rights.owner, rights.entries, TRUSTED_UP_TO_2003)
