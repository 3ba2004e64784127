# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The folder of the change record. Its files are written as a whole, and errors are reported, never raised."""

from __future__ import annotations

import contextlib
import errno
import fcntl
import json
import os
import pwd
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ..files import atomic_files, limits
from ..files.paths import is_of_windows
from ..files.text import decode
from ..formats.checks import CheckResult
from ..formats.incoming import WrongForm
from ..rolling.data_format import Plan, read_plan
from ..rolling.digest import verified_digests
from ..updates.server_state import ServerState
from .data_format import ChangeRecord, read_record
from .gate_summary import summarise_gates, verdict_words
from .server_states import recorded_states
from .times import iso, moment

RECORD, PAGE, PLAN, PLAN_PAGE = "record.json", "record.html", "plan.json", "plan.html"
_RECORD, _CHECKED = "record", "checked"
RECORDS_SEARCHED = 20
"""How many records are searched for the last results of the gates, and for the earlier runs of a change."""
PATIENCE = 5.0
"""Seconds to wait while another run uses the folder. It only writes a few files."""
_PAUSE = 0.02
WRONG_FORM = (LookupError, TypeError, ValueError, AttributeError, ArithmeticError)
"""Errors of code that uses a file whose fields are missing, or of another type."""
_LISTS = {"steps": dict, "nights": dict, "earlier_digests": str}
"""Lists in the files of this folder -> type of their items."""


