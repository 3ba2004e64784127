# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep Ansible's main process and its workers within the loopback network during a rehearsal.

A model contains the names of real servers. Any attempt to look one of them up, or to reach an address outside this
machine, fails.
"""

import ipaddress
import socket
import sys
from typing import Any

from ansible.plugins.callback import CallbackBase

_CONNECTING = ("socket.connect", "socket.sendto", "socket.sendmsg")
_LOOKING_UP = ("socket.getaddrinfo", "socket.gethostbyname", "socket.gethostbyaddr", "socket.getnameinfo")


def is_here(host: Any) -> bool:
    """Return whether an address, or the name of one, belongs to the loopback network."""
    text = host.decode(errors="replace") if isinstance(host, bytes) else str(host or "localhost")
    if text in ("localhost", ""):
        return True
    try:
        return ipaddress.ip_address(text.partition("%")[0]).is_loopback
    except ValueError:
        return False


def watch(event: str, details: tuple[Any, ...]) -> None:
    """Raise an error if a socket is about to leave the machine. This is a hook for `sys.addaudithook`."""
    if event in _CONNECTING:
        address = details[1]
        # The address of a Unix socket is a text.
        if isinstance(address, tuple) and not is_here(address[0]):
            raise ConnectionRefusedError(f"a rehearsal cannot connect outside this machine: {address[0]}")
    elif event in _LOOKING_UP:
        host = details[0][0] if isinstance(details[0], tuple) else details[0]
        if not is_here(host):
            raise socket.gaierror(socket.EAI_NONAME, f"a rehearsal cannot connect outside this machine: {host}")


class CallbackModule(CallbackBase):
    """Installs the hook as soon as Ansible has loaded it, before any worker exists."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "lab_loopback"

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        sys.addaudithook(watch)
