# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings in ``web.config`` and similar files, and which of them a newer file lacks. Pure.

Comments, white space, the order of elements and the encoding do not count. Values never leave this file, because they
include machine keys and passwords.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from xml.etree import ElementTree as ET

_NAMING_ATTRIBUTES = ("key", "name", "path", "id")
"""Attributes that distinguish an element from others of the same kind."""
_BUILD = re.compile(r"\b15\.[0-2]\.\d+(?:\.\d+)?\b")
"""Version of Exchange, which setup writes into some values. That is no customisation."""

Settings = dict[str, list[str]]


def changed_settings(old: str, new: str) -> list[str] | None:
    """Return the names of settings in ``old`` that ``new`` lacks or has changed, or None if either is not XML.

    Settings that only ``new`` has are defaults of the newer version.
    """
    before = _parse_settings(old)
    after = _parse_settings(new)
    if before is None or after is None:
        return None
    return sorted(name for name, values in before.items() if after.get(name) != values)


def _parse_settings(text: str) -> Settings | None:
    """Return name -> sorted values, as a name may occur more than once, or None if the text is not XML."""
    try:
        root = ET.fromstring(text.strip())
    except ET.ParseError:
        return None
    values_by_name: defaultdict[str, list[str]] = defaultdict(list)
    for name, value in _walk_settings(root, ""):
        values_by_name[name].append(_BUILD.sub("", value.strip()))
    return {name: sorted(values) for name, values in values_by_name.items()}


def _walk_settings(element: ET.Element, parent_path: str) -> Iterator[tuple[str, str]]:
    """Yield name and value of each setting.

    An entry with a key is called ``appSettings/NAME``, an attribute ``system.web/httpRuntime maxRequestLength``.
    """
    for child in element:
        tag = _without_namespace(child.tag)
        naming_attribute = next((name for name in _NAMING_ATTRIBUTES if name in child.attrib), None)
        element_name = child.attrib[naming_attribute] if naming_attribute else ""
        if tag == "add" and naming_attribute == "key":
            path = f"{parent_path}{element_name}"
        elif element_name:
            path = f"{parent_path}{tag}[{element_name}]"
        else:
            path = f"{parent_path}{tag}"

        other_attributes = {name: value for name, value in child.attrib.items() if name != naming_attribute}
        if set(other_attributes) == {"value"}:
            yield path, other_attributes["value"]
        else:
            for name, value in other_attributes.items():
                yield f"{path} {_without_namespace(name)}", value

        text = (child.text or "").strip()
        is_bare_element = not other_attributes and len(child) == 0
        if text or is_bare_element:
            yield path, text
        yield from _walk_settings(child, f"{path}/")


def _without_namespace(name: str) -> str:
    return name.rpartition("}")[2]
