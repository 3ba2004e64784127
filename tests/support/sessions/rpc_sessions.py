# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open sessions by SMB and remote procedure calls without a network.

The client and the lab's server are real: each message is built, signed and parsed as on the wire. It is only passed on
instead of sent, so that no thread has to wait for another. Three things are read from the lab's model, with the same
calls in the journal: hashes of big files, which have no content in the lab, the registry, and services. To read back
170 MB, and to send a message for each value, would be nineteen twentieths of the work.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from types import SimpleNamespace
from typing import Any, TypeVar

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.protocols import rpc_svcctl, rpc_winreg
from ansible_collections.mailops.exchange.lab.protocols.connections import Reset
from ansible_collections.mailops.exchange.lab.protocols.rpc_pipes import interfaces_of
from ansible_collections.mailops.exchange.lab.protocols.smb_connection import Connection
from ansible_collections.mailops.exchange.lab.protocols.smb_packet import Malformed, parse
from ansible_collections.mailops.exchange.lab.protocols.smb_server import SmbServer
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import RegistryValues, Service
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import library as rpc_library
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import services as rpc_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.link import Link
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.pipes import SVCCTL
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.registry import Reader, decode_value
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.smb import Broken, Wire

T = TypeVar("T")


class Killed(BaseException):
    """The run was killed, and must not continue."""


class _Messages:
    """A stand-in for impacket's NetBIOS session, which takes messages and returns the answers."""

    def __init__(self, server: SmbServer, killed: Callable[[], bool]) -> None:
        if killed():
            raise Killed
        try:
            server._attempt()
        except Reset:
            raise ConnectionResetError("the host does not answer") from None
        self._served: Connection | None = Connection(server, None)  # type: ignore[arg-type]  # nothing is received
        self.server, self._killed = server, killed
        self._answers: deque[bytes] = deque()

    def get_socket(self) -> Any:
        """Raise an error, because there is no socket."""
        raise OSError("no socket")

    def send_packet(self, raw: bytes) -> None:
        """Pass a message to the server."""
        self.handle(lambda served: self._answers.extend(served._handle(parse(raw))))

    def handle(self, action: Callable[[Connection], T]) -> T:
        """Let the server do something while the server and the connection exist."""
        served = self._served
        if self._killed():
            self.close()
            raise Killed
        if served is None:
            raise ConnectionResetError("the connection is closed")
        try:
            served._still_there()
            done = action(served)
            served._still_there()
            return done
        except (Reset, Malformed):
            self.close()
            raise ConnectionResetError("connection reset by the host") from None
        finally:
            if self._killed():
                self.close()
                raise Killed

    def recv_packet(self, timeout: float) -> Any:
        """Return the next answer."""
        if not self._answers:
            raise rpc_library.nmb.NetBIOSTimeout
        answer = self._answers.popleft()
        return SimpleNamespace(get_trailer=lambda: answer)

    def close(self) -> None:
        """Close the connection."""
        served, self._served = self._served, None
        if served is not None:
            with self.server.world.clock.lock:
                served.drop_files(lambda opened: True)


class _DirectWire(Wire):
    """A connection that passes its messages on without a network."""

    def __init__(self, endpoint: Endpoint, host: str, messages: Callable[[], _Messages]) -> None:
        self._messages = messages
        super().__init__(endpoint, host)

    def _connect(self, port: int) -> Any:
        return self._messages()


class _DirectReader(Reader):
    """Reads the registry from the model. Writes and performance data use messages."""

    def values(self, key: str) -> RegistryValues | None:
        """Return the values of a key."""
        return self._direct(key, _values, super().values)

    def subkeys(self, key: str) -> list[str] | None:
        """Return the names of the keys directly below a key."""
        return self._direct(key, _keys, super().subkeys)

    def _direct(
        self, key: str, take: Callable[[SmbServer, str], T], by_messages: Callable[[str], T | None]
    ) -> T | None:
        root, rest = key.split("\\", 1) if "\\" in key else (key, "")
        messages = self._pipes.wire._session
        if root not in _ROOTS or messages is None or not interfaces_of(messages.server.host, "winreg"):
            return by_messages(key)
        if not self._roots:
            with self._open_key(root):
                pass  # Opening the key raises an error if the account may not read it.
        path = f"{_ROOTS[root]}\\{rest}"

        def read(served: Connection) -> T | None:
            with served.world.clock.lock:
                served.world.clock.now()
                if not served.host.registry.exists(path):
                    _told(served.server, path)
                    return None
                return take(served.server, path)

        try:
            return messages.handle(read)
        except OSError as error:
            self._pipes.wire.hang_up()
            raise Broken(str(error)) from None


