# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open sessions by SMB and remote procedure calls without a network.

The client and the lab's server are real: each message is built, signed and parsed as on the wire. It is only passed on
instead of sent, so that no thread has to wait for another. Three things are read from the lab's model, with the same
calls in the journal: hashes of big files, which have no content in the lab, the registry, and services. To read back
170 MB, and to send a message for each value, would be nineteen twentieths of the work. ``round_trips`` still counts
what these readings take on the wire, except for the further messages of a value that has several kilobytes.
"""

import math
from collections import deque
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.protocols import rpc_svcctl, rpc_winreg
from ansible_collections.mailops.exchange.lab.protocols.connections import Reset
from ansible_collections.mailops.exchange.lab.protocols.rpc_pipes import interfaces_of
from ansible_collections.mailops.exchange.lab.protocols.smb_connection import Connection
from ansible_collections.mailops.exchange.lab.protocols.smb_packet import Malformed, parse
from ansible_collections.mailops.exchange.lab.protocols.smb_server import SmbServer
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import RegistryValues, Service
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import Key
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import library as rpc_library
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import services as rpc_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.link import Link
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.pipes import SVCCTL
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.registry import (
    _KEY_READ,
    Reader,
    _KeyInfo,
    decode_value,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.smb import Broken, Wire


class Killed(BaseException):
    """The run was killed, and must not continue."""


@dataclass
class RoundTrips:
    """The number of requests that direct sessions have sent, or would have sent on the wire."""

    count: int = 0
    listener: Callable[[int], None] | None = None
    """Gets the number of each few more."""


_counters: list[RoundTrips] = []


@contextmanager
def round_trips(listener: Callable[[int], None] | None = None) -> Iterator[RoundTrips]:
    """Count the round trips of all direct sessions within the block."""
    _counters.append(RoundTrips(listener=listener))
    try:
        yield _counters[-1]
    finally:
        _counters.pop()


def _count(number: int) -> None:
    for counter in _counters:
        counter.count += number
        if counter.listener is not None:
            counter.listener(number)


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
        _count(1)
        self.handle(lambda served: self._answers.extend(served._handle(parse(raw))))

    def handle[T](self, action: Callable[[Connection], T]) -> T:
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
        except Reset, Malformed:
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


@dataclass
class _ModelKey:
    """An open key of the model, in place of a handle."""

    path: str
    content: tuple[RegistryValues, list[str]] | None = None
    """Its values and the names of its subkeys, once they have been read."""


class _DirectReader(Reader):
    """Reads the registry from the model, one stand-in for each kind of call. The rest uses messages."""

    def __init__(self, pipes: Any) -> None:
        super().__init__(pipes)
        self.views: dict[int, dict[Any, Any]] | None = None
        """While many keys are read in a row: the registry's views by the generation of the world."""

    @contextmanager
    def _open_key(self, key: str, access: int = _KEY_READ) -> Iterator[Any]:
        root, _separator, rest = key.partition("\\")
        messages = self._pipes.wire._session
        has_model = messages is not None and interfaces_of(messages.server.host, "winreg")
        if root != "HKLM" or access != _KEY_READ or not has_model:
            with super()._open_key(key, access) as handle:
                yield handle
            return
        # This raises an error if the account may not read the registry.
        self._open_root(root, key)

        path = f"HKEY_LOCAL_MACHINE\\{rest}"
        _count(1)
        if not self._in_model(lambda registry: registry.exists(path)):
            self._tell_journal(path)
            yield None
            return
        yield _ModelKey(path)
        _count(1)

    def _query_info(self, handle: Any, key: str) -> _KeyInfo:
        if not isinstance(handle, _ModelKey):
            return super()._query_info(handle, key)
        _count(1)
        values, names = self._content(handle)
        return _KeyInfo(subkey_count=len(names), value_count=len(values), longest_name_bytes=0, longest_data_bytes=0)

    def _read_subkey_names(self, handle: Any, key: str) -> list[str]:
        if not isinstance(handle, _ModelKey):
            return super()._read_subkey_names(handle, key)
        _values, names = self._content(handle)
        # One more call learns that the list has ended.
        _count(len(names) + 1)
        return names

    def _read_values(self, handle: Any, key: str, info: _KeyInfo | None = None) -> RegistryValues:
        if not isinstance(handle, _ModelKey):
            return super()._read_values(handle, key, info)
        _count((info or self._query_info(handle, key)).value_count)
        return self._content(handle)[0]

    def _read_named_values(self, handle: Any, key: str, names: Collection[str]) -> RegistryValues:
        if not isinstance(handle, _ModelKey):
            return super()._read_named_values(handle, key, names)
        _count(len(names))
        values = {name.lower(): value for name, value in self._content(handle)[0].items()}
        return {name: values[name.lower()] for name in names if name.lower() in values}

    def _content(self, key: _ModelKey) -> tuple[RegistryValues, list[str]]:
        def read(registry: Any) -> tuple[RegistryValues, list[str]]:
            if not registry.exists(key.path):
                return {}, []
            values = {
                name: decode_value(rpc_winreg.TYPES[kind], rpc_winreg.encode(kind, data))
                for name, (kind, data) in registry.values(key.path).items()
            }
            return values, registry.keys(key.path)

        if key.content is None:
            self._tell_journal(key.path)
            key.content = self._in_model(read)
        return key.content

    def _tell_journal(self, path: str) -> None:
        """Record the reading of a key in the journal as a call, at which faults can strike."""

        def tell(served: Connection) -> None:
            with served.server.call(f"winreg read {path}", changes=False):
                pass

        _on_server(self._pipes.wire, tell)

    def _in_model[T](self, read: Callable[[Any], T]) -> T:
        def look(served: Connection) -> T:
            views = None if self.views is None else self.views.setdefault(served.world.generation, {})
            with served.host.registry.standing_still(views):
                return read(served.host.registry)

        return _on_server(self._pipes.wire, look)


def _on_server[T](wire: Wire, action: Callable[[Connection], T]) -> T:
    """Do something on the server in place of a message. Raises Broken if the connection is lost."""

    def at_present(served: Connection) -> T:
        with served.world.clock.lock:
            served.world.clock.now()
            return action(served)

    try:
        return wire._session.handle(at_present)
    except OSError as error:
        wire.hang_up()
        raise Broken(str(error)) from None


def _services(link: Link, names: Sequence[str]) -> dict[str, Service]:
    messages = link.wire._session
    if messages is None or not interfaces_of(messages.server.host, "svcctl"):
        return rpc_services.read(link.pipes, names)
    link.pipes.bind(SVCCTL)

    def read(served: Connection) -> dict[str, Service]:
        found: dict[str, Service] = {}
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

    services = _on_server(link.wire, read)
    # The manager is opened and closed, and each name is tried. A service takes the three queries, and is closed.
    _count(2 + len(names) + 4 * len(services))
    return services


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

    def registry_keys(self, keys: Sequence[str]) -> list[Key]:
        """Return several keys. The lab builds its views only once for them, unless something happens meanwhile."""
        with self._keeping_views():
            return super().registry_keys(keys)

    def _registry_tree(self, key: str) -> dict[str, RegistryValues] | None:
        with self._keeping_views():
            return super()._registry_tree(key)

    @contextmanager
    def _keeping_views(self) -> Iterator[None]:
        reader = self.attempt(lambda link: link.registry)
        reader.views = {}
        try:
            yield
        finally:
            reader.views = None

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
                # That read stands for the last one, which finds the end of the file.
                _count(math.ceil(handle.size / link.wire.read_size))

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
