# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The folder of the change record. Its files are written as a whole, and errors are reported, never raised."""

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
from ..files.paths import is_windows_path
from ..files.text import decode
from ..formats.checks import CheckResult
from ..formats.incoming import WrongForm
from ..rolling.data_format import Plan, read_plan
from ..rolling.digest import verified_digests
from ..updates.server_state import ServerState
from .data_format import ChangeRecord
from .gate_summary import describe_checks, summarise_gates
from .saved_records import read_record
from .server_states import recorded_states
from .times import parse_time, timestamp_or_default

RECORD = "record.json"
PAGE = "record.html"
PLAN = "plan.json"
PLAN_PAGE = "plan.html"
_RECORD_STEM = "record"
_CHECKED_STEM = "checked"
RECORDS_SEARCHED = 20
"""How many records are searched for the last preflight checks, and for the earlier runs of a change."""
LOCK_TIMEOUT = 5.0
"""Seconds to wait while another run uses the folder. It only writes a few files."""
_LOCK_POLL_SECONDS = 0.02
WRONG_FORM = (LookupError, TypeError, ValueError, AttributeError, ArithmeticError)
"""Errors of code that uses a file whose fields are missing, or of another type."""
_ITEM_TYPES = {"steps": dict, "nights": dict, "earlier_digests": str}
"""Lists in the files of this folder -> type of their items."""