_ROOTS = {"HKLM": "HKEY_LOCAL_MACHINE"}


def _told(server: SmbServer, path: str) -> None:
    """Record the reading of a key in the journal as a call, at which faults can strike."""
    with server.call(f"winreg read {path}", changes=False):
        pass


def _values(server: SmbServer, path: str) -> RegistryValues:
    _told(server, path)
    return _found(server, path)


def _found(server: SmbServer, path: str) -> RegistryValues:
    found = server.host.registry.values(path).items()
    return {name: decode_value(rpc_winreg.TYPES[kind], rpc_winreg.encode(kind, data)) for name, (kind, data) in found}


def _keys(server: SmbServer, path: str) -> list[str]:
    _told(server, path)
    return server.host.registry.keys(path)


def _tree(server: SmbServer, path: str) -> dict[str, RegistryValues]:
    registry = server.host.registry
    found: dict[str, RegistryValues] = {}

    def walk(key: str, relative: str) -> None:
        with suppress(Win32Error):
            found[relative] = _found(server, key)
            for name in registry.keys(key):
                walk(f"{key}\\{name}", f"{relative}\\{name}".lstrip("\\"))

    with registry.standing_still():
        walk(path, "")
    for relative in found:
        _told(server, f"{path}\\{relative}".rstrip("\\"))
    return found


def _services(link: Link, names: Sequence[str]) -> dict[str, Service]:
    messages = link.wire._session
    if messages is None or not interfaces_of(messages.server.host, "svcctl"):
        return rpc_services.read(link.pipes, names)
    link.pipes.bind(SVCCTL)

    def read(served: Connection) -> dict[str, Service]:
        found: dict[str, Service] = {}
        with served.world.clock.lock:
            served.world.clock.now()
            for name in names:
                with suppress(Win32Error):
                    service = served.host.service_manager.find(name)
                    with served.server.call(f"svcctl QueryServiceStatus {service.name}", changes=False):
                        state = rpc_services.STATE_BY_NUMBER[rpc_svcctl.STATES[service.state]]
                    for unused in range(2):  # The client requests the length first, and then the settings.
                        with served.server.call(f"svcctl QueryServiceConfig {service.name}", changes=False):
                            kind = rpc_services.START_TYPE_BY_NUMBER.get(rpc_svcctl.START_TYPES[service.start_type])
                    found[name] = Service(name, state, kind)
        return found

    try:
        return messages.handle(read)
    except OSError as error:
        link.wire.hang_up()
        raise Broken(str(error)) from None


class DirectRpcSession(RpcSession):
    """A session to a machine of the lab. After the run was killed, it sends nothing more."""

    def __init__(self, endpoint: Endpoint, server: SmbServer, killed: Callable[[], bool], **common: Any) -> None:
        super().__init__(endpoint, **common)
        self._server, self._killed = server, killed

    def new_link(self) -> Link:
        """Return a connection without a network."""
        link = Link(
            self.endpoint,
            self.host,
            lambda endpoint, host: _DirectWire(endpoint, host, lambda: _Messages(self._server, self._killed)),
        )
        link.registry = _DirectReader(link.pipes)
        return link

    def _registry_tree(self, key: str) -> dict[str, RegistryValues] | None:
        by_messages = super()._registry_tree
        return self.attempt(lambda link: link.registry._direct(key, _tree, by_messages))

    def real_time(self) -> float:  # type: ignore[override]  # here it is the estate's, too
        """Return simulated seconds, because no other time passes here."""
        return self.clock.now()

    def services(self, names: Sequence[str]) -> dict[str, Service]:
        """Return state and start type from the lab's model, with the same calls in the journal."""
        return self.attempt(lambda link: _services(link, names))

    def file_hash(self, path: str, algorithm: str = "sha256") -> str | None:
        """Return the hash of a file. If the lab has no content for it, use the model's hash after a short read."""
        with self._server.world.clock.lock:
            found = self._server.host.files.find(path)
        if found is None or found.is_dir or found.content is not None or algorithm != "sha256":
            return super().file_hash(path, algorithm)

        def look(link: Link) -> None:
            with link.files.open_file(path) as handle:
                link.files.read(handle, 0, 1)

        self.attempt(look)
        return found.sha256


def servers(lab: Lab) -> Callable[[str], SmbServer]:
    """Return a function that returns the SMB server of a machine, and creates each server once."""
    made: dict[str, SmbServer] = {}

    def server(name: str) -> SmbServer:
        if name not in made:
            made[name] = SmbServer(lab.world, lab.world.machines[name], lab.accounts, lab._note)
        return made[name]

    return server
