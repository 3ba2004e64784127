# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Responses that all workers of a run receive, saved until their names are replaced and the capture is written.

All names are known only after the last response. Until then the responses are in a file without a name, which only this
run has open. It disappears with the run, even if the run is killed.
"""

import fcntl
import json
import os
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import IO, Any

from ..capture import answer_entries
from ..capture.document import FIRST_LINE
from ..capture.rpc_entries import calls
from ..files import atomic_files
from ..hosts import recording
from ..hosts.errors import Refused


class CaptureBuffer:
    """Collects responses. Forks of the process that created the buffer write into the same one."""

    def __init__(self) -> None:
        """Create the buffer in memory if the system can, because it holds passwords: they are removed only at the end.

        Raises OSError if there is no space for temporary files.
        """
        if hasattr(os, "memfd_create"):
            self._file: IO[bytes] = os.fdopen(os.memfd_create("capture"), "a+b")
        else:
            self._file = tempfile.TemporaryFile("a+b")  # noqa: SIM115 - open as long as the run lasts

    # ---- called by the channels ------------------------------------------------------------------------------------

    def add_answer(self, channel: str, where: Any, question: Any, answer: Any) -> None:
        """Add a response. One that cannot be written down is marked as lost, and does not stop the run."""
        try:
            entries = list(self._entries(channel, where, question, answer))
        except Exception as error:
            entries = [{"lost": f"{channel}: {type(error).__name__}"}]
        for entry in entries:
            self._append(entry)

    def exclude_secrets(self, secrets: Sequence[str]) -> None:
        """Save texts that must not be in the capture."""
        self._append({"secrets": list(secrets)})

    @staticmethod
    def _entries(channel: str, where: Any, question: Any, answer: Any) -> Iterator[answer_entries.Entry]:
        if channel == "directory":
            yield answer_entries.directory(where, question, answer)
            return
        if channel == "registry":
            # The source is a connection, which has no clock.
            yield from calls(where.host, question, answer)
            return
        timestamp = {"at": datetime.fromtimestamp(where.clock.now(), UTC).isoformat(timespec="seconds")}
        if channel == "cmdlet":
            name, parameters = question
            yield answer_entries.cmdlet(where.server, name, parameters, answer) | timestamp
        elif channel == "wmi":
            yield answer_entries.wmi(where.host, question, answer) | timestamp
        elif channel == "calls":
            text = where.decode(answer) if isinstance(answer, bytes) else answer
            yield from (entry | timestamp for entry in calls(where.host, question, text))
        else:
            for entry in answer_entries.programs(where.host, where.encoding, where.token, question, answer):
                yield entry | timestamp

    def _append(self, content: dict[str, Any]) -> None:
        line = json.dumps(content).encode() + b"\n"
        with suppress(OSError), self._exclusive_lock():
            while line:
                line = line[os.write(self._file.fileno(), line) :]

    @contextmanager
    def _exclusive_lock(self) -> Iterator[None]:
        fcntl.lockf(self._file, fcntl.LOCK_EX)
        try:
            yield
        finally:
            fcntl.lockf(self._file, fcntl.LOCK_UN)

    # ---- called at the end of the run ------------------------------------------------------------------------------

    def read(self) -> list[dict[str, Any]]:
        """Return all entries in their order."""
        with self._exclusive_lock():
            size = os.fstat(self._file.fileno()).st_size
            return [json.loads(line) for line in os.pread(self._file.fileno(), size, 0).splitlines()]


def begin(path: str) -> None:
    """Start to record, in this process and its forks. Raises Refused if the file cannot be written."""
    check(Path(path))
    if recording.recorder is None:
        recording.recorder = CaptureBuffer()


def check(path: Path) -> None:
    """Raise Refused if the file cannot be a capture. Another existing file is not overwritten."""
    remedy = "Specify a new file in an existing folder: -e capture=exchange.capture."
    if not str(path).strip() or path.is_dir() or not path.absolute().parent.is_dir():
        raise Refused(f"the capture cannot be written to {str(path)!r}: there is no such folder", remedy=remedy)
    try:
        if path.exists() and path.stat().st_size:
            with path.open("rb") as file:
                if file.read(len(FIRST_LINE.encode())) != FIRST_LINE.encode():
                    raise Refused(f"{path} exists and is not a capture, so it is not overwritten", remedy=remedy)
    except OSError as error:
        raise Refused(f"{path} cannot be read: {error.strerror}", remedy=remedy) from None
    if not os.access(path if path.exists() else path.absolute().parent, os.W_OK):
        raise Refused(f"nothing can be written to {path}", remedy=remedy)


def save(path: Path, text: str) -> None:
    """Write the file for its owner only, completely or not at all. Raises Refused."""
    check(path)
    save_over(path, text)


def save_over(path: Path, text: str) -> None:
    """Write the file like ``save``, but overwrite any file, and create its folder. Raises Refused."""
    try:
        path.absolute().parent.mkdir(parents=True, exist_ok=True)
        atomic_files.write(path, text, private=True)
    except OSError as error:
        raise Refused(
            f"{path} cannot be written: {error.strerror}", remedy="Specify a file in another folder."
        ) from None