class RecordFolder:
    """Writes the files of a run. If a file cannot be written, this is tried again with the next one.

    ``record.*`` belongs to the last run that has changed something. A run that has changed nothing yet, or only checks,
    leaves it alone and writes ``checked.*``. Of two runs at the same time, the later one takes the name, and the other
    one continues under the name that its record was given then. It takes the name back with its first change, and
    after ``reclaim_name``.
    """

    def __init__(self, path: str) -> None:
        self._given_path = path
        self._unwritten: dict[str, str] = {}
        self._written: dict[str, str] = {}
        self._stem = ""
        """The name of this run's record, without a suffix. Empty until it is first written."""
        self._record_identity: tuple[int, int] | None = None
        """The identity of the file that this run has written last. It shows whether another run has replaced it."""
        self._wants_name = True
        """Whether the record becomes ``record.*`` when it is next written with a change."""
        self._must_rename_plan = False
        self._error = ""
        self._lock_timeout = LOCK_TIMEOUT

    @property
    def path(self) -> Path:
        """Absolute path of the folder, or the given path if that cannot be found out."""
        try:
            return Path(self._given_path).expanduser().absolute()
        except OSError, RuntimeError:
            # There is no home directory, or the working directory was deleted.
            return Path(self._given_path)

    @property
    def owner(self) -> str:
        """Owner of a folder that already existed. Empty if it belongs to this user or to root."""
        try:
            uid = self.path.stat().st_uid
        except OSError:
            return ""
        if uid in (os.geteuid(), 0):
            return ""
        with contextlib.suppress(KeyError):
            return pwd.getpwuid(uid).pw_name
        return f"user {uid}"

    @property
    def complete(self) -> bool:
        """True if every file has been written."""
        return not self._unwritten

    def reclaim_name(self) -> None:
        """Make this run's record ``record.*`` again with the next file, if the run has changed something."""
        self._wants_name = True

    def write(
        self, files: Mapping[str, str], *, another_plan: bool = False, changed: bool = True, complete: bool = False
    ) -> None:
        """Write files by their names. The record of an earlier run is renamed first.

        another_plan: also rename the existing plan, because it is a different one. changed: whether this run has
        changed anything. complete: whether it has found everything done.
        """
        self._unwritten |= files
        self._must_rename_plan = self._must_rename_plan or another_plan
        folder = self.path
        try:
            if is_windows_path(folder.name):
                raise ValueError("this is a Windows path, but the record is stored on the control node")
            folder.mkdir(parents=True, exist_ok=True)
            with lock_folder(folder, self._lock_timeout) as has_lock:
                # If another process keeps the lock, the run waits for it only once, not for each file.
                self._lock_timeout = LOCK_TIMEOUT if has_lock else 0.0
                self._write(folder, changed, complete)
        except (OSError, ValueError) as error:
            self._error = _describe_error(folder, error)

    def _write(self, folder: Path, changed: bool, complete: bool) -> None:
        if {RECORD, PAGE} & set(self._unwritten):
            depends_on_existing = not changed and (complete or not self._stem)
            has_update, is_stopped = _describe_existing(folder / RECORD) if depends_on_existing else (False, False)
            # A run that finds everything done completes the change that a stopped one has begun.
            changed = changed or (complete and is_stopped)
            self._choose_stem(folder, changed, may_replace_record=changed or not has_update)
        if self._must_rename_plan:
            _rename_earlier_files(folder, "plan", ("json", "md", "html"), "made")
            self._must_rename_plan = False
        for name in list(self._unwritten):
            # An obstacle for one file is none for the others.
            path = self._path_of(name)
            try:
                atomic_files.write(path, self._unwritten[name])
                self._written[name] = self._unwritten.pop(name)
                if name == RECORD:
                    self._record_identity = _identity(path)
            except (OSError, ValueError) as error:
                self._error = _describe_error(path if path.is_dir() else folder, error)

    def _choose_stem(self, folder: Path, changed: bool, *, may_replace_record: bool) -> None:
        """Find the name for the record of this run, and rename the files that an earlier run has left under it."""
        self._follow_renaming(folder)
        takes_name = changed and self._wants_name
        if not self._stem or (takes_name and self._stem != _RECORD_STEM):
            old_stem = self._stem
            self._stem = _RECORD_STEM if may_replace_record else _CHECKED_STEM
            _rename_earlier_files(folder, self._stem, ("json", "html"), "started")
            if old_stem:
                for suffix in ("json", "html"):
                    (folder / f"{old_stem}.{suffix}").unlink(missing_ok=True)
                to_write_again = {name: text for name, text in self._written.items() if _is_record_file(name)}
                self._unwritten = to_write_again | self._unwritten
            self._record_identity = None
        if takes_name:
            self._wants_name = False

    def _follow_renaming(self, folder: Path) -> None:
        """Take the new name of this record, if another run has begun in the folder and has renamed it."""
        if (
            self._stem
            and self._record_identity
            and _identity(self._path_of(RECORD)) not in (None, self._record_identity)
        ):
            self._stem = self._find_renamed_record(folder)

    def _find_renamed_record(self, folder: Path) -> str:
        """Return the name that another run has given to this record, or a new one if the record is missing."""
        own_record = json.loads(self._written[RECORD])
        for file in folder.glob(f"{self._stem}-*.json"):
            if own_record.get("run_id") and read_json(file).get("run_id") == own_record["run_id"]:
                return file.stem
        return _unused_name(
            folder, self._stem, ("json", "html"), _time_or_default(own_record.get("started"), datetime.now(UTC))
        )

    def _path_of(self, name: str) -> Path:
        """Return the path of a file."""
        if self._stem and _is_record_file(name):
            return self.path / name.replace(_RECORD_STEM, self._stem, 1)
        return self.path / name

    def plan(self) -> Plan | None:
        """Return the existing plan. None if there is none, or if it cannot be read.

        The next plan continues its digests. So if another user can have written the file, it keeps only the digest that
        its content proves.
        """
        plan, is_trusted = load_plan(self.path / PLAN)
        if is_trusted or not plan:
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
        for name in (_RECORD_STEM, _CHECKED_STEM):
            files += sorted(self.path.glob(f"{name}*.json"), key=_modification_time)[-RECORDS_SEARCHED:]
        for file in sorted(files, key=_modification_time, reverse=True):
            content, is_trusted = read_with_trust(file)
            if content.get("check_mode"):
                continue
            record = None
            with contextlib.suppress(WrongForm):
                record = read_record(content, file.name) if is_trusted and content else None
            if record:
                yield record
            elif file.name.startswith(_RECORD_STEM):
                return

    def out_of_service_since(self) -> dict[str, str]:
        """Return the servers that the last run in this folder has left out of service, and since when.

        A killed run may not have recorded them all. So those that a read-only run has found since then count, too.
        """
        out_since: dict[str, str] = {}
        for file in self._latest_files():
            out_since |= _out_of_service(file)
        return out_since

    def out_of_service_states(self) -> dict[str, ServerState]:
        """Return the states of the servers in ``out_of_service_since``, as far as the records are undamaged."""
        states: dict[str, ServerState] = {}
        for file in self._latest_files():
            out = _out_of_service(file)
            with contextlib.suppress(*WRONG_FORM):
                recorded = recorded_states(read_record(read_json(file), file.name)) if out else {}
                states |= {host: recorded[host] for host in out if recorded[host] is not ServerState.IN_SERVICE}
        return states

    def _latest_files(self) -> list[Path]:
        record = self.path / RECORD
        checked = self.path / f"{_CHECKED_STEM}.json"
        return [record, checked] if _modification_time(checked) > _modification_time(record) else [record]

    def gates(
        self, update: Any, hosts: Collection[str], *, requested: Sequence[str] | None = None, title: str = ""
    ) -> tuple[list[CheckResult], str | None]:
        """Return the last recorded preflight checks for these servers and this update, and when they ran.

        Empty if there are none. A plan for approval shows them, so files that another user can have written do not
        count. requested, title: the updates as the operator has specified them, and their title. A record without a
        plan has only these, and ``exchange-newest-su`` has another title each month.
        """
        specified = requested[0] if requested and len(requested) == 1 else requested
        files = [file for name in (_RECORD_STEM, _CHECKED_STEM) for file in self.path.glob(f"{name}*.json")]
        for file in sorted(files, key=_modification_time, reverse=True)[:RECORDS_SEARCHED]:
            record, is_trusted = read_with_trust(file)
            gates = record.get("gates")
            has_same_request = bool(specified) and (record.get("update"), record.get("title")) == (specified, title)
            if not (is_trusted and gates and (has_same_request or record.get("update") == update)):
                continue
            with contextlib.suppress(*WRONG_FORM):
                if set(hosts) <= {row.get("host") for row in gates}:
                    at = record.get("ended") or record.get("started")
                    describe_checks(summarise_gates(gates, at))  # raises an error unless they can be shown
                    return gates, at
        return [], None

    def describe_location(self) -> str:
        """Return where the record is, or why it is missing or incomplete."""
        self._follow_renaming(self.path)
        page = self._path_of(PAGE if PAGE in self._written or RECORD not in self._written else RECORD)
        if self.complete:
            return str(page)
        if not {RECORD, PAGE} & set(self._unwritten):
            return f"{page}; {', '.join(self._unwritten)} could not be written: {self._error}"
        if {RECORD, PAGE} & set(self._written):
            return f"{page} is not complete, the rest could not be written: {self._error}"
        return f"it could not be written: {self._error}"


