# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build a simulated host from the capture of a server that was reached over SMB and RPC."""

import struct
from collections.abc import Callable, Iterable, Mapping
from contextlib import ExitStack
from datetime import UTC, datetime
from typing import Any

from .. import programs
from ..errors import Win32Error
from ..exchange.installer import Packages
from ..exchange.optional_features import Additions
from ..protocols.rpc_winreg import TYPES
from ..windows import identities
from ..windows.clock import Clock
from ..windows.files import Volume
from ..windows.host import Event, Host, Process
from ..windows.registry import ROOTS, Registry, Tree, split_key
from ..windows.rights import FULL, TO_FILES, TO_FOLDERS, Ace, Rights
from ..windows.services import Service, ServiceManager
from ..world import Account, World
from .replay_book import Book, Entry

_WINDOWS = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"
_CODE_PAGE = r"HKLM\SYSTEM\CurrentControlSet\Control\Nls\CodePage"
_SYSTEMS = {"4.0": "nt4", "5.0": "2000"}
_PROGRAM = 1 << 20
"""Assumed size in bytes of a file whose size was not captured."""


class ReplayedHost(Host):
    """A host built from a capture."""

    answered: set[str]
    """Requests that the capture answers, as the lab's journal writes them."""
    faults: dict[str, int]
    """Requests that were answered with an error -> its code."""
    open_files: ExitStack
    """Files that a program kept open, which therefore stay open."""
    administered: bool = True

    def is_administrator(self, account: str) -> bool:
        """Return whether the client was an administrator, through whichever group."""
        return self.administered

    def service_running(self, name: str) -> bool:
        """Return True. If a service answered it was running, even if the capture does not list it."""
        return True


class _Services(ServiceManager):
    """The services that the capture names. `whole`: it has a complete list."""

    def __init__(self, host: ReplayedHost, absent: set[str], whole: bool, miss: Callable[[str], Win32Error]) -> None:
        super().__init__(host)
        self._absent = absent
        self._whole = whole
        self._miss = miss

    def find(self, name: str) -> Service:
        """Return a service by its name. Raises Win32Error, with code 1060 only if the server reported that."""
        try:
            return super().find(name)
        except Win32Error:
            if self._whole or name.casefold() in self._absent:
                raise
            raise self._miss(f"service {name}") from None


def make_host(book: Book, server: str, passwords: dict[str, str], miss: Callable[[str], Win32Error]) -> ReplayedHost:
    """Build the host. `passwords`: account (DOMAIN\\user) -> password, for the accounts that may log on."""
    found = _Answers(book, server)
    clock = found.one("clock")
    asked_at = datetime.fromisoformat(clock["at"]).timestamp() if clock and clock.get("at") else None
    prefix = next(iter(passwords)).partition("\\")[0]
    world = World({"domain": f"{prefix.lower()}.example"}, Clock(0, asked_at))
    world.packages = Packages(world, {})
    world.accounts = {name.lower(): Account(name, password) for name, password in passwords.items()}
    programs.install(world)
    registry = _registry(found.all("registry"))
    version = _text(registry, _WINDOWS, "CurrentVersion")
    host = ReplayedHost(world, server, server.upper()[:15], _SYSTEMS.get(version, "server2003"), channel="rpc")
    world.hosts[server] = host
    host.answered = set()
    host.faults = {}
    host.open_files = ExitStack()
    host.more = Additions()
    host.controller = bool(book.servers[server].get("controller"))
    host.registry = Registry(host, [(root, lambda unused: registry) for root in ROOTS.values()])
    page = _text(registry, _CODE_PAGE, "OEMCP")
    host.oem_codepage = int(page) if page.isdecimal() else host.oem_codepage
    host.clock_skew = clock["answer"] - asked_at if clock and asked_at else 0.0
    _keys(host, found.all("registry"))
    _services(host, found, miss)
    found.put_in_windows(host.system_root)
    _files(host, found)
    _rest(host, found)
    return host


_OWN = "\\mailops\\"
_CLOSED = Rights(
    own=tuple(Ace(sid, FULL, TO_FILES | TO_FOLDERS) for sid in (identities.SYSTEM, identities.ADMINISTRATORS)),
    protected=True,
)


