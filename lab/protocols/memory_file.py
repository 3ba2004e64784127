# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files in memory, for secrets that a library reads from a path. They disappear with the process."""

import ctypes
import os

_CLOSE_ON_EXEC = 1  # MFD_CLOEXEC


class MemoryFile:
    """A file in memory (Linux) that can be opened by its path, from this process only."""

    def __init__(self, text: str) -> None:
        # From the C library, because conda-forge builds Python without os.memfd_create.
        self._number: int = ctypes.CDLL(None, use_errno=True).memfd_create(b"lab", _CLOSE_ON_EXEC)
        if self._number < 0:
            raise OSError(ctypes.get_errno(), f"no file in memory: {os.strerror(ctypes.get_errno())}")
        os.write(self._number, text.encode())

    @property
    def path(self) -> str:
        """Path of the file."""
        return f"/proc/self/fd/{self._number}"

    def close(self) -> None:
        """Close the file. A second call has no effect."""
        if self._number >= 0:
            os.close(self._number)
            self._number = -1