def _out_of_service(file: Path) -> dict[str, str]:
    """Return the servers that a record names as out of service, even if another part of it is damaged."""
    content, is_trusted = read_with_trust(file)
    servers = content.get("out_of_service") if is_trusted else None
    return (
        {str(host): timestamp_or_default(since, "") for host, since in servers.items()}
        if isinstance(servers, dict)
        else {}
    )


def _describe_error(folder: Path, error: OSError | ValueError) -> str:
    """Return why something could not be written, with the path that is in the way."""
    if isinstance(error, OSError) and error.errno in (errno.EEXIST, errno.ENOTDIR):
        for path in (folder, *folder.parents):
            if not path.is_dir() and (path.exists() or path.is_symlink()):
                return f"{path} is not a folder"
    if isinstance(error, OSError) and error.errno == errno.EISDIR:
        return f"{folder} is a folder"
    return f"{folder}: {getattr(error, 'strerror', None) or error}"


def read_json(file: Path) -> dict[str, Any]:
    """Return what a file of this folder contains. Empty if there is none, or if it cannot be read."""
    return read_with_trust(file)[0]


def load_plan(file: Path) -> tuple[Plan | None, bool]:
    """Return a saved plan, and whether no other user can have written it. None if it is missing or damaged."""
    content, is_trusted = read_with_trust(file)
    with contextlib.suppress(WrongForm):
        return read_plan(content, file.name) if content else None, is_trusted
    return None, False