class _Answers:
    """The answers of one server."""

    def __init__(self, book: Book, server: str) -> None:
        self._entries = [each for each in book.calls if str(each["server"]) == server]

    def all(self, *asked: str) -> list[Entry]:
        """Return the answers to requests of these kinds."""
        return [each for each in self._entries if each["asked"] in asked]

    def put_in_windows(self, root: str) -> None:
        """Move the runs' folder of earlier releases from the drive to the Windows folder, where runs have it now."""
        place = f"{root}{_OWN}".casefold()
        before = f"c:{_OWN}"
        named = [str(each.get("of")).casefold() for each in self._entries]
        if any(name.startswith(place) for name in named):
            return
        self._entries = [
            {**each, "of": f"{root}{str(each['of'])[2:]}"} if name.startswith(before) else each
            for each, name in zip(self._entries, named, strict=True)
        ]

    def one(self, asked: str) -> Entry | None:
        """Return the answer to a request that occurs once, or None."""
        return next(iter(self.all(asked)), None)


# ---- registry --------------------------------------------------------------------------------------------------------


def _registry(entries: Iterable[Entry]) -> Tree:
    """Return the captured keys with their values, and their subkeys, which may have no entry of their own."""
    tree: Tree = {}
    for entry in entries:
        answer = entry.get("answer")
        path = str(entry["of"])
        if answer is not None:
            tree[path] = {str(row["name"]): _value(row["type"], row["data"]) for row in answer.get("values") or []}
            for name in answer.get("keys") or []:
                tree.setdefault(f"{path}\\{name}", {})
    return tree


def _value(kind: str, data: Any) -> tuple[str, Any]:
    if isinstance(data, dict):
        data = bytes(int(data.get("count") or 0))
    elif isinstance(data, int) and kind != "REG_DWORD":
        data = struct.pack("<Q" if kind == "REG_QWORD" else ">I", data)
    return kind if kind in TYPES else "REG_BINARY", data


def _text(tree: Tree, path: str, name: str) -> str:
    values = next((each for key, each in tree.items() if key.casefold() == path.casefold()), {})
    return str(next((each[1] for key, each in values.items() if key.casefold() == name.casefold()), ""))


def _keys(host: ReplayedHost, entries: Iterable[Entry]) -> None:
    for entry in entries:
        question = "winreg read " + "\\".join(split_key(str(entry["of"]))).casefold()
        if entry.get("fault"):
            host.faults[question] = int(entry["fault"])
        else:
            host.answered.add(question)


# ---- services --------------------------------------------------------------------------------------------------------


def _services(host: ReplayedHost, found: _Answers, miss: Callable[[str], Win32Error]) -> None:
    listed = found.one("services")
    for row in (listed or {}).get("answer") or []:
        service = Service(row["name"], row.get("display_name") or row["name"], row["state"], own_process=True)
        host.services[service.name] = service
        host.answered.add(f"svcctl queryservicestatus {service.name}".casefold())

    absent = set()
    for entry in found.all("service"):
        name = str(entry["of"])
        answer = entry.get("answer")
        if answer is None:
            absent.add(name.casefold())
            continue
        known = next((each for each in host.services.values() if each.name.casefold() == name.casefold()), None)
        service = known or host.services.setdefault(name, Service(name, name, own_process=True))
        service.state = answer["state"]
        service.start_type = answer.get("start_type") or service.start_type
        host.answered |= {
            f"svcctl query{what} {service.name}".casefold() for what in ("servicestatus", "serviceconfig")
        }

    if listed is not None:
        host.answered.add("svcctl enumservicesstatus")
    host.service_manager = _Services(host, absent, listed is not None, miss)


# ---- files -----------------------------------------------------------------------------------------------------------


def _files(host: ReplayedHost, found: _Answers) -> None:
    """Create the captured files and folders, and set the free space on the drives."""
    for known in _known(found).values():
        _put(host, known)
    host.files.write_virtual(f"{host.system_root}\\system32\\cmd.exe", 40960)
    if host.files.exists(f"{host.system_root}{_OWN}"):
        # The run read files in this folder, so only administrators had access to it.
        host.files.entry(f"{host.system_root}{_OWN}").rights = _CLOSED

    for entry in found.all("file", "text", "version", "held"):
        path = str(entry["of"]).casefold()
        asked = entry["asked"]
        if asked != "file":
            host.answered.add(f"smb read {path}")
        if asked == "file" or entry.get("answer") is None:
            host.answered.add(f"smb query {path}")

    for entry in found.all("folder"):
        folder = str(entry["of"]).rstrip("\\")
        host.answered.add(f"smb list {folder}\\*".casefold())
    for entry in found.all("drive"):
        drive = str(entry["of"])[:2].upper()
        free = entry.get("answer")
        if free is None:
            host.answered.add(f"smb connect {drive[0]}$".casefold())
        else:
            volume = host.files.volumes.setdefault(drive, Volume())
            volume.capacity += int(free) - volume.free_bytes


