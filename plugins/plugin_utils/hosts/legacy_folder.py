# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The folder ``C:\mailops`` of earlier releases, in which every local account can create files.

A run that was started there is finished: its state files are followed, its running jobs awaited. A file only counts
if nobody but administrators can have written it, and nothing from there is ever executed. New files go to the folder
that is protected from others (``Session.run_folder``). When all work is finished, the old folder is moved away.
"""

from collections.abc import Callable
from datetime import UTC, datetime

from .errors import HostError, Refused, Unreadable
lazy from .session import Session

ROOT = r"C:\mailops"
_STARTED_FILE = "started.txt"
_EXIT_FILE = "exit.txt"
_REPORTED_FILE = "reported.txt"
"""A job has this file if its failure was reported, so that no run continues it."""
_MAX_JOBS = 50
"""More jobs than runs ever leave. Then somebody else has created them, and checking each would take long."""
_OPTIONAL_FILE = "configuration.json"
"""A state file that is not needed to finish anything."""
_BACKUP_DUE_FILE = "backup-due.json"
"""A state file on a due backup. It counts even if others can change it, because an unnecessary backup
does no harm."""
_WMI_SERVICE = "Winmgmt"
MOVED_PREFIX = "earlier-"
"""Beginning of the folder's name after it was moved away; the date follows."""


def moved_folders_restricted_key(session: Session, run_folder: str) -> str:
    """Return the key for the fact that only administrators have access to the host's moved folders."""
    return f"{session.host} {run_folder} {MOVED_PREFIX}"