def read_with_trust(file: Path) -> tuple[dict[str, Any], bool]:
    """Return the content of a file, and whether no other user can have written it. Empty if it cannot be read."""
    try:
        content, is_trusted = atomic_files.read(file)
        parsed = limits.parse_json(decode(content))
    except OSError, ValueError:
        return {}, False
    return (parsed, is_trusted) if isinstance(parsed, dict) and _has_valid_lists(parsed) else ({}, False)


def _has_valid_lists(content: Mapping[str, Any]) -> bool:
    """Return whether the lists of a file are lists, with items of the right type."""
    return all(
        isinstance(content[key], list) and all(isinstance(item, item_type) for item in content[key])
        for key, item_type in _ITEM_TYPES.items()
        if key in content
    )


def _describe_existing(file: Path) -> tuple[bool, bool]:
    """Return whether a saved record is that of a run with changes, and whether that has stopped."""
    content = read_json(file)
    try:
        has_changed = read_record(content, file.name)["changed"]
    except WrongForm:
        # A damaged record keeps its name, unless it says that nothing was changed.
        has_changed = content.get("changed") is not False
    return has_changed, content.get("outcome") == "stopped"


@contextlib.contextmanager
def lock_folder(folder: Path, timeout: float = LOCK_TIMEOUT) -> Iterator[bool]:
    """Lock the folder, if its file system supports that, and yield False if another process has the lock.

    Every user who can read the folder can lock it forever. So the run continues without the lock after ``timeout``
    seconds.
    """
    handle = os.open(folder, os.O_RDONLY)
    try:
        yield _lock(handle, time.monotonic() + timeout)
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
            time.sleep(_LOCK_POLL_SECONDS)
        except OSError:
            return True
        else:
            return True


def _rename_earlier_files(directory: Path, name: str, suffixes: Sequence[str], time_key: str) -> None:
    """Rename the files NAME.* of an earlier run. The new name has the time that their JSON has under ``time_key``."""
    files = {suffix: directory / f"{name}.{suffix}" for suffix in suffixes}
    existing = {suffix: file for suffix, file in files.items() if file.exists()}
    if not existing:
        return
    modified_at = datetime.fromtimestamp(next(iter(existing.values())).stat().st_mtime, UTC)
    new_name = _unused_name(
        directory, name, suffixes, _time_or_default(read_json(files["json"]).get(time_key), modified_at)
    )
    for suffix, file in existing.items():
        file.replace(directory / f"{new_name}.{suffix}")


def _unused_name(directory: Path, name: str, suffixes: Sequence[str], time: datetime) -> str:
    """Return a name with this time that no file with one of these suffixes has yet."""
    base = time.astimezone(UTC).strftime(f"{name}-%Y%m%dT%H%M%SZ")
    candidate = base
    number = 1
    while any((directory / f"{candidate}.{suffix}").exists() for suffix in suffixes):
        number += 1
        candidate = f"{base}-{number}"
    return candidate


def _time_or_default(text: Any, default: datetime) -> datetime:
    try:
        return parse_time(str(text)).astimezone(UTC)
    except ValueError, OverflowError:
        return default


def _is_record_file(name: str) -> bool:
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
