# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files in folders of the control node where others may write: replaced as a whole, and never through a link."""

import os
import secrets
import stat
from contextlib import suppress
from pathlib import Path

from . import limits


def write(path: Path, content: str | bytes, *, private: bool = False, for_editing: bool = False) -> None:
    """Write a file so that a reader finds either the old one or the new one, never a part. Raises OSError.

    An existing file or link is replaced; the target of a link stays as it is. ``private``: readable for its owner only.
    Under any umask, only the owner can change it, as ``read`` demands. ``for_editing``: the umask may allow the group.
    """
    # A server's response may contain half of a surrogate pair, which UTF-8 cannot encode.
    data = content if isinstance(content, bytes) else content.encode("utf-8", "replace")
    # A random name, so that no other user can create a link of that name first.
    temporary = path.with_name(f".{path.name}.{secrets.token_hex(8)}")
    public_mode = 0o664 if for_editing else 0o644
    handle = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW, 0o600 if private else public_mode)
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(data)
        temporary.replace(path)
    except BaseException:
        with suppress(OSError):
            temporary.unlink()
        raise


def read(path: Path, limit: limits.Limit = limits.RECORD) -> tuple[bytes, bool]:
    """Return a file's content, and whether only this user or root can have written it.

    Raises OSError, also for a link: its creator may have no right to read the target.
    """
    with limits.open_file(path, limit, links=False) as file:
        # Check the open file, because its name may belong to another one by now.
        status = os.fstat(file.fileno())
        # Where each user has a group of their own, files are often writable for that group.
        writable_by_others = stat.S_IWOTH if status.st_gid == os.getegid() else stat.S_IWOTH | stat.S_IWGRP
        return limits.read_all(file, limit), status.st_uid in (
            os.geteuid(),
            0,
        ) and not status.st_mode & writable_by_others