class RecordFolder:
    """Writes the files of a run. If a file cannot be written, this is tried again with the next one.

    ``record.*`` belongs to the last run that has changed something. A run that has changed nothing yet, or only checks,
    leaves it alone and writes ``checked.*``. Of two runs at the same time, the later one takes the name. The other one
    continues under the name that its record was given then.
    """

    def __init__(self, path: str) -> None:
        self._given = path
        self._waiting: dict[str, str] = {}
        self._written: dict[str, str] = {}
        self._name = ""
        self._seen: tuple[int, int] | None = None
        self._another_plan = False
        self._why = ""
        self._patience = PATIENCE

    @property
    def path(self) -> Path:
        """Absolute path of the folder, or the given path if that cannot be found out."""
        try:
            return Path(self._given).expanduser().absolute()
        except (OSError, RuntimeError):
            # There is no home directory, or the working directory was deleted.
            return Path(self._given)

    @property
    def owner(self) -> str:
        """Owner of a folder that already existed. Empty if it belongs to this user or to root."""
        try:
            number = self.path.stat().st_uid
        except OSError:
            return ""
        if number in (os.geteuid(), 0):
            return ""
        with contextlib.suppress(KeyError):
            return pwd.getpwuid(number).pw_name
        return f"user {number}"

    @property
    def complete(self) -> bool:
        """True if every file has been written."""
        return not self._waiting

    def write(
        self, files: Mapping[str, str], *, another_plan: bool = False, changed: bool = True, complete: bool = False
    ) -> None:
        """Write files by their names. The record of an earlier run is renamed first.

        another_plan: also rename the existing plan, because it is a different one. changed: whether this run has
        changed anything. complete: whether it has found everything done.
        """
        self._waiting |= files
        self._another_plan = self._another_plan or another_plan
        folder = self.path
        try:
            if is_of_windows(folder.name):
                raise ValueError("this is a Windows path, but the record is stored on the control node")
            folder.mkdir(parents=True, exist_ok=True)
            with lock_folder(folder, self._patience) as alone:
                # If another process keeps the lock, the run waits for it only once, not for each file.
                self._patience = PATIENCE if alone else 0.0
                self._write(folder, changed, complete)
        except (OSError, ValueError) as error:
            self._why = _reason(folder, error)

    def _write(self, folder: Path, changed: bool, complete: bool) -> None:
        if {RECORD, PAGE} & set(self._waiting):
            there = {} if changed else read_json(folder / RECORD)
            changed = changed or (complete and there.get("outcome") == "stopped")
            self._take_name(folder, changed, free=changed or not has_changed(there))
        if self._another_plan:
            keep_earlier(folder, "plan", ("json", "md", "html"), "made")
            self._another_plan = False
        for name in list(self._waiting):
            # An obstacle for one file is none for the others.
            path = self._place(name)
            try:
                atomic_files.write(path, self._waiting[name])
                self._written[name] = self._waiting.pop(name)
                if name == RECORD:
                    self._seen = _identity(path)
            except (OSError, ValueError) as error:
                self._why = _reason(path if path.is_dir() else folder, error)

    def _take_name(self, folder: Path, changed: bool, *, free: bool) -> None:
        """Find the name for the record of this run, and rename the files that an earlier run has left under it."""
        self._follow_renaming(folder)
        if not self._name or (self._name.startswith(_CHECKED) and changed):
            old, self._name = self._name, _RECORD if free else _CHECKED
            keep_earlier(folder, self._name, ("json", "html"), "started")
            if old:
                for suffix in ("json", "html"):
                    (folder / f"{old}.{suffix}").unlink(missing_ok=True)
                self._waiting = {name: text for name, text in self._written.items() if _ours(name)} | self._waiting
            self._seen = None

    def _follow_renaming(self, folder: Path) -> None:
        """Take the new name of this record, if another run has begun in the folder and has renamed it."""
        if self._name and self._seen and _identity(self._place(RECORD)) not in (None, self._seen):
            self._name = self._find_renamed_record(folder)

    def _find_renamed_record(self, folder: Path) -> str:
        """Return the name that another run has given to this record, or a new one if the record is missing."""
        own = json.loads(self._written[RECORD])
        for file in folder.glob(f"{self._name}-*.json"):
            if own.get("run_id") and read_json(file).get("run_id") == own["run_id"]:
                return file.stem
        return _free(folder, self._name, ("json", "html"), _time(own.get("started"), datetime.now(UTC)))

    def _place(self, name: str) -> Path:
        """Return the path of a file."""
        return self.path / (name.replace(_RECORD, self._name or _RECORD, 1) if _ours(name) else name)

    def plan(self) -> Plan | None:
        """Return the existing plan. None if there is none, or if it cannot be read.

        The next plan continues its digests. So if another user can have written the file, it keeps only the digest that
        its content proves.
        """
        plan, ours = load_plan(self.path / PLAN)
        if ours or not plan:
            return plan
        if not verified_digests(plan):
            plan.pop("digest", None)
            plan.pop("scope_digest", None)
        return {**plan, "earlier_digests": []}

    def saved_records(self) -> Iterator[ChangeRecord]:
        """Yield the latest records of runs that were not in check mode, the newest first.

        It ends at the record of an update that is damaged, or that another user can have written, because older ones
        may belong to another change.
        """
        files = []
        for name in (_RECORD, _CHECKED):
            files += sorted(self.path.glob(f"{name}*.json"), key=_modification_time)[-RECORDS_SEARCHED:]
        for file in sorted(files, key=_modification_time, reverse=True):
            content, ours = read_believed(file)
            if content.get("check_mode"):
                continue
            record = None
            with contextlib.suppress(WrongForm):
                record = read_record(content, file.name) if ours and content else None
            if record:
                yield record
            elif file.name.startswith(_RECORD):
                return

    def left_out(self) -> dict[str, str]:
        """Return the servers that the last run in this folder has left out of service, and since when.

        A killed run may not have recorded them all. So those that a read-only run has found since then count, too.
        """
        return {host: since for file in self._latest_files() for host, since in _out_of_service(file).items()}

    def states_of_left_out(self) -> dict[str, ServerState]:
        """Return the states of the servers in ``left_out``, as far as the records are undamaged."""
        states: dict[str, ServerState] = {}
        for file in self._latest_files():
            out = _out_of_service(file)
            with contextlib.suppress(*WRONG_FORM):
                recorded = recorded_states(read_believed(file)[0]) if out else {}
                states |= {host: recorded[host] for host in out if recorded[host] is not ServerState.IN_SERVICE}
        return states

    def _latest_files(self) -> list[Path]:
        record = self.path / RECORD
        checked = self.path / f"{_CHECKED}.json"
        return [record, checked] if _modification_time(checked) > _modification_time(record) else [record]

    def gates(
        self, update: Any, hosts: Collection[str], *, asked: Sequence[str] | None = None, title: str = ""
    ) -> tuple[list[CheckResult], str | None]:
        """Return the last recorded results of the gates for these servers and this update, and when they were judged.

        Empty if there are none. A plan for approval shows them, so files that another user can have written do not
        count. asked, title: the updates as the operator has specified them, and their title. A record without a plan
        has only these, and ``exchange-newest-su`` has another title each month.
        """
        named = asked[0] if asked and len(asked) == 1 else asked
        files = [file for name in (_RECORD, _CHECKED) for file in self.path.glob(f"{name}*.json")]
        for file in sorted(files, key=_modification_time, reverse=True)[:RECORDS_SEARCHED]:
            record, ours = read_believed(file)
            gates = record.get("gates")
            alike = bool(named) and (record.get("update"), record.get("title")) == (named, title)
            if not (ours and gates and (alike or record.get("update") == update)):
                continue
            with contextlib.suppress(*WRONG_FORM):
                if set(hosts) <= {row.get("host") for row in gates}:
                    at = record.get("ended") or record.get("started")
                    verdict_words(summarise_gates(gates, at))  # raises an error unless they can be shown
                    return gates, at
        return [], None

    def describe_location(self) -> str:
        """Return where the record is, or why it is missing or incomplete."""
        self._follow_renaming(self.path)
        page = self._place(PAGE if PAGE in self._written or RECORD not in self._written else RECORD)
        if self.complete:
            return str(page)
        if not {RECORD, PAGE} & set(self._waiting):
            return f"{page}; {', '.join(self._waiting)} could not be written: {self._why}"
        if {RECORD, PAGE} & set(self._written):
            return f"{page} is not complete, the rest could not be written: {self._why}"
        return f"it could not be written: {self._why}"


