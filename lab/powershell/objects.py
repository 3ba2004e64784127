# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's objects, and their serialisation at the two levels that the endpoint supports.

At the full level (``SerializationLevel=Full`` in the address) properties keep their types, and many have a blob of the
whole object next to them [V: objects exported from Exchange 2019]. At the plain level, any value that is not simple is
sent as text [V for sizes, I for the rest].
"""

import types
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from psrpcore.types import PSEnumBase, PSInt64, PSList, PSNoteProperty, PSObject, PSType

OBJECT = "System.Object"
#: Blob from which Exchange's own shell restores an object; other clients cannot read it.
_BLOB = b"\x00\x01\x00\x00\x00\xff\xff\xff\xff\x01\x00\x00\x00\x00\x00\x00\x00"


@dataclass(frozen=True)
class Word:
    """A value of an enumeration."""

    kind: str
    text: str
    number: int


@dataclass(frozen=True)
class Thing:
    """Any other .NET object: its types without System.Object, its text, its properties."""

    kinds: tuple[str, ...]
    text: str
    properties: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class Many:
    """A typed list."""

    kind: str
    items: tuple[Any, ...]


STRINGS = (
    "Microsoft.Exchange.Data.MultiValuedProperty`1[[System.String, mscorlib, Version=4.0.0.0, Culture=neutral,"
    " PublicKeyToken=b77a5c561934e089]]"
)


def strings(*items: str) -> Many:
    """Return a property with several texts."""
    return Many(STRINGS, items)


def size(count: int) -> Thing:
    """Return a size, which is text at both levels."""
    value = float(count)
    unit = "B"
    for larger in ("KB", "MB", "GB", "TB"):
        if value < 1024:
            break
        value = value / 1024
        unit = larger
    text = f"{value:.4g} {unit} ({count:,} bytes)"
    return Thing(("Microsoft.Exchange.Data.ByteQuantifiedSize", "System.ValueType"), text)


def identity(name: str, distinguished: str) -> Thing:
    """Return the identity of an object in the directory."""
    return Thing(
        ("Microsoft.Exchange.Data.Directory.ADObjectId", "Microsoft.Exchange.Data.ObjectId"),
        name,
        {"Name": name, "DistinguishedName": distinguished, "Rdn": distinguished.partition(",")[0], "IsDeleted": False},
    )


def version(parts: tuple[int, int, int, int]) -> Thing:
    """Return a server's version in the form that Exchange shows."""
    major, minor, build, revision = parts
    return Thing(
        ("Microsoft.Exchange.Data.ServerVersion",),
        f"Version {major}.{minor} (Build {build}.{revision})",
        {"Major": major, "Minor": minor, "Build": build, "Revision": revision, "FilePatchLevelDescription": None},
    )


def write(thing: Thing, *, full: bool) -> PSObject:
    """Serialise an object that a cmdlet returns. Its own properties are included at both levels."""
    written = _object(thing, {name: _value(value, full) for name, value in thing.properties.items()})
    if full:
        written.PSObject.extended_properties = [PSNoteProperty("SerializationData", _BLOB)]
    return written


def _object(thing: Thing, properties: Mapping[str, Any]) -> PSObject:
    written = PSObject()
    written.PSObject.type_names = [*thing.kinds, OBJECT]
    written.PSObject.to_string = thing.text
    written.PSObject.adapted_properties = [PSNoteProperty(name) for name in properties]
    # Several times as fast as a value in the constructor.
    for note in written.PSObject.adapted_properties:
        note.set_value(properties[note.name], written)
    return written


def _value(value: Any, full: bool) -> Any:
    if isinstance(value, Many):
        made = PSList([_value(item, full) for item in value.items])
        made.PSObject.type_names = [value.kind, OBJECT]
        return made
    if isinstance(value, Word):
        return _enumeration(value) if full else value.text
    if isinstance(value, Thing):
        return write(value, full=True) if full else value.text
    if isinstance(value, int) and not isinstance(value, bool) and value >= 2**31:
        return PSInt64(value)
    return value


@cache
def _enumeration(word: Word) -> Any:
    """Return an enumeration value in a class of its own, without which psrpcore does not write its type.

    Readers in this process never see the class.
    """

    def members(namespace: dict[str, Any]) -> None:
        namespace[word.text] = word.number

    made: Any = types.new_class("Enumeration", (PSEnumBase,), {}, members)
    return PSType([word.kind], rehydrate=False)(made)[word.text]
