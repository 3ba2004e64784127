# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decode one object that a cmdlet has returned ([MS-PSRP] 2.2.5).

psrpcore builds three objects for each property, and indexes all earlier properties to add it. A member of a large DAG
reads a thousand objects, nearly all of whose properties are texts, numbers, times and booleans. These are read here,
and psrpcore decodes the rest.
"""

import contextlib
from collections.abc import Callable
from datetime import datetime
from typing import Any
from xml.etree import ElementTree as ET

with contextlib.suppress(ImportError):  # reported by require(), when a shell is opened
    from psrpcore.types import PSCryptoProvider, PSNoteProperty, deserialize

_SIMPLE_TYPES: dict[str, Callable[[str], object]] = {
    "S": str,
    "I32": int,
    "I64": int,
    "DT": datetime.fromisoformat,
    "B": lambda text: text.lower() == "true",
    "Nil": lambda text: None,
}
_ESCAPE = "_x"
"""Begins a character that is written as its code."""


def decode(xml: bytes) -> Any:
    """Return an object of psrpcore, or None for an empty message. Raises any exception if it cannot be read."""
    if not xml:
        return None
    root = ET.fromstring(xml)
    property_elements = root.find("Props")
    # psrpcore has classes for some types of .NET, which it builds from their properties.
    if property_elements is None or "Microsoft.Exchange." not in root.findtext("TN/T", ""):
        return deserialize(root, PSCryptoProvider())
    simple = _simple_properties(property_elements)
    property_elements[:] = [element for position, element in enumerate(property_elements) if position not in simple]
    decoded: Any = deserialize(root, PSCryptoProvider())
    properties = decoded.PSObject.adapted_properties
    for position, (name, value) in simple.items():
        note_property = PSNoteProperty(name)
        note_property.set_value(value, decoded)
        properties.insert(position, note_property)
    return decoded


def _simple_properties(property_elements: ET.Element) -> dict[int, tuple[str, object]]:
    """Return position -> name and value. A value in an unusual form is left to psrpcore."""
    simple = {}
    for position, element in enumerate(property_elements):
        name = element.attrib["N"]
        text = element.text or ""
        if element.tag in _SIMPLE_TYPES and _ESCAPE not in name and _ESCAPE not in text:
            with contextlib.suppress(ValueError):
                simple[position] = name, _SIMPLE_TYPES[element.tag](text)
    return simple
