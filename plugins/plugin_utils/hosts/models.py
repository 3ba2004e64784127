# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plain data that sessions return."""

from dataclasses import dataclass, field

from ..formats.states import ServiceState, StartType
from .registry_fields import Key, RegistryValues, keys_of

__all__ = ["Answers", "Event", "Mounted", "Output", "RegistryReading", "RegistryValues", "Service"]


@dataclass(frozen=True)
class Output:
    """Result of a command. Lines end with ``\\n``. The exit code is a signed 32-bit number, as cmd.exe shows it."""

    exit_code: int
    stdout: str
    stderr: str = ""

    @property
    def text(self) -> str:
        """The whole output, standard output first."""
        return self.stdout + self.stderr


@dataclass(frozen=True)
class Service:
    """A Windows service."""

    name: str
    state: ServiceState
    start_type: StartType | None
    """None if unknown."""
    display_name: str | None = None
    """Long name in the host's language, or None if it was not requested."""

    def __post_init__(self) -> None:
        """Keep the long name on one line, so that it cannot pose as a line of the output."""
        if self.display_name:
            object.__setattr__(self, "display_name", " ".join(self.display_name.splitlines()))


@dataclass(frozen=True)
class Mounted:
    """Mount point of a volume: a drive (``C:``) or a folder. A volume may have several."""

    place: str
    volume: str
    free: int | None
    """Free bytes, or None if unknown."""
    size: int | None = None


@dataclass(frozen=True)
class RegistryReading:
    """Result of several queries to the registry, by the requested keys. The result for a missing key is None."""

    values: dict[str, RegistryValues | None] = field(default_factory=dict)
    """Values of each key."""
    trees: dict[str, dict[str, RegistryValues] | None] = field(default_factory=dict)
    """Values of each key and all keys below it, by relative key."""
    subkeys: dict[str, list[str] | None] = field(default_factory=dict)
    """Names of the keys directly below each key."""
    host: str = "the host"
    """Host of the registry."""

    def key(self, name: str) -> Key:
        """Return a key whose values were requested, for reading typed fields."""
        return Key(name, self.host, self.values.get(name))

    def tree(self, name: str) -> dict[str, Key] | None:
        """Return a requested key with all keys below it: relative key ("" for itself) -> its values."""
        keys = self.trees.get(name)
        return None if keys is None else keys_of(name, self.host, keys)


@dataclass(frozen=True)
class Answers:
    """Result of several queries at once: command lines in their order, the registry, and the existing services."""

    outputs: list[Output]
    registry: RegistryReading
    services: dict[str, Service]


@dataclass(frozen=True)
class Event:
    """An entry of an event log."""

    time: float
    """Epoch seconds by the host's clock."""
    source: str
    id: int
    """Number in the event viewer (the lower 16 bits)."""
    type: str
    """error, warning, information, success, audit_success, audit_failure or unknown."""
    text: str
    """Whole message if the host returns it, otherwise the strings, one per line."""
    strings: tuple[str, ...] = ()
    """Strings of the source, which are not translated."""
    computer: str = ""
    """Where it was logged. Only read up to Server 2003, whose clusters copy each node's entries to the others."""