def _known(found: _Answers) -> dict[str, dict[str, Any]]:
    """Return all facts about each existing path, merged from several answers."""
    known: dict[str, dict[str, Any]] = {}

    def learn(path: str, facts: Mapping[str, Any]) -> None:
        known.setdefault(path.casefold(), {"path": path}).update(facts)

    for entry in found.all("version", "held", "text", "file", "folder"):
        path = str(entry["of"])
        asked = entry["asked"]
        answer = entry.get("answer")
        if answer is None:
            continue
        if asked == "folder":
            learn(path, {"folder": True})
            for row in answer:
                learn(f"{path}\\{row['name']}", row)
        else:
            learn(path, answer if asked == "file" else {asked: answer})
    return known


def _put(host: ReplayedHost, known: Mapping[str, Any]) -> None:
    files = host.files
    path = str(known["path"])
    volume = files.volumes.setdefault(path[:2].upper(), Volume())
    if known.get("folder"):
        files.make_dirs(path)
        return
    if "text" in known:
        files.make_dirs(path.rpartition("\\")[0])
        files.write(path, _bytes(known["text"]))
    else:
        size = int(known.get("size", _PROGRAM))
        version = known.get("version")
        volume.capacity += size
        files.write_virtual(path, size, tag={"version": version} if version else None)
    files.entry(path).modified = float(known.get("modified") or 0)
    if known.get("held"):
        host.open_files.enter_context(files.holding([path]))


def _bytes(lines: Iterable[Any]) -> bytes:
    """Return a text in an encoding that the server may have used. With its mark, UTF-16 is read correctly on all."""
    text = "\r\n".join(map(str, lines))
    return text.encode() if text.isascii() else text.encode("utf-16")


# ---- the others ------------------------------------------------------------------------------------------------------


def _rest(host: ReplayedHost, found: _Answers) -> None:
    """Set processes, event logs, clock and administrators."""
    processes = found.one("processes")
    if processes is not None:
        rows = processes.get("answer") or []
        host.processes = [Process(int(row["number"]), str(row["name"]), "", "service", 0.0) for row in rows]
        host.answered.add("winreg read hkey_performance_data 230")

    host.events = _events(found.all("events"))
    for entry in found.all("events"):
        host.answered |= {
            f"eventlog {what} {entry['of']}".casefold() for what in ("numberofrecords", "oldestrecord", "read")
        }

    if found.one("clock") is not None:
        host.answered.add("srvsvc netrremotetod")
    start = found.one("start")
    if start is not None:
        moment = datetime.strptime(str(start["answer"])[:21], "%Y%m%d%H%M%S.%f").replace(tzinfo=UTC)
        host.set_boot_time(moment.timestamp() - host.clock_skew)
        host.answered |= {"srvsvc netrremotetod", "srvsvc netrserverstatisticsget"}

    members = found.one("administrators")
    if members is not None:
        # Every simulated host already has this account.
        own = f"{host.computer_name}\\Administrator".casefold()
        host.administrators = [name for name in map(str, members.get("answer") or []) if name.casefold() != own]
        host.answered |= {"samr getmembersinalias administrators", "lsarpc lookupsids"}

    rights = found.one("rights")
    host.administered = rights is None or bool(rights.get("answer"))


def _events(entries: Iterable[Entry]) -> list[Event]:
    """Return the events of all logs, the oldest first. An event from several answers is included once."""
    found: dict[tuple[Any, ...], Event] = {}
    for entry in entries:
        for row in reversed(entry.get("answer") or []):
            strings = [str(each) for each in row.get("strings") or []]
            computer = str(row.get("computer") or "")
            key = (entry["of"], computer, row["time"], row["source"], row["id"], *strings)
            event = Event(
                float(row["time"]), str(entry["of"]), str(row["source"]), int(row["id"]), row["type"], "", strings
            )
            event.computer = computer
            found.setdefault(key, event)
    return sorted(found.values(), key=lambda each: each.time)
