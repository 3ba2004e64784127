# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads, writes, hashes and copies files of a host for the rpc channel. ``RpcSession`` uses these functions.

A text file is replaced in several steps, because SMB 1 cannot rename a file over an existing one. The new text is
written to a ``.tmp`` file next to it. When that is complete, it is renamed to ``.whole``. Then the old file is deleted,
and ``.whole`` gets its name. If a reader finds only a ``.whole`` file, the last writer was interrupted before the last
step.
"""

import hashlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO

from ....hosts.errors import CommandFailed, ConnectionLost, Refused, Unreachable
from ....wording.durations import format_wait
from . import folder_acl
from .files import OPEN_IF, WRITE, DirEntry, Files, Handle
from .smb import Broken
from .smb_errors import EXISTS, NOT_FOUND, SmbFailed
from .version import file_version
lazy from .connection import ConnectedSession
lazy from .link import Link

_REPORT_INTERVAL_SECONDS = 30.0
_COMPARED_BYTES = 1 << 18
_MAX_FAILURES = 5


@contextmanager
def _as_command_failure() -> Iterator[None]:
    """Convert an SMB error into the CommandFailed of the operation."""
    try:
        yield
    except SmbFailed as error:
        raise CommandFailed(error.message, remedy=error.remedy, **error.details) from None


def _successor(path: str) -> str:
    return f"{path}.whole"


def content(session: ConnectedSession, path: str) -> bytes | None:
    """Return the bytes of a file, or of its ``.whole`` successor, or None if neither exists."""

    with _as_command_failure():
        data = bytes_of(session, path)
        return data if data is not None else bytes_of(session, _successor(path))


def bytes_of(session: ConnectedSession, path: str) -> bytes | None:
    """Return the bytes of the file with exactly this name, or None if it does not exist."""
    return session.attempt_and_record("text", path, lambda link: link.files.read_bytes(path))


def read(session: ConnectedSession, path: str) -> str | None:
    """Return the text of a file, or None if it does not exist."""
    data = content(session, path)
    return None if data is None else session.decode(data)


def lines(session: ConnectedSession, path: str) -> list[str]:
    """Return the lines of a text file, or an empty list if it does not exist."""
    return (read(session, path) or "").splitlines()


def count_earlier_lines(session: ConnectedSession, path: str, earlier_size: int) -> int:
    """Return the number of lines that a log had at an earlier size, or 0 if it has been started over since."""
    data = content(session, path) or b""
    return len(session.decode(data[:earlier_size]).splitlines()) if len(data) >= earlier_size else 0


def search(session: ConnectedSession, path: str, phrases: Sequence[str]) -> tuple[int, list[tuple[int, str]]]:
    """Return the number of lines of a file, and the numbered lines that contain one of the phrases in any case."""
    text = lines(session, path)
    wanted = [phrase.lower() for phrase in phrases]
    hits = [(number, line) for number, line in enumerate(text, 1) if any(phrase in line.lower() for phrase in wanted)]
    return len(text), hits


def write(session: ConnectedSession, path: str, text: Sequence[str]) -> None:
    """Write the lines to a file, and replace an existing one."""
    session.check_text("\n".join(text))
    data = "".join(f"{line}\r\n" for line in text).encode(session.encoding)

    def replace(link: Link) -> None:
        files = link.files
        whole = _successor(path)
        files.write_bytes(f"{path}.tmp", data)
        # A complete file of an interrupted writer is as good as the file itself.
        if files.entry(path) is None:
            files.rename(whole, path)
        files.delete(whole)
        files.rename(f"{path}.tmp", whole)
        files.delete(path)
        files.rename(whole, path)

    with _as_command_failure():
        session.alter(f"write {path}", replace)


def write_new(session: ConnectedSession, path: str, text: Sequence[str]) -> bool:
    """Write a new file, and return False if it exists. The rename fails if the name is taken."""
    session.check_text("\n".join(text))
    data = "".join(f"{line}\r\n" for line in text).encode(session.encoding)
    temporary = f"{path}.{session.token}"

    def create(link: Link) -> bool:
        files = link.files
        if files.entry(_successor(path)) is not None:
            # Another writer is replacing the file at this moment.
            return False
        files.write_bytes(temporary, data)
        try:
            return files.rename(temporary, path)
        except SmbFailed as error:
            if error.status != EXISTS:
                raise
            files.delete(temporary)
            return False

    with _as_command_failure():
        return session.alter(f"write {path}", create)


def delete(session: ConnectedSession, path: str) -> None:
    """Delete a file, and what an interrupted writer has left of it."""

    def remove(link: Link) -> None:
        for name in (f"{path}.tmp", _successor(path), path):
            link.files.delete(name)

    with _as_command_failure():
        session.alter(f"delete {path}", remove)


def make_dir(session: ConnectedSession, path: str) -> None:
    """Make a folder and its parents. The folder of the runs is restricted to administrators."""
    parts = path.rstrip("\\").split("\\")
    is_in_run_folder = session.is_in_run_folder(path)
    run_folder = session.run_folder if is_in_run_folder else ""

    def make(link: Link) -> None:
        if is_in_run_folder:
            folder_acl.make(session, link, run_folder)
        existing_depth = len(run_folder.split("\\")) if is_in_run_folder else 1
        for count in range(existing_depth + 1, len(parts) + 1):
            link.files.make_dir("\\".join(parts[:count]))

    with _as_command_failure():
        session.alter(f"make folder {path}", make)


def size(session: ConnectedSession, path: str) -> int | None:
    """Return the size of a file in bytes, or None if there is no such file."""
    with _as_command_failure():
        listed = entry(session, path)
    return None if listed is None or listed.is_dir else listed.size


def entry(session: ConnectedSession, path: str) -> DirEntry | None:
    """Return the directory entry of a file or folder, or None if it does not exist."""
    return session.attempt_and_record("file", path, lambda link: link.files.entry(path))


def digest(session: ConnectedSession, path: str, algorithm: str) -> str:
    """Return the hash of a file, which is read over SMB. After a broken connection the reading continues."""
    if algorithm not in ("sha256", "sha1", "md5"):
        raise Refused(f"{algorithm} is not supported; expected sha256, sha1 or md5")
    hashing = hashlib.new(algorithm)
    bytes_done = 0

    def continue_reading(link: Link, report: Callable[[int, int], None]) -> None:
        nonlocal bytes_done
        with link.files.open_file(path) as handle:
            while part := link.files.read(handle, bytes_done, link.wire.read_size):
                hashing.update(part)
                bytes_done += len(part)
                report(bytes_done, handle.size)

    try:
        _transfer(session, f"reading {path} back", continue_reading, lambda: bytes_done, alters=False)
    except SmbFailed as error:
        if error.status in NOT_FOUND:
            raise CommandFailed(f"there is no file {path} on {session.host}") from None
        raise CommandFailed(error.message, remedy=error.remedy) from None
    return hashing.hexdigest()


def version(session: ConnectedSession, path: str) -> str | None:
    """Return the version of a program, or None if it has none or cannot be read."""

    def read_version(link: Link) -> str | None:
        try:
            with link.files.open_file(path) as handle:
                return file_version(lambda at, count: _read_fully(link.files, handle, at, count))
        except SmbFailed:
            return None

    return session.attempt_and_record("version", path, read_version)


def _read_fully(files: Files, handle: Handle, offset: int, count: int) -> bytes:
    data = b""
    while len(data) < count and (part := files.read(handle, offset + len(data), count - len(data))):
        data += part
    return data


def move(session: ConnectedSession, path: str, to: str) -> None:
    """Rename a file, and replace an existing one with the new name. It is idempotent."""

    def rename(link: Link) -> None:
        if link.files.entry(path) is None and link.files.entry(to) is not None:
            return
        link.files.delete(to)
        if not link.files.rename(path, to):
            raise CommandFailed(f"there is no file {path} on {session.host}")

    with _as_command_failure():
        session.alter(f"rename {path} to {to}", rename)


def put(session: ConnectedSession, local: str, remote: str) -> None:
    """Copy a file of the control node to the host."""
    try:
        source = Path(local).open("rb")  # noqa: SIM115  # closed by the block below
    except OSError as error:
        raise Refused(
            f"the file {local} on the control node cannot be read: {error.strerror or error}",
            remedy="check the path on the machine that runs ansible-playbook",
        ) from None
    with source:
        send(session, source, local, remote)


def send(session: ConnectedSession, source: BinaryIO, name: str, remote: str) -> None:
    """Copy an open file to the host. An incomplete copy there is resumed if its last part is equal to the source.

    The caller has to verify the complete file by ``file_hash``. ``name``: name of the file in messages.
    """
    total = source.seek(0, 2)
    bytes_done = 0

    def continue_writing(link: Link, report: Callable[[int, int], None]) -> None:
        nonlocal bytes_done
        files = link.files
        existing = files.entry(remote)
        bytes_done = _resumable_size(files, source, remote, existing.size, total) if existing is not None else 0
        if existing is not None and existing.size != bytes_done:
            files.delete(remote)
            bytes_done = 0
        with files.open_file(remote, WRITE, OPEN_IF, sharing=1) as handle:
            while True:
                source.seek(bytes_done)
                part = source.read(link.wire.write_size * 4)
                if not part:
                    break
                files.write(handle, bytes_done, part)
                bytes_done += len(part)
                report(bytes_done, total)
            files.flush(handle)

    try:
        _transfer(session, f"copying {name} to {remote}", continue_writing, lambda: bytes_done, alters=True)
    except SmbFailed as error:
        raise CommandFailed(f"copying {name} to {session.host} failed: {error.message}", remedy=error.remedy) from None


def get(session: ConnectedSession, remote: str, local: str) -> None:
    """Copy a file of the host to the control node."""
    try:
        target = Path(local).open("wb")  # noqa: SIM115  # closed by the block below
    except OSError as error:
        raise Refused(f"the file {local} on the control node cannot be written: {error.strerror or error}") from None
    with target, _as_command_failure():

        def receive(link: Link, report: Callable[[int, int], None]) -> None:
            with link.files.open_file(remote) as handle:
                while part := link.files.read(handle, target.tell(), link.wire.read_size):
                    target.write(part)
                    report(target.tell(), handle.size)

        _transfer(session, f"copying {remote} here", receive, target.tell, alters=False)


def _resumable_size(files: Files, source: BinaryIO, remote: str, remote_size: int, total: int) -> int:
    """Return the size of the file on the host if it is the beginning of ours, or else 0."""
    if not 0 < remote_size <= total:
        return 0
    offset = max(remote_size - _COMPARED_BYTES, 0)
    source.seek(offset)
    local_part = source.read(remote_size - offset)
    with files.open_file(remote) as handle:
        remote_part = _read_fully(files, handle, offset, remote_size - offset)
    return remote_size if local_part == remote_part else 0


def _transfer(
    session: ConnectedSession,
    what: str,
    action: Callable[[Link, Callable[[int, int], None]], None],
    bytes_done: Callable[[], int],
    *,
    alters: bool,
) -> None:
    """Run a long transfer, and resume it after interruptions, until five in a row have brought no progress.

    The transfer takes real time even in a rehearsal. Therefore the control node's clock is used.
    """
    started = session.real_time()
    next_report = started + _REPORT_INTERVAL_SECONDS

    def report(transferred: int, total: int) -> None:
        nonlocal next_report
        now = session.real_time()
        if now >= next_report:
            session.progress(f"{what}: {transferred >> 20} of {total >> 20} MB in {format_wait(now - started)}")
            next_report = now + _REPORT_INTERVAL_SECONDS

    failures = 0
    furthest = -1
    while True:
        try:
            if alters:
                session.alter(what, lambda link: action(link, report), idempotent=False)
            else:
                session.attempt(lambda link: action(link, report), tries=1)
            return
        except (ConnectionLost, Unreachable, Broken) as error:
            failures = failures + 1 if bytes_done() <= furthest else 0
            furthest = max(bytes_done(), furthest)
            if failures >= _MAX_FAILURES:
                raise
            session.trace(f"{what}: resuming at byte {bytes_done()} after: {error}")
            session.reconnect()
            session.clock.sleep(min(session.poll_interval, 5.0) if failures else 0)
