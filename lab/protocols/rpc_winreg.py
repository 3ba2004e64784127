# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remote access to the registry ([MS-RRP]), pipe winreg, including the performance data of HKEY_PERFORMANCE_DATA."""

import struct

from ..errors import Win32Error
from ..windows import answer_faults
from ..windows.registry import Data
from . import rpc_performance
from .rpc_interface import Handle, RpcCall, interface, no_handle
from .rpc_ndr import NdrReader, NdrWriter

WINREG = interface("winreg", "338cd001-2244-31f1-aaaa-900038001003", "1.0")

FILE_NOT_FOUND = 2
MORE_DATA = 234
NO_MORE_ITEMS = 259
INVALID_PARAMETER = 87
ACCESS_DENIED = 5
ROOTS = {
    0: "HKEY_CLASSES_ROOT",
    1: "HKEY_CURRENT_USER",
    2: "HKEY_LOCAL_MACHINE",
    4: "HKEY_USERS",
    27: "HKEY_CURRENT_CONFIG",
}
TYPES = {
    "REG_NONE": 0,
    "REG_SZ": 1,
    "REG_EXPAND_SZ": 2,
    "REG_BINARY": 3,
    "REG_DWORD": 4,
    "REG_DWORD_BIG_ENDIAN": 5,
    "REG_LINK": 6,
    "REG_MULTI_SZ": 7,
    "REG_RESOURCE_LIST": 8,
    "REG_FULL_RESOURCE_DESCRIPTOR": 9,
    "REG_RESOURCE_REQUIREMENTS_LIST": 10,
    "REG_QWORD": 11,
}
WORDS = {number: word for word, number in TYPES.items()}
CREATED = 1
OPENED_EXISTING = 2
#: Version that the remote registry reports ([MS-RRP] 3.1.5.24).
VERSION = 5
Row = tuple[str, str, bytes]


class KeyHandle(Handle):
    """An open key. All reads through it are one call of the journal."""

    def __init__(self, call: RpcCall, path: str) -> None:
        self.host = call.host
        self.path = path
        self._told = False
        self._seen = -1
        self._keys: list[str] = []
        self._values: list[Row] = []

    def look(self, call: RpcCall) -> None:
        """Read the key if anything has changed since the last time. Raises Win32Error if it no longer exists."""
        registry = self.host.registry
        if not self._told:
            self._told = True
            with call.journal(f"winreg read {self.path}", changes=False):
                registry.keys(self.path)
        if self._seen != call.world.generation:
            self._keys = registry.keys(self.path)
            told = answer_faults.values(self.host, self.path)
            self._values = [(name, kind, encode(kind, data)) for name, (kind, data) in told.items()]
            self._seen = call.world.generation

    def keys(self, call: RpcCall) -> list[str]:
        """Return the names of the subkeys."""
        self.look(call)
        return self._keys

    def values(self, call: RpcCall) -> list[Row]:
        """Return name, type and bytes of each value."""
        self.look(call)
        return self._values

    def below(self, name: str) -> str:
        """Return the path of a subkey."""
        return "\\".join([self.path, *(part for part in name.split("\\") if part)])


class PerformanceHandle(Handle):
    """HKEY_PERFORMANCE_DATA, which has values only."""


def encode(kind: str, data: Data) -> bytes:
    """Return the bytes of a value."""
    if isinstance(data, bytes):
        return data
    if isinstance(data, int):
        return struct.pack("<I", data & 0xFFFFFFFF)
    if isinstance(data, list):
        return ("".join(each + "\0" for each in data) + "\0").encode("utf-16-le")
    return (data + "\0").encode("utf-16-le")