class LegacyFolder:
    """The folder of an earlier release on a host, for one session. Its methods raise Unreachable like the session."""

    def __init__(self, session: Session) -> None:
        """Create the object. Nothing is sent yet."""
        self._session = session
        self._exists: dict[str, bool] = {}
        self._distrust_reasons: dict[str, str] = {}
        self._owned_by_administrators: set[str] = set()
        self._moved = False

    # ---- reading --------------------------------------------------------------------------------------

    def text(self, name: str) -> str | None:
        r"""Return the text of a file (``roll\services.json``), or None if there is no trustworthy one."""
        path = f"{ROOT}\\{name}"
        if not self.has(name):
            return None
        if self._state_file_counts(path):
            return self._session.read_text(path)
        if _file_name(path) != _OPTIONAL_FILE:
            self._refuse_what_may_be_ours(path, "It describes the server as it was before an interrupted run")
        return None

    def has_job(self, name: str, is_gone: Callable[[], bool] = lambda: False) -> bool:
        """Return whether a job was started in this subfolder, and not cleared since.

        ``is_gone``: returns whether Windows has no task for the job. While WMI is stopped, nobody can say who wrote the
        files, so they only count if the task exists.
        """
        path = rf"{ROOT}\{name}\{_STARTED_FILE}"
        if not self.has(f"{name}\\{_STARTED_FILE}"):
            return False
        try:
            if self.trusts(path):
                return True
        except Unreadable:
            return not is_gone()
        if not self._has_any(name, {_EXIT_FILE, _REPORTED_FILE}):
            self._refuse_what_may_be_ours(
                path, "It belongs to an installation that was started: check whether it is still running"
            )
        return False

    def _refuse_what_may_be_ours(self, path: str, meaning: str) -> None:
        """Raise Refused for an administrator's file that others can change.

        That is the default on Windows 2000 and NT 4.0. Both following and ignoring it could be wrong. Files that belong
        to others are ignored.
        """
        changeable = self._changeable_paths(path)
        if changeable:
            reason = self._distrust_reasons[changeable[-1]]
            raise Refused(
                f"{path} of {self._session.host} is from an earlier release, and {reason}",
                remedy=f"{meaning}. If it is correct, allow only administrators to modify {ROOT} and its contents (in "
                "the folder's properties on the server). Otherwise, delete it",
            )

    def _changeable_paths(self, path: str) -> list[str]:
        """Return what others can change among a file and its folders, or nothing if one of these belongs to others."""
        untrusted = [part for part in (*_parent_folders(path), path) if self._distrust_reasons.get(part)]
        return untrusted if all(part in self._owned_by_administrators for part in untrusted) else []

    def _state_file_counts(self, path: str) -> bool:
        """Return whether an existing state file counts."""
        return self.trusts(path) or (_file_name(path) == _BACKUP_DUE_FILE and bool(self._changeable_paths(path)))

    def trusts_job_file(self, path: str) -> bool:
        """Return ``trusts`` for a file of a job, or True while WMI is stopped, as by Exchange's setup.

        Then nobody can say who wrote the file. Starting a setup while another one runs would be worse than a
        needless wait, and the server's version also shows how a setup has ended.
        """
        try:
            return self.trusts(path)
        except Unreadable:
            return True

    def trusts(self, path: str) -> bool:
        """Return whether only administrators can have written an existing file. If others can, this is reported.

        Raises Unreadable while WMI is stopped.
        """
        is_trusted = True
        for part in (*_parent_folders(path), path):
            if self._why_untrusted(part, folder=part != path):
                is_trusted = False
                if part not in self._owned_by_administrators:
                    break
        return is_trusted

    def _why_untrusted(self, path: str, *, folder: bool = False) -> str:
        """Return why a file or folder may be the work of others, or empty if it cannot."""
        if path not in self._distrust_reasons:
            self._distrust_reasons[path] = self._find_distrust_reason(path, folder=folder)
            if self._distrust_reasons[path]:
                self._session.progress(f"{path} is not trusted: {self._distrust_reasons[path]}")
        return self._distrust_reasons[path]

    def _find_distrust_reason(self, path: str, *, folder: bool) -> str:
        try:
            if folder and self._session.is_link(path):
                return "it is a link to another folder"
            rights = self._session.rights(path)
        except Unreadable as error:
            service = self._session.services([_WMI_SERVICE]).get(_WMI_SERVICE)
            if service is None or service.state != "running":
                raise
            return f"Windows does not report its owner ({error.message})"
        if rights.owner.sid in rights.trusted:
            self._owned_by_administrators.add(path)
        return rights.why_untrusted(folder=folder)

    def has(self, name: str) -> bool:
        """Return whether a file exists, whoever wrote it.

        The folder is not listed, because every local account can fill it.
        """
        if name not in self._exists:
            self._exists[name] = not self._moved and self._session.file_size(f"{ROOT}\\{name}") is not None
        return self._exists[name]

    def _has_any(self, job: str, names: set[str]) -> bool:
        return any(self.has(f"{job}\\{name}") for name in sorted(names))

    # ---- finishing ------------------------------------------------------------------------------------

    def delete(self, name: str) -> bool:
        """Delete a file that was followed or replaced by a newer one. Return False if none is trustworthy."""
        if not self.has(name) or not self._state_file_counts(f"{ROOT}\\{name}"):
            return False
        self._session.delete(f"{ROOT}\\{name}")
        self._exists[name] = False
        return True

    def forget_job(self, name: str) -> None:
        """Forget the files of a job, which has been cleared."""
        self._exists = {file: exists for file, exists in self._exists.items() if not file.startswith(f"{name}\\")}

    def move_away(self, *, results_evaluated: bool) -> bool:
        """Move the folder to that of the runs, unless it has a job that must be finished. Return whether it was moved.

        ``results_evaluated``: True if the result of ended jobs is no longer needed. If the folder cannot be moved
        because a file in it is open, a later run will try again.
        """
        session = self._session
        # A folder of an administrator is moved even if others can write to it, which is the default on Windows 2000 and
        # NT 4.0.
        if self._moved or (self._why_untrusted(ROOT, folder=True) and ROOT not in self._owned_by_administrators):
            return False

        jobs = [path[len(ROOT) + 1 :].rpartition("\\")[0] for path in session.find_files(ROOT, _STARTED_FILE)]
        end_markers = {_REPORTED_FILE, _EXIT_FILE} if results_evaluated else {_REPORTED_FILE}
        try:
            if len(jobs) > _MAX_JOBS or any(self.has_job(job) and not self._has_any(job, end_markers) for job in jobs):
                return False
        except Refused as error:
            session.trace(f"left for manual review: {error.message}")
            return False

        day = datetime.fromtimestamp(session.clock.now(), UTC)
        target = session.run_path(f"{MOVED_PREFIX}{day:%Y-%m-%d}")
        try:
            session.make_dir(session.run_folder)
            session.move_folder(ROOT, target)
        except HostError as error:
            session.trace(f"left for a later run: {error.message}")
            return False

        self._moved = True
        self._exists.clear()
        session.progress(f"{ROOT}, which is no longer used, was moved to {target}")
        return True


def _file_name(path: str) -> str:
    """Return the name of a file in lower case."""
    return path.rpartition("\\")[2].casefold()


def _parent_folders(path: str) -> list[str]:
    """Return the folders above a file, without the drive."""
    parts = path.split("\\")
    return ["\\".join(parts[:number]) for number in range(2, len(parts))]
