# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a rehearsal on this machine, in a network namespace of its own if the system allows that.

The namespace applies to this process and all its children. It must be entered first of all, because only a process with
a single thread can do so.
"""

import ctypes
import fcntl
import os
import socket
import struct
from contextlib import suppress
from pathlib import Path

# Constants from linux/sched.h, linux/sockios.h and linux/if.h.
_NEW_USER = 0x10000000
_NEW_NETWORK = 0x40000000
_GET_FLAGS = 0x8913
_SET_FLAGS = 0x8914
_UP = 0x1


def close_network() -> bool:
    """Leave every network except an own loopback, and return whether the system allowed it."""
    user = os.getuid()
    group = os.getgid()
    library = ctypes.CDLL(None, use_errno=True)
    try:
        if library.unshare(_NEW_USER | _NEW_NETWORK):
            return False
        # Without these mappings all users are "nobody", and no file could be written.
        Path("/proc/self/setgroups").write_text("deny", encoding="ascii")
        Path("/proc/self/uid_map").write_text(f"{user} {user} 1", encoding="ascii")
        Path("/proc/self/gid_map").write_text(f"{group} {group} 1", encoding="ascii")
        _raise_loopback()
    except AttributeError, OSError:
        return False
    return True


def _raise_loopback() -> None:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as control:
        request = struct.pack("16sH22x", b"lo", 0)
        flags = struct.unpack("16sH22x", fcntl.ioctl(control, _GET_FLAGS, request))[1]
        fcntl.ioctl(control, _SET_FLAGS, struct.pack("16sH22x", b"lo", flags | _UP))


def may_close() -> bool:
    """Return whether `close_network` would work, by trying it in a child process."""
    child = os.fork()
    if not child:
        code = 1
        with suppress(BaseException):
            code = 0 if close_network() else 1
        os._exit(code)
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == 0