def decode(kind: str, data: bytes) -> Data:
    """Return a value's data from its bytes. Raises Win32Error 87 for an invalid number."""
    if kind in ("REG_SZ", "REG_EXPAND_SZ"):
        return data[: len(data) // 2 * 2].decode("utf-16-le", "replace").partition("\0")[0]
    if kind == "REG_MULTI_SZ":
        plain = data[: len(data) // 2 * 2].decode("utf-16-le", "replace")
        return [each for each in plain.split("\0") if each]
    if kind == "REG_DWORD":
        if len(data) != 4:
            raise Win32Error(INVALID_PARAMETER, kind)
        return int(struct.unpack("<I", data)[0])
    return data


def _root(number: int, name: str) -> None:
    @WINREG.operation(number, refused=no_handle)
    def open_root(call: RpcCall) -> int:
        """Handle OpenLocalMachine and its variants."""
        call.check_admin()
        call.write.raw(call.open(KeyHandle(call, name)))
        return 0


for _number, _name in ROOTS.items():
    _root(_number, _name)


@WINREG.operation(3, refused=no_handle)
def open_performance(call: RpcCall) -> int:
    """Handle OpenPerformanceData."""
    call.check_admin()
    call.write.raw(call.open(PerformanceHandle()))
    return 0


@WINREG.operation(5, refused=no_handle)
def close(call: RpcCall) -> int:
    """Handle BaseRegCloseKey."""
    call.close()
    return 0


@WINREG.operation(15, refused=no_handle)
def open_key(call: RpcCall) -> int:
    """Handle BaseRegOpenKey."""
    key = call.handle(KeyHandle)
    path = key.below(call.read.unicode() or "")
    if not call.host.registry.exists(path):
        with call.journal(f"winreg read {path}", changes=False):
            raise Win32Error(FILE_NOT_FOUND, path)
    call.write.raw(call.open(KeyHandle(call, path)))
    return 0


def _no_key(write: NdrWriter) -> None:
    write.raw(bytes(20))
    write.optional(0)


@WINREG.operation(6, refused=_no_key)
def create_key(call: RpcCall) -> int:
    """Handle BaseRegCreateKey."""
    key = call.handle(KeyHandle)
    path = key.below(call.read.unicode() or "")
    registry = call.host.registry
    if registry.exists(path):
        disposition = OPENED_EXISTING
    else:
        disposition = CREATED
        with call.journal(f"winreg create {path}", changes=True):
            registry.create(path)
    call.write.raw(call.open(KeyHandle(call, path)))
    call.write.optional(disposition)
    return 0


@WINREG.operation(7)
def delete_key(call: RpcCall) -> int:
    """Handle BaseRegDeleteKey, which refuses a key that has subkeys."""
    key = call.handle(KeyHandle)
    path = key.below(call.read.unicode() or "")
    with call.journal(f"winreg delete {path}", changes=True):
        if call.host.registry.keys(path):
            raise Win32Error(ACCESS_DENIED, path)
        call.host.registry.delete(path)
    return 0


@WINREG.operation(8)
def delete_value(call: RpcCall) -> int:
    """Handle BaseRegDeleteValue."""
    key = call.handle(KeyHandle)
    name = call.read.unicode() or ""
    with call.journal(f"winreg delete {key.path} {name}", changes=True):
        call.host.registry.delete(key.path, name)
    return 0


@WINREG.operation(22)
def set_value(call: RpcCall) -> int:
    """Handle BaseRegSetValue."""
    key = call.handle(KeyHandle)
    name = call.read.unicode() or ""
    number = call.read.u32()
    data = call.read.array()
    kind = WORDS.get(number)
    if kind is None:
        raise Win32Error(INVALID_PARAMETER, f"type {number}")
    with call.journal(f"winreg set {key.path} {name}", changes=True):
        call.host.registry.set(key.path, name, kind, decode(kind, data))
    return 0


@WINREG.operation(11)
def flush_key(call: RpcCall) -> int:
    """Handle BaseRegFlushKey."""
    call.handle(KeyHandle)
    return 0


def _no_name(write: NdrWriter) -> None:
    write.unicode("")
    write.pointer(False)
    write.pointer(False)


@WINREG.operation(9, refused=_no_name)
def enum_key(call: RpcCall) -> int:
    """Handle BaseRegEnumKey."""
    key = call.handle(KeyHandle)
    index = call.read.u32()
    _unused, room, there = call.read.unicode_head()
    if there:
        call.read.varying()
    names = key.keys(call)
    if index >= len(names):
        raise Win32Error(NO_MORE_ITEMS, key.path)
    if 2 * len(names[index]) + 2 > room:
        raise Win32Error(MORE_DATA, key.path)
    call.write.unicode(names[index], nul=True)
    call.write.pointer(False)
    call.write.pointer()
    call.write.raw(bytes(8))
    return 0


@WINREG.operation(16, refused=lambda write: write.raw(bytes(44)))
def query_info(call: RpcCall) -> int:
    """Handle BaseRegQueryInfoKey."""
    key = call.handle(KeyHandle)
    names = key.keys(call)
    rows = key.values(call)
    call.write.unicode("", nul=True)
    longest_key = max((2 * len(name) + 2 for name in names), default=0)
    longest_name = max((2 * len(row[0]) + 2 for row in rows), default=0)
    longest_data = max((len(row[2]) for row in rows), default=0)
    for value in (len(names), longest_key, 0, len(rows), longest_name, longest_data, 0):
        call.write.u32(value)
    call.write.raw(bytes(8))
    return 0


def _write_data(write: NdrWriter, kind: int, data: bytes | None, size: int, asked: tuple[bool, bool, bool]) -> None:
    """Write type, data, size and length, each only if the client has requested it."""
    write.optional(kind if asked[0] else None)
    write.pointer(data is not None)
    if data is not None:
        write.varying(data, 1)
    write.optional(size if asked[1] else None)
    write.optional((len(data) if data is not None else 0) if asked[2] else None)


def _read_room(read: NdrReader) -> tuple[bool, bool, int, tuple[bool, bool, bool]]:
    """Return whether the client has a buffer, whether it gives a size, that size, and the values that it requests."""
    kind = read.optional()
    buffer = read.pointer()
    if buffer:
        read.varying(1)
    room = read.optional()
    length = read.optional()
    return buffer, room is not None, room or 0, (kind is not None, room is not None, length is not None)


def _no_value_name(write: NdrWriter) -> None:
    write.unicode("")
    _no_value(write)


def _no_value(write: NdrWriter) -> None:
    for unused in range(4):
        write.pointer(False)


@WINREG.operation(10, refused=_no_value_name)
def enum_value(call: RpcCall) -> int:
    """Handle BaseRegEnumValue."""
    key = call.handle(KeyHandle)
    index = call.read.u32()
    _unused, name_room, there = call.read.unicode_head()
    if there:
        call.read.varying()
    buffer, _unused_asked, room, asked = _read_room(call.read)
    rows = key.values(call)
    if index >= len(rows):
        raise Win32Error(NO_MORE_ITEMS, key.path)
    name, kind, data = rows[index]
    if 2 * len(name) + 2 > name_room or (buffer and len(data) > room):
        raise Win32Error(MORE_DATA, key.path)
    call.write.unicode(name, nul=True)
    _write_data(call.write, TYPES[kind], data if buffer else None, len(data), asked)
    return 0


@WINREG.operation(17, refused=_no_value)
def query_value(call: RpcCall) -> int:
    """Handle BaseRegQueryValue, for a key or for the performance data."""
    key = call.handle(Handle)
    name = call.read.unicode() or ""
    buffer, _unused_asked, room, asked = _read_room(call.read)
    if isinstance(key, PerformanceHandle):
        with call.journal(f"winreg read HKEY_PERFORMANCE_DATA {name}", changes=False):
            number = TYPES["REG_BINARY"]
            data = rpc_performance.data(call.host, name)
    elif isinstance(key, KeyHandle):
        found = next((row for row in key.values(call) if row[0].lower() == name.lower()), None)
        if found is None:
            raise Win32Error(FILE_NOT_FOUND, name)
        number = TYPES[found[1]]
        data = found[2]
    else:
        raise Win32Error(INVALID_PARAMETER, name)

    if buffer and len(data) > room:
        # Performance data do not report the size that they need [V, RegQueryValueEx documentation].
        size = room if isinstance(key, PerformanceHandle) else len(data)
        _write_data(call.write, number, None, size, asked)
        return MORE_DATA

    _write_data(call.write, number, data if buffer else None, len(data), asked)
    return 0


@WINREG.operation(26, refused=lambda write: write.u32(0))
def version(call: RpcCall) -> int:
    """Handle BaseRegGetVersion."""
    call.handle(KeyHandle)
    call.write.u32(VERSION)
    return 0
