# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The channel to Windows NT 4.0, 2000 and Server 2003 by SMB 1 and MS-RPC, like the administration tools of that time.

Whatever has an RPC interface is read and changed by it, in numbers that do not depend on the language. Only command
lines need a temporary service (see ``commands``). A read-only session also uses one for lines that change nothing,
because there is no other way to read the state of a cluster. The service and its folder belong to this channel, and are
deleted afterwards.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from functools import cached_property, partial

from ....formats.states import StartSetting
from ....hosts import diagnosis, recording
from ....hosts.clock import Clock, RehearsalClock
from ....hosts.console.combined_lines import split_answers
from ....hosts.console.eventlog import names
from ....hosts.console.job_starter import Starter
from ....hosts.console.system_root import DEFAULT_ROOT
from ....hosts.errors import CommandFailed, Refused, Unreachable, Unreadable
from ....hosts.legacy_folder import ROOT, LegacyFolder
from ....hosts.models import Answers, Event, Output, RegistryReading, RegistryValues, Service
from ....hosts.registry_fields import Key, value_names
from ....hosts.rights import ADMINISTRATORS, ADMINISTRATORS_ONLY, Account, Rights
from ....hosts.run_folder import Folder
from ....hosts.session import _Call
from ....hosts.wait import Progress
from . import diagnosis as rpc_diagnosis
from . import events as rpc_events
from . import file_operations, folder_acl, saved_hashes
from . import host as rpc_host
from . import members as rpc_members
from . import services as rpc_services
from .commands import Run
from .connection import ConnectedSession
from .files import DirEntry
from .link import Link
from .share import Share
from .smb import Endpoint
from .smb_errors import RpcFailed
from .starter import ServiceStarter
lazy from ....hosts.console.channel_defaults import Source

__all__ = ["Endpoint", "RpcSession", "open_files"]

_WINDOWS_KEY = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"
_EVENT_LOGS_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\Eventlog"
_STANDARD_LOGS = ("Application", "System", "Security")
# cmd.exe of NT 4.0 and 2000 accepts no longer lines [V, KB 830473 as public programs quote it].
_OLD_LINE_LIMIT = 2047


