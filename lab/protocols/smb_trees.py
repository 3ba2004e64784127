# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shares of a machine and connections to them: IPC$, ADMIN$, those of drives, and those of the estate."""

import ipaddress
import struct
from dataclasses import dataclass

from ..errors import Win32Error
from ..windows.files import ACCESS_DENIED, INVALID_NAME, Files
from .smb_commands import command
from .smb_packet import Answer, Block, Message, pack_text
from .smb_status import NtError, Status
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .smb_connection import Connection
lazy from .smb_logon import LogonSession

EXTENDED_RESPONSE = 0x0008
SEARCH_BITS = 0x0001
#: Access masks: all rights, and the rights to read ([MS-SMB2] 2.2.13.1).
ALL_ACCESS = 0x001F01FF
READ_ACCESS = 0x001200A9
#: Drive that stands for a share in its `Files`.
SHARE_DRIVE = "C:"


@dataclass
class ShareRow:
    """A share in a listing."""

    name: str
    kind: int
    """Type of [MS-SRVS] 2.2.2.4: 0 disk, 3 IPC, with 0x80000000 if special."""
    remark: str
    path: str


@dataclass
class Tree:
    """A connection to a share."""

    tid: int
    uid: int
    name: str
    files: Files | None
    """None for IPC$."""
    base: str = "C:\\"
    """Directory that the share offers."""
    writable: bool = False

    def path(self, name: str) -> str:
        """Return the path of a name that the client has sent.

        Windows removes "." and ".." from it, but refuses a name that begins like ``x\\..`` ([MS-SMB2], product note to
        3.3.5.9). Raises NtError for that, for a name that leaves the share and for IPC$, and Win32Error for an invalid
        name.
        """
        if self.files is None:
            raise NtError(Status.BAD_DEVICE_TYPE)
        if any(ord(char) < 32 for char in name):
            raise Win32Error(INVALID_NAME, name)
        inside: list[str] = []
        for number, part in enumerate(each for each in name.replace("/", "\\").split("\\") if each not in ("", ".")):
            if part == ".." and (number == 1 or not inside):
                raise NtError(Status.INVALID_PARAMETER)
            inside = inside[:-1] if part == ".." else [*inside, part]
        return self.base.rstrip("\\") + "\\" + "\\".join(inside)

    def disk(self) -> Files:
        """Return the files of the share. Raises NtError for IPC$."""
        if self.files is None:
            raise NtError(Status.BAD_DEVICE_TYPE)
        return self.files

    def check_writable(self) -> None:
        """Raise Win32Error 5 if the share is read-only."""
        if not self.writable:
            raise Win32Error(ACCESS_DENIED, self.name)


def rows(world: World, host: Host) -> list[ShareRow]:
    """Return all shares of a machine."""
    found = [
        ShareRow("ADMIN$", 0x80000000, "Remote Admin", host.system_root),
        ShareRow("IPC$", 0x80000003, "Remote IPC", ""),
    ]
    for drive in sorted(host.files.volumes):
        found.append(ShareRow(f"{drive[0]}$", 0x80000000, "Default share", f"{drive}\\"))
    for root in world.shares:
        server, name = root[2:].split("\\")
        if server.lower() == host.computer_name.lower():
            found.append(ShareRow(name, 0, "", f"D:\\{name}"))
    return found


def open_share(connection: Connection, session: LogonSession, name: str) -> Tree:
    """Connect to a share. Raises NtError if there is no such share, or access is denied."""
    host = connection.host
    world = connection.world
    tid = connection.next_tid()
    wanted = name.upper()
    if wanted == "IPC$":
        return Tree(tid, session.uid, "IPC$", None)

    share = world.shares.get(f"\\\\{host.computer_name.lower()}\\{name.lower()}")
    if share is not None:
        if session.account.upper() not in share.readers:
            raise NtError(Status.ACCESS_DENIED)
        files = Files(world, host.computer_name)
        files.volumes = {SHARE_DRIVE: share.volume}
        return Tree(tid, session.uid, share.name, files, f"{SHARE_DRIVE}\\{share.folder}", share.writable)

    base = ""
    if wanted == "ADMIN$":
        base = host.system_root
    elif len(wanted) == 2 and wanted[1] == "$" and f"{wanted[0]}:" in host.files.volumes:
        base = f"{wanted[0]}:\\"

    if not base:
        with connection.server.look("connect", wanted):
            raise NtError(Status.BAD_NETWORK_NAME)
    if not session.admin:
        raise NtError(Status.ACCESS_DENIED)
    return Tree(tid, session.uid, wanted, host.files, base, writable=True)


def _check_server_name(connection: Connection, name: str) -> None:
    """Raise NtError if the path of a share calls Windows 2000 or Server 2003 by an alias [V, KB 281308]."""
    host = connection.host
    if host.os not in ("2000", "server2003") or _is_address(name):
        return
    own_names = [host.computer_name, "*SMBSERVER"]
    for cluster in connection.world.clusters.values():
        own_names += [
            group.virtual_server.network_name
            for group in cluster.groups.values()
            if group.virtual_server and group.owner == host.name
        ]
    if name.partition(".")[0].upper() not in map(str.upper, own_names):
        raise NtError(Status.DUPLICATE_NAME)


def _is_address(name: str) -> bool:
    try:
        ipaddress.ip_address(name)
    except ValueError:
        return name.lower().endswith(".ipv6-literal.net")
    return True


@command(0x75)
def tree_connect(connection: Connection, message: Message, block: Block) -> Answer:
    """Handle SMB_COM_TREE_CONNECT_ANDX."""
    flags, length = block.unpack("HH")
    session = connection.session(message)
    fields = message.fields(block, length)
    path = fields.text()
    service = fields.text(unicode=False)
    server, _separator, share = path.strip("\\").rpartition("\\")
    if server:
        _check_server_name(connection, server)
    tree = open_share(connection, session, share)
    own = "IPC" if tree.files is None else "A:"
    if service not in ("?????", own):
        raise NtError(Status.BAD_DEVICE_TYPE)
    connection.trees[tree.tid] = tree

    def data(at: int) -> bytes:
        kind = own.encode() + b"\0"
        return kind + pack_text("" if tree.files is None else "NTFS", message.unicode, at + len(kind))

    words = struct.pack("<H", SEARCH_BITS)
    if flags & EXTENDED_RESPONSE:
        words += struct.pack("<II", ALL_ACCESS if tree.writable or tree.files is None else READ_ACCESS, 0)
    return Answer(words, data, tid=tree.tid)


@command(0x71)
def tree_disconnect(connection: Connection, message: Message, block: Block) -> Answer:
    """Handle SMB_COM_TREE_DISCONNECT."""
    connection.tree(message)
    connection.drop_files(lambda opened: opened.tid == message.tid)
    del connection.trees[message.tid]
    return Answer()
