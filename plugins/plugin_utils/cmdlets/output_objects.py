# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decode one object that a cmdlet has returned ([MS-PSRP] 2.2.5).

psrpcore builds three objects for each property, and indexes all earlier properties to add it. A member of a large DAG
reads a thousand objects, nearly all of whose properties are texts, numbers, times and booleans. These are read here,
and psrpcore decodes the rest.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from datetime import datetime
from typing import Any
from xml.etree import ElementTree as ET

with contextlib.suppress(ImportError):  # reported by require(), when a shell is opened
    from psrpcore.types import PSCryptoProvider, PSNoteProperty, deserialize

_SIMPLE: dict[str, Callable[[str], object]] = {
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
    group = root.find("Props")
    # psrpcore has classes for some types of .NET, which it builds from their properties.
    if group is None or "Microsoft.Exchange." not in root.findtext("TN/T", ""):
        return deserialize(root, PSCryptoProvider())
    simple = _simple_properties(group)
    group[:] = [each for place, each in enumerate(group) if place not in simple]
    thing: Any = deserialize(root, PSCryptoProvider())
    properties = thing.PSObject.adapted_properties
    for place, (name, value) in simple.items():
        made = PSNoteProperty(name)
        made.set_value(value, thing)
        properties.insert(place, made)
    return thing


def _simple_properties(group: ET.Element) -> dict[int, tuple[str, object]]:
    """Return position -> name and value. A value in an unusual form is left to psrpcore."""
    simple = {}
    for place, each in enumerate(group):
        name, text = each.attrib["N"], each.text or ""
        if each.tag in _SIMPLE and _ESCAPE not in name and _ESCAPE not in text:
            with contextlib.suppress(ValueError):
                simple[place] = name, _SIMPLE[each.tag](text)
    return simple
