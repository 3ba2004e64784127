# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installation media of cumulative updates: Microsoft's image (``.iso``), or a folder with its files."""

import hashlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from tempfile import SpooledTemporaryFile
from typing import IO, Any, BinaryIO, cast

from ..hosts import libraries
from ..hosts.errors import Refused
from . import limits, printable
from .package_inspection import IMAGE
from .paths import name_problem

try:
    import pycdlib

    PROBLEM = ""
except ImportError as import_error:
    PROBLEM = libraries.problem("pycdlib", import_error)

MOST_FILES = 200_000
"""Most files and folders of an image. The folders of a damaged one may form a circle."""
_MAX_BYTES_IN_MEMORY = 32 * limits.MB


@dataclass(frozen=True)
class File:
    """File of a medium. ``path``: its path below the root in the original spelling, with slashes."""

    path: str
    size: int
    open: Callable[[], AbstractContextManager[BinaryIO]]

    def sha256(self, copy: IO[bytes] | None = None) -> str:
        """Return the hash of the file, and write what was read into ``copy``."""
        digest = hashlib.sha256()
        bytes_left = self.size
        with self.open() as file:
            while bytes_left and (piece := file.read(min(limits.MB, bytes_left))):
                digest.update(piece)
                bytes_left -= len(piece)
                if copy:
                    copy.write(piece)
        return digest.hexdigest()

    def with_hash(self, digest: str) -> File:
        """Return the file as one that opens a private copy, and raises ValueError if that has another hash."""

        @contextmanager
        def open_copy() -> Iterator[BinaryIO]:
            with SpooledTemporaryFile(_MAX_BYTES_IN_MEMORY) as copy:
                if self.sha256(copy) != digest:
                    raise ValueError(f"{self.path} has changed during the copy")
                copy.seek(0)
                yield cast("BinaryIO", copy)

        return replace(self, open=open_copy)


@contextmanager
def open_medium(path: str | Path) -> Iterator[dict[str, File]]:
    """Open a medium, and return its files by their paths in lower case.

    ``path``: an image, or a folder or the Setup.exe in it. Raises ValueError if an image cannot be read, Refused if the
    library for images is missing, and OSError.
    """
    location = Path(path)
    if location.suffix.lower() == IMAGE:
        if PROBLEM:
            raise Refused(PROBLEM, remedy=libraries.install_remedy("pycdlib"))
        with _open_file(location) as file:
            image = pycdlib.PyCdlib()
            with _as_damaged():
                image.open_fp(file)
                files = {member.path.lower(): member for member in _files_in_image(image)}
            yield files
        return
    root = location if location.is_dir() else location.parent
    unpacked = [
        File(file.relative_to(root).as_posix(), file.stat().st_size, partial(_open_file, file))
        for file in root.rglob("*")
        if file.is_file()
    ]
    yield {member.path.lower(): member for member in unpacked}


def check_names(files: Iterable[File]) -> None:
    """Raise ValueError if the name of a file or folder would mean another place on a Windows server."""
    for file in files:
        if problem := next(filter(None, map(name_problem, file.path.split("/"))), ""):
            raise ValueError(f"contains {printable.line(file.path)}, which {problem}")


def _open_file(path: Path) -> BinaryIO:
    return limits.open_file(path, limits.PACKAGE)


@contextmanager
def _as_damaged() -> Iterator[None]:
    """Raise ValueError for any error of the library, which has errors of many types for a damaged image."""
    try:
        yield
    except Exception as error:
        raise ValueError(f"is not a readable image: {error}") from None


@contextmanager
def _open_in_image(image: Any, path_argument: dict[str, str]) -> Iterator[BinaryIO]:
    with ExitStack() as opened:
        with _as_damaged():
            file = opened.enter_context(image.open_file_from_iso(**path_argument))
        yield file


def _path_keyword(image: Any) -> str:
    """Return the argument by which pycdlib takes a path in the best file system of an image."""
    if image.has_udf():
        return "udf_path"
    return "joliet_path" if image.has_joliet() else "iso_path"


def _files_in_image(image: Any) -> Iterator[File]:
    """Yield the files of an image.

    Microsoft's images have them only in UDF, next to a text that says so [V, clalancette/pycdlib#22].
    """
    keyword = _path_keyword(image)
    count = 0
    for folder, _folders, names in image.walk(**{keyword: "/"}):
        count += 1 + len(names)
        if count > MOST_FILES:
            raise ValueError(f"it has more than {MOST_FILES:,} files, the limit for an image")
        for name in names:
            full_path = f"{folder.rstrip('/')}/{name}"
            size = image.get_record(**{keyword: full_path}).get_data_length()
            yield File(
                full_path.lstrip("/").partition(";")[0], size, partial(_open_in_image, image, {keyword: full_path})
            )
