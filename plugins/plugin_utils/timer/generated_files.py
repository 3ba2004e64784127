# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell the files that the playbook ``timer`` has written from those of the user, which it never replaces."""

from hashlib import sha256
from pathlib import Path

from ..files.text import read_text
from ..hosts.errors import Refused

_HEADER = "# Written by mailops.exchange.timer. Do not edit: run that playbook instead. Checksum: "


def with_header(text: str) -> str:
    """Return the text below a comment by which ``is_generated`` recognizes it."""
    return f"{_HEADER}{sha256(text.encode(errors='replace')).hexdigest()[:12]}\n{text}"


def is_generated(text: str) -> bool:
    """Return whether the playbook has written a text, and nobody has edited it."""
    text = text.replace("\r\n", "\n")
    return text == with_header(text.partition("\n")[2])


def read_existing(path: Path) -> str | None:
    """Return the text of a file, or None if there is none. Raises Refused."""
    try:
        return read_text(path)
    except OSError as error:
        if isinstance(error, FileNotFoundError | NotADirectoryError) and not path.is_symlink():
            return None
        raise Refused(f"{path} cannot be read: {error.strerror or error}", remedy="Correct that first.") from None


def refuse_foreign(path: Path, text: str | None) -> None:
    """Raise Refused unless a file is missing or may be replaced."""
    if text is not None and not is_generated(text):
        raise Refused(
            f"{path} was written or edited by hand, and would be lost",
            remedy="Move your own lines into another file, and delete this one.",
        )
