# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remote shutdown: the interface of Windows 2000 and later ([MS-RSP]), pipe InitShutdown.

The registry's interface has the same operations. NT 4.0 has only those.
"""

from ..errors import Win32Error
from .rpc_interface import RpcCall, interface
from .rpc_ndr import NdrReader
from .rpc_winreg import WINREG

INITSHUTDOWN = interface("InitShutdown", "894de0c0-0d55-11d3-a322-00c04fa321a1", "1.0")
NEWER = ("2000", "server2003")
INVALID_PARAMETER = 87
NUL_BYTES = 2


def _check_message(read: NdrReader) -> None:
    """Read the optional message. Raises Win32Error 87 unless its maximum length leaves room for a NUL.

    [V, the notes at the four shutdown calls in Samba's initshutdown.idl and winreg.idl, which name no version of
    Windows. The independent client smbj-rpc leaves that room, too.]
    """
    if not read.pointer():
        return
    length, room, has_text = read.unicode_head()
    if has_text:
        read.unicode_letters(length)
        if room < length + NUL_BYTES:
            raise Win32Error(INVALID_PARAMETER, "lpMessage")


def _order(call: RpcCall) -> int:
    """Handle BaseInitiateShutdown and its variants: host, message, seconds, force, restart. The reason is ignored."""
    call.check_admin()
    if call.read.pointer():
        call.read.u16()
    _check_message(call.read)
    delay = call.read.u32()
    _unused_force = call.read.u8()
    restart = bool(call.read.u8())
    with call.journal(f"InitiateShutdown {'restart' if restart else 'power off'} in {delay} s", changes=True):
        call.host.shutdown(restart=restart, delay=float(delay))
    return 0


def _abort(call: RpcCall) -> int:
    """Handle BaseAbortShutdown."""
    call.check_admin()
    with call.journal("AbortShutdown", changes=True):
        call.host.abort_shutdown()
    return 0


for _number in (0, 2):
    INITSHUTDOWN.operation(_number)(_order)
INITSHUTDOWN.operation(1)(_abort)
WINREG.operation(24)(_order)
WINREG.operation(30, systems=NEWER)(_order)
WINREG.operation(25)(_abort)
