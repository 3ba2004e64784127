# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The folder in which runs keep their files: ``mailops`` in the folder of Windows, on every version of Windows.

Its state files are followed, and its command files and packages run by an administrator. Therefore nobody else may
write to it: neither directly, nor to folders created in it, nor through a link. Users cannot create or rename folders
in the folder of Windows. On ``C:`` they can, and on Windows 2000 they can even rename a folder that they cannot open.

This is verified once in each run, before anything in the folder is read. Anybody who could change it afterwards is an
administrator of the host.
"""

import fcntl
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, replace
from hashlib import sha256
from pathlib import Path
from secrets import token_hex

from .errors import Refused, Unreadable
from .rights import ADMINISTRATORS, Account, Rights
lazy from .session import Session

NAME = "mailops"


@dataclass(frozen=True)
class Folder:
    """An existing folder of a host. ``rights``: None for a drive without access rights."""

    rights: Rights | None
    is_link: bool = False


class RunFacts:
    """Facts that were verified in this run of ansible-playbook, in which each task is a process of its own."""

    def __init__(self, memory: Path | None = None) -> None:
        """Create the cache. ``memory``: private folder of this run, or None for this session alone."""
        self._memory = memory
        self._known: set[str] = set()
        self._data: dict[str, bytes] = {}
        self.run = memory or Path(token_hex(8))
        """Unique to this run: the folder, or a random name."""

    def knows(self, fact: str) -> bool:
        """Return whether a fact has been verified."""
        return fact in self._known or (self._memory is not None and self._path(self._memory, fact).exists())

    def remember(self, fact: str) -> None:
        """Store that a fact has been verified."""
        self._known.add(fact)
        if self._memory is not None:
            try:
                self._path(self._memory, fact).touch()
            except OSError:
                # The next task will verify it again.
                self._memory = None

    def forget(self, fact: str) -> None:
        """Drop a fact that no longer holds."""
        self._known.discard(fact)
        if self._memory is not None:
            self._path(self._memory, fact).unlink(missing_ok=True)

    def save(self, name: str, data: bytes) -> None:
        """Keep data for later tasks, which see all of it or none. On a full disk they do without it."""
        if self._memory is None:
            self._data[name] = data
            return
        path = self._path(self._memory, name)
        unfinished = path.with_suffix(f".{token_hex(8)}")
        try:
            unfinished.write_bytes(data)
            unfinished.replace(path)
        except OSError:
            with suppress(OSError):
                unfinished.unlink()

    def load(self, name: str) -> bytes | None:
        """Return what ``save`` has kept, or None."""
        if self._memory is not None:
            with suppress(OSError):
                return self._path(self._memory, name).read_bytes()
        return self._data.get(name)

    @contextmanager
    def exclusively(self, fact: str) -> Iterator[None]:
        """Let one task of the run at a time verify a fact within the block. Without a folder, nobody waits."""
        with ExitStack() as stack:
            if self._memory is not None:
                with suppress(OSError):
                    lock = stack.enter_context(self._path(self._memory, fact).with_suffix(".lock").open("a"))
                    fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    @staticmethod
    def _path(memory: Path, fact: str) -> Path:
        return memory / f"mailops-{sha256(fact.encode()).hexdigest()}"


def warn_no_file_rights(session: Session, path: str) -> None:
    """Report what a drive without access rights means."""
    session.progress(
        f"the drive of {path} uses FAT, which has no permissions: anyone who can log on there can change what the "
        "run does. Allow only administrators to log on"
    )


def warn_unknown_rights(session: Session, path: str, error: Unreadable) -> None:
    """Report that the rights of the folder are unknown and cannot be changed. The run then accepts it."""
    session.progress(
        f"users can read what the run writes to {path}, because its permissions cannot be changed: {error.message}"
    )
    session.run_facts.remember(folder_restricted_key(session, path))


def secure_folder_advice(path: str) -> str:
    """Return what to do about a folder that others can change.

    It is not enough to restrict it, because files of others in it would then count.
    """
    return (
        "Check its contents and who created it. State files of an interrupted run are in its roll folder, and valid "
        f'ones can be copied back later. Rename it at a command prompt on the server: ren "{path}" '
        f"{NAME}-before"
    )


def _explain_refusal(path: str, rights: Rights) -> str:
    """Return what to do about a folder whose owner or access list is not as it should be.

    If only the owner is not trusted, it may be an administrator: by a policy, new files can belong to the account
    instead of the group of administrators.
    """
    if replace(rights, owner=Account(ADMINISTRATORS)).why_untrusted(folder=True, adding=True):
        return secure_folder_advice(path)
    return (
        f"If {rights.owner} is an administrator, make Administrators the folder's owner at a command prompt on the "
        f'server: takeown /f "{path}" /a. If not: {secure_folder_advice(path)}'
    )


def folder_restricted_key(session: Session, path: str) -> str:
    """Return the key in ``RunFacts`` for the fact that only administrators can read or change a folder."""
    return f"{session.host} {path} closed"


def verify_permissions(session: Session, path: str) -> None:
    """Verify that only administrators can write to the folder, if it exists. Raises Refused, Unreachable."""
    fact = f"{session.host} {path}"
    if session.run_facts.knows(fact) or session.run_facts.knows(folder_restricted_key(session, path)):
        return

    try:
        folder = session.folder(path)
    except Unreadable as error:
        # For example while Exchange's setup has stopped WMI. By default, users without rights can neither do that nor
        # write there.
        if error.details.get("lasting"):
            warn_unknown_rights(session, path, error)
        else:
            session.trace(f"the permissions of {path} cannot be checked now: {error.message}")
        return
    if folder is None:
        return

    if folder.is_link:
        raise Refused(
            f"{path} on {session.host} is a link to another folder, which others may be able to write to. Nothing "
            "there is read or run",
            remedy=f'Remove the link on the server; its target is not affected: rmdir "{path}"',
        )
    if folder.rights is None:
        warn_no_file_rights(session, path)
    elif reason := folder.rights.why_untrusted(folder=True, adding=True):
        raise Refused(
            f"{path} on {session.host} is not restricted to administrators: {reason}. Nothing there is read or run",
            remedy=_explain_refusal(path, folder.rights),
        )

    session.run_facts.remember(fact)
    if folder.rights is not None and folder.rights.is_administrators_only:
        session.run_facts.remember(folder_restricted_key(session, path))


def remember_folder(session: Session, folder: str) -> None:
    """Remember that a folder of the runs exists, so that it is not created again, unless that has to restrict it."""
    if not session.is_legacy and session.run_facts.knows(folder_restricted_key(session, session.run_folder)):
        session.existing_folders.add(folder)