class RpcSession(ConnectedSession):
    """A session by SMB 1 and MS-RPC. Its base class ``ConnectedSession`` manages the connection."""

    copies_files = True
    uses_console_programs = False

    # ---- command lines ---------------------------------------------------------------------------------

    def _send(self, call: _Call) -> Output:
        return self._run([call.line], call)

    def run_all(self, lines: Sequence[str], *, timeout: float = 300) -> list[Output]:
        """Run all lines in a single run, regardless of their number."""
        if not lines:
            return []
        joined = " & ".join(lines)
        call = _Call(joined, False, timeout, joined)
        self.trace(f"READ {call.shown}")
        if len(lines) == 1:
            output = self.run(lines[0], changes=False, timeout=timeout)
            return [Output(output.exit_code, output.text)]
        outputs = split_answers(self.query(lambda: self._run(lines, call)), self.token, len(lines))
        return [
            recording.record_answer("program", self, line, output) for line, output in zip(lines, outputs, strict=True)
        ]

    def _run(self, lines: Sequence[str], call: _Call) -> Output:
        for line in lines:
            self.check_text(line)
        has_long_line = any(len(line) > _OLD_LINE_LIMIT for line in lines)
        if has_long_line and self.registry_key(_WINDOWS_KEY).value("CurrentVersion", "5.2") < "5.1":
            raise Refused(f"a command line of more than {_OLD_LINE_LIMIT} characters is too long for {self.host}")
        return Run(self, lines, call).result()

    # ---- registry, services, processes, events ---------------------------------------------------------

    def ask(
        self,
        lines: Sequence[str] = (),
        *,
        values: Sequence[str] = (),
        trees: Sequence[str] = (),
        subkeys: Sequence[str] = (),
        services: Sequence[str] = (),
    ) -> Answers:
        """Read registry and services by their interfaces. Only the lines need a run."""
        outputs = self.run_all(lines)
        reading = self.registry_read(values, trees=trees, subkeys=subkeys)
        return Answers(outputs, reading, self.services(services) if services else {})

    def ask_ahead(
        self,
        lines: Sequence[str] = (),
        *,
        values: Sequence[str] = (),
        trees: Sequence[str] = (),
        subkeys: Sequence[str] = (),
        services: Sequence[str] = (),
    ) -> None:
        """Prefetch nothing, because most requests are RPC calls and not command lines."""

    def registry_values(self, key: str) -> RegistryValues | None:
        """Return the values of a key by the Remote Registry, or None if it does not exist."""
        return self.attempt(lambda link: link.registry.values(key))

    def registry_many(self, keys: Sequence[str]) -> list[RegistryValues | None]:
        """Return the values of several keys by the Remote Registry."""
        return [self.registry_values(key) for key in keys]

    def registry_keys(self, keys: Sequence[str]) -> list[Key]:
        """Return several keys for reading typed fields. Each value takes a call, so only those fields are read."""
        return [Key(key, self.host, self._registry_fields(key)) for key in keys]

    def _registry_fields(self, key: str) -> RegistryValues | None:
        return self.attempt(lambda link: link.registry.values(key, value_names(key)))

    def registry_subkeys(self, key: str, *, among: Collection[str] | None = None) -> list[str] | None:
        """Return the names of the keys directly below a key by the Remote Registry, or None if it does not exist."""
        return self.attempt(lambda link: link.registry.subkeys(key, among))

    def registry_read(
        self, values: Sequence[str] = (), *, trees: Sequence[str] = (), subkeys: Sequence[str] = ()
    ) -> RegistryReading:
        """Return values, trees and subkeys by the Remote Registry.

        A tree takes a call for each key and value. A host may close a pipe several times meanwhile, so each key has its
        own attempts.
        """
        return RegistryReading(
            values={key: self.registry_values(key) for key in values},
            trees={key: self._registry_tree(key) for key in trees},
            subkeys={key: self.registry_subkeys(key) for key in subkeys},
            host=self.host,
        )

    def _registry_tree(self, key: str) -> dict[str, RegistryValues] | None:
        tree: dict[str, RegistryValues] = {}
        to_read = [""]
        while to_read:
            relative = to_read.pop()
            content = self._registry_key_and_subkeys(f"{key}\\{relative}".rstrip("\\"))
            if content is not None:
                tree[relative], subkeys = content
                to_read += [f"{relative}\\{name}".lstrip("\\") for name in reversed(subkeys)]
        return tree or None

    def _registry_key_and_subkeys(self, key: str) -> tuple[RegistryValues, list[str]] | None:
        return self.attempt(lambda link: link.registry.values_and_subkeys(key))

    def registry_set(self, key: str, name: str, number: int | None) -> None:
        """Write a DWORD by the Remote Registry, or delete the value if ``number`` is None."""
        self.alter(f"registry {key} {name}: {number}", lambda link: link.registry.write(key, name, number))

    def services(self, names: Sequence[str]) -> dict[str, Service]:
        """Return those of the services that exist, from the service control manager."""
        return self.attempt_and_record("service", list(names), lambda link: rpc_services.read(link.pipes, names))

    def all_services(self) -> dict[str, Service]:
        """Return all Win32 services, without their start types."""
        return self.attempt_and_record("services", None, lambda link: rpc_services.read_all(link.pipes))

    def one_service(self, name: str) -> Service | Output:
        """Return a service with its state, but without its start type."""
        try:
            state = self.attempt(lambda link: rpc_services.state(link.pipes, name))
        except RpcFailed as error:
            return Output(error.exit_code or 1, error.message)
        return Service(name, state, None)

    def control_service(self, name: str, verb: str) -> Output:
        """Start or stop a service."""

        def control(link: Link) -> None:
            if verb == "start":
                rpc_services.start(link.pipes, name, self.clock.sleep)
            else:
                rpc_services.stop(link.pipes, name)

        try:
            self.alter(f"{verb} service {name}", control)
        except RpcFailed as error:
            return Output(error.exit_code or 1, error.message)
        return Output(0, "")

    def pending_services(self) -> list[str]:
        """Return the services that are starting or stopping now."""
        return [name for name, service in self.all_services().items() if service.state.endswith("_pending")]

    def dependent_services(self, name: str) -> list[str]:
        """Return the services that depend on this one, running or not."""
        return self.attempt(lambda link: rpc_services.dependents(link.pipes, name))

    def set_start_type(self, name: str, start_type: StartSetting) -> None:
        """Set the start type of a service: auto, manual or disabled."""
        self.alter(
            f"start type of service {name}: {start_type}",
            lambda link: rpc_services.set_start_type(link.pipes, name, start_type),
        )

    def processes(self) -> list[tuple[str, int]]:
        """Return image name and process ID of all processes, from the performance data."""
        return self.attempt_and_record("processes", None, lambda link: rpc_host.processes(link.registry, self.host))

    def process_sessions(self) -> None:
        """Return None, because performance data has no sessions."""
        return

    def events(
        self,
        log: str,
        *,
        source: str | Sequence[str] | None = None,
        ids: Iterable[int] | None = None,
        since: float | None = None,
        until: float | None = None,
        limit: int = 50,
        errors: bool = False,
    ) -> list[Event]:
        """Return entries of an event log by its RPC interface, newest first."""
        sources = names(source)
        numbers = None if ids is None else list(ids)
        if (source is not None and not sources) or numbers == []:
            return []
        if log not in _STANDARD_LOGS and self.registry_values(f"{_EVENT_LOGS_KEY}\\{log}") is None:
            # Windows would silently open the log Application instead [V, MS, OpenEventLog].
            raise Unreadable(f"{self.host} has no event log {log}")

        def read(link: Link) -> list[Event]:
            with closing(rpc_events.records(link.pipes, log, self.run_facts)) as records:
                return rpc_events.select(records, sources, numbers, since, limit, errors, until)

        try:
            return self.attempt_and_record("events", log, read, sources=sources, ids=numbers)
        except RpcFailed as error:
            raise Unreadable(error.message, remedy=error.remedy) from None

    # ---- the runs' own folder --------------------------------------------------------------------------

    @property
    def system_root(self) -> str:
        """Folder of Windows, read from the registry."""
        if not self.known_root:
            self.known_root = self.registry_key(_WINDOWS_KEY).value("SystemRoot", DEFAULT_ROOT).rstrip("\\")
        return self.known_root

    @cached_property
    def legacy_folder(self) -> LegacyFolder | None:
        r"""The files that an earlier release has left in ``C:\mailops``, or None. Raises Unreachable."""
        return None if file_operations.entry(self, ROOT) is None else LegacyFolder(self)

    def rights(self, path: str) -> Rights:
        """Return a file's rights. On a drive without access lists it counts as ours: nothing proves otherwise."""
        status = self.attempt(lambda link: folder_acl.read_status(link, path))
        if status is None:
            raise Unreadable(f"there is no {path} on {self.host}")
        return status.rights or Rights(Account(ADMINISTRATORS), ADMINISTRATORS_ONLY)

    def folder(self, path: str) -> Folder | None:
        """Return the rights of the folder of the runs by SMB, or None if it does not exist."""
        return self.attempt(lambda link: folder_acl.read_run_folder(link, path))

    def is_link(self, path: str) -> bool:
        """Return whether a folder is a link to another one, by SMB."""
        status = self.attempt(lambda link: folder_acl.read_status(link, path))
        return status is not None and status.is_link

    def restrict_folder_prefix(self) -> str:
        """Return nothing, because no command line makes a folder over this channel."""
        return ""

    def find_files(self, folder: str, name: str) -> list[str]:
        """Return the full paths of all files of that name below a folder, by SMB."""
        paths = []
        for entry in self.list_dir(folder) or []:
            path = f"{folder}\\{entry.name}"
            if entry.is_dir and not entry.is_link:
                paths += self.find_files(path, name)
            elif entry.name.casefold() == name.casefold():
                paths.append(path)
        return paths

    def move_folder(self, path: str, to: str) -> None:
        """Move a folder by SMB, then restrict it to administrators, because it keeps its earlier rights."""

        def move(link: Link) -> None:
            link.files.rename(path, to)
            folder_acl.restrict_moved_folder(self, link, to)

        self.alter(f"move {path} to {to}", move)

    # ---- files -----------------------------------------------------------------------------------------

    def read_text(self, path: str) -> str | None:
        """Return the text of a file, or None if it does not exist. The host itself reads one on another server."""
        return super().read_text(path) if _is_on_other_server(path) else file_operations.read(self, path)

    def read_texts(self, paths: Sequence[str]) -> list[str | None]:
        """Return the texts of several files, with None for a missing one."""
        return [self.read_text(path) for path in paths]

    def write_text(self, path: str, lines: Sequence[str]) -> None:
        """Write a text file by SMB, and replace an existing one."""
        file_operations.write(self, path, lines)

    def write_new(self, path: str, lines: Sequence[str]) -> bool:
        """Create a text file by SMB. Return False if it exists."""
        return file_operations.write_new(self, path, lines)

    def count_lines(self, paths: Sequence[str]) -> list[int]:
        """Return the number of lines of each file, or 0 if it does not exist."""
        return [len(file_operations.lines(self, path)) for path in paths]

    def count_lines_later(self, path: str) -> Callable[[], int]:
        """Read only the size of a log for now, because counting its lines fetches all of it."""
        return partial(file_operations.count_earlier_lines, self, path, file_operations.size(self, path) or 0)

    def search_lines(self, path: str, phrases: Sequence[str]) -> tuple[int, list[tuple[int, str]]]:
        """Return the number of lines of a file, and the numbered lines that contain a phrase."""
        return file_operations.search(self, path, phrases)

    def delete(self, path: str) -> None:
        """Delete a file by SMB, if it exists."""
        file_operations.delete(self, path)

    def make_dir(self, path: str) -> None:
        """Create a folder and its parents by SMB."""
        file_operations.make_dir(self, path)

    def list_dir(self, path: str) -> list[DirEntry] | None:
        """Return the entries of a folder, or None if it does not exist."""
        return self.attempt_and_record("folder", path, lambda link: link.files.list(path))

    def file_names(self, folder: str) -> list[str] | None:
        """Return the names of the files in a folder, or None if it does not exist."""
        entries = self.list_dir(folder)
        return None if entries is None else [entry.name for entry in entries if not entry.is_dir]

    def file_size(self, path: str) -> int | None:
        """Return a file's size, or None if it does not exist. The host itself reads that of one on another server."""
        return super().file_size(path) if _is_on_other_server(path) else file_operations.size(self, path)

    def file_hash(self, path: str, algorithm: str = "sha256") -> str | None:
        """Read the file over SMB, and hash it on the control node."""
        return (
            super().file_hash(path, algorithm)
            if _is_on_other_server(path)
            else file_operations.digest(self, path, algorithm)
        )

    def known_hash(self, path: str) -> str | None:
        """Return the hash saved next to the file, or else read the whole file again."""
        saved = None if _is_on_other_server(path) else saved_hashes.read_hash(self, path)
        return saved or self.file_hash(path)

    def save_hash(self, path: str, digest: str) -> None:
        """Save the hash next to the file."""
        saved_hashes.save(self, path, digest)

    def file_stamp(self, path: str) -> str | None:
        """Return the size of the file and the time of its last change."""
        return saved_hashes.stamp(self, path)

    def file_version(self, path: str) -> str | None:
        """Read the version from the file itself."""
        return file_operations.version(self, path)

    def put_file(self, local: str, remote: str) -> None:
        """Copy a file of the control node to the host. An incomplete copy there is resumed."""
        file_operations.put(self, local, remote)

    def put_files(self, files: Mapping[str, Source]) -> None:
        """Copy files from any source to the host, in the same way as ``put_file``."""
        for remote, source in files.items():
            self.make_dir(remote.rpartition("\\")[0])
            with source.open() as file:
                file_operations.send(self, file, remote.rpartition("\\")[2], remote)

    def open_share_on_control_node(self, path: str, user: str | None, password: str | None) -> Share | None:
        """Return the share for the control node to read. A command line would leave the password in a host's file."""
        return Share(replace(self.endpoint, user=user, password=password or ""), path) if user else None

    def try_copying(self) -> None:
        """Read the free space of a drive, which needs the same rights."""
        self.free_space("C:")

    def get_file(self, remote: str, local: str) -> None:
        """Copy a file of the host to the control node."""
        file_operations.get(self, remote, local)

    def move_file(self, path: str, to: str) -> None:
        """Rename a file, and replace an existing one with the new name."""
        file_operations.move(self, path, to)

    # ---- the whole host --------------------------------------------------------------------------------

    def boot_time(self) -> str:
        """Return the boot time of Windows as a CIM date in UTC."""
        return self.attempt_and_record("start", None, lambda link: rpc_host.boot_time(link.pipes))

    def free_space(self, drive: str) -> int | None:
        """Return the free bytes of a drive by its administrative share, or None if it does not exist."""
        return self.attempt_and_record("drive", drive, lambda link: link.files.free_space(drive))

    def local_time(self) -> float:
        """Return the time of the host's clock in epoch seconds (UTC)."""
        host_time, time_before = self.attempt(lambda link: (rpc_host.clock_of(link.pipes)[0], link.wire.server_time))
        recording.record_answer("calls", self, ("clock", None, {}), host_time)
        if isinstance(self.clock, RehearsalClock) and time_before:
            # A simulated estate tells its time only to new connections. This moment is between two of them.
            self.close()
            time_after = self.link().wire.server_time or time_before
            self.clock.set_time(min(max(host_time, time_before), time_after))
        return host_time

    def administrators(self) -> list[str] | None:
        r"""Return the direct members of the local Administrators group as ``DOMAIN\name``, or None if that fails."""
        try:
            return self.attempt_and_record("administrators", None, lambda link: rpc_members.administrators(link.pipes))
        except CommandFailed, Unreachable:
            return None

    def is_administrator(self) -> bool | None:
        """Check the right to create services, which this channel needs anyway."""
        return self.attempt_and_record("rights", None, lambda link: rpc_services.may_create(link.pipes))

    def restart(self, delay: int, reason: str) -> None:
        """Request a restart by the shutdown interface. The host shows the reason (at most 127 characters)."""
        self.alter(
            f"restart in {int(delay)} s",
            lambda link: rpc_host.restart(link.pipes, delay, reason[:127]),
            idempotent=False,
        )

    def starter(self, folder: str, name: str) -> Starter:
        """Return a starter that uses a temporary service."""
        return ServiceStarter(self, folder, name)

    def diagnose(self) -> Iterator[diagnosis.Finding]:
        """Yield the results of the doctor's checks of this channel."""
        yield from rpc_diagnosis.check_channel(self)


def open_files(
    address: str,
    user: str,
    password: str,
    *,
    host: str | None = None,
    port: int | None = None,
    read_only: bool = False,
    clock: Clock | None = None,
    progress: Progress | None = None,
    signing: str = "required",
) -> RpcSession:
    """Return a session for files only (``put_file``, ``file_hash``, ``move_file``) on a host with another connection.

    It copies packages by SMB to Server 2003, which otherwise uses WinRM. Use it in a ``with`` block. Nothing is sent
    before its first call.
    """
    endpoint = Endpoint(address=address, user=user, password=password, port=port, signing=signing)
    return RpcSession(endpoint, host=host, read_only=read_only, clock=clock, progress=progress)


def _is_on_other_server(path: str) -> bool:
    """Return whether a path is on another server. Only the host itself can read it."""
    return path.startswith("\\\\")