def _out_of_service(file: Path) -> dict[str, str]:
    """Return the servers that a record names as out of service, even if another part of it is damaged."""
    content, ours = read_believed(file)
    servers = content.get("out_of_service") if ours else None
    return {str(host): iso(since, "") for host, since in servers.items()} if isinstance(servers, dict) else {}


def _reason(folder: Path, error: OSError | ValueError) -> str:
    """Return why something could not be written, with the path that is in the way."""
    if isinstance(error, OSError) and error.errno in (errno.EEXIST, errno.ENOTDIR):
        for each in (folder, *folder.parents):
            if not each.is_dir() and (each.exists() or each.is_symlink()):
                return f"{each} is not a folder"
    if isinstance(error, OSError) and error.errno == errno.EISDIR:
        return f"{folder} is a folder"
    return f"{folder}: {getattr(error, 'strerror', None) or error}"


def read_json(file: Path) -> dict[str, Any]:
    """Return what a file of this folder contains. Empty if there is none, or if it cannot be read."""
    return read_believed(file)[0]


def load_plan(file: Path) -> tuple[Plan | None, bool]:
    """Return a saved plan, like ``read_believed``. None if there is none, or if it is damaged."""
    content, ours = read_believed(file)
    with contextlib.suppress(WrongForm):
        return read_plan(content, file.name) if content else None, ours
    return None, False


def read_believed(file: Path) -> tuple[dict[str, Any], bool]:
    """Return the same, and whether no other user can have written the file."""
    try:
        content, ours = atomic_files.read(file)
        parsed = limits.parse_json(decode(content))
    except (OSError, ValueError):
        return {}, False
    return (parsed, ours) if isinstance(parsed, dict) and _has_lists(parsed) else ({}, False)


def _has_lists(content: Mapping[str, Any]) -> bool:
    """Return whether the lists of a file are lists, with items of the right type."""
    return all(
        isinstance(content[key], list) and all(isinstance(each, kind) for each in content[key])
        for key, kind in _LISTS.items()
        if key in content
    )


def has_changed(record: Mapping[str, Any]) -> bool:
    """Return whether a run has changed anything on the servers. Records of earlier releases have only its steps.

    ``record``: the content of its file. Even a damaged record keeps its name if it shows a change.
    """
    said = record.get("changed")
    if isinstance(said, bool):
        return said
    return not record.get("check_mode") and any(step.get("changed") for step in record.get("steps", ()))


@contextlib.contextmanager
def lock_folder(folder: Path, patience: float = PATIENCE) -> Iterator[bool]:
    """Lock the folder, if its file system supports that, and yield False if another process has the lock.

    Every user who can read the folder can lock it forever. So the run continues without the lock after ``patience``
    seconds.
    """
    handle = os.open(folder, os.O_RDONLY)
    try:
        yield _lock(handle, time.monotonic() + patience)
    finally:
        # Workers that Ansible has forked meanwhile have the handle, too, and would keep the lock.
        with contextlib.suppress(OSError):
            fcntl.flock(handle, fcntl.LOCK_UN)
        os.close(handle)


def _lock(handle: int, until: float) -> bool:
    """Lock an open folder as soon as no other process has it, and return False if that takes too long."""
    while True:
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            if time.monotonic() >= until:
                return False
            time.sleep(_PAUSE)
        except OSError:
            return True
        else:
            return True


def keep_earlier(directory: Path, name: str, suffixes: Sequence[str], since: str) -> None:
    """Rename the files NAME.* of an earlier run. The new name has the time that their JSON has under ``since``."""
    files = {suffix: directory / f"{name}.{suffix}" for suffix in suffixes}
    there = {suffix: file for suffix, file in files.items() if file.exists()}
    if not there:
        return
    written = datetime.fromtimestamp(next(iter(there.values())).stat().st_mtime, UTC)
    kept = _free(directory, name, suffixes, _time(read_json(files["json"]).get(since), written))
    for suffix, file in there.items():
        file.replace(directory / f"{kept}.{suffix}")


def _free(directory: Path, name: str, suffixes: Sequence[str], time: datetime) -> str:
    """Return a name with this time that no file with one of these suffixes has yet."""
    base = time.astimezone(UTC).strftime(f"{name}-%Y%m%dT%H%M%SZ")
    kept, number = base, 1
    while any((directory / f"{kept}.{suffix}").exists() for suffix in suffixes):
        number += 1
        kept = f"{base}-{number}"
    return kept


def _time(text: Any, default: datetime) -> datetime:
    try:
        return moment(str(text)).astimezone(UTC)
    except (ValueError, OverflowError):
        return default


def _ours(name: str) -> bool:
    """Return whether a file belongs to the record itself."""
    return name in (RECORD, PAGE)


def _identity(path: Path) -> tuple[int, int] | None:
    """Return what distinguishes a file from another one that replaces it, or None if there is no file."""
    try:
        status = path.stat()
    except OSError:
        return None
    return status.st_ino, status.st_mtime_ns


def _modification_time(path: Path) -> float:
    try:
        return path.stat().st_mtime
    except OSError:
        return 0.0
