# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings in ``web.config`` and similar files, and which of them a newer file lacks. Pure.

Comments, white space, the order of elements and the encoding do not count. Values never leave this file, because they
include machine keys and passwords.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from xml.etree import ElementTree as ET

_NAMES = ("key", "name", "path", "id")
"""Attributes that distinguish an element from others of the same kind."""
_BUILD = re.compile(r"\b15\.[0-2]\.\d+(?:\.\d+)?\b")
"""Version of Exchange, which setup writes into some values. That is no customisation."""

Settings = dict[str, list[str]]


def changed_settings(old: str, new: str) -> list[str] | None:
    """Return the names of settings in ``old`` that ``new`` lacks or has changed, or None if either is not XML.

    Settings that only ``new`` has are defaults of the newer version.
    """
    before, after = _read(old), _read(new)
    if before is None or after is None:
        return None
    return sorted(name for name, values in before.items() if after.get(name) != values)


def _read(text: str) -> Settings | None:
    """Return name -> sorted values, as a name may occur more than once, or None if the text is not XML."""
    try:
        root = ET.fromstring(text.strip())
    except ET.ParseError:
        return None
    values_of: defaultdict[str, list[str]] = defaultdict(list)
    for name, value in _settings(root, ""):
        values_of[name].append(_BUILD.sub("", value.strip()))
    return {name: sorted(values) for name, values in values_of.items()}


def _settings(element: ET.Element, above: str) -> Iterator[tuple[str, str]]:
    """Yield name and value of each setting.

    An entry with a key is called ``appSettings/NAME``, an attribute ``system.web/httpRuntime maxRequestLength``.
    """
    for child in element:
        kind = child.tag.rpartition("}")[2]
        known = next((name for name in _NAMES if name in child.attrib), None)
        own = child.attrib.get(known, "") if known else ""
        here = f"{above}{own}" if (kind, known) == ("add", "key") else f"{above}{kind}{f'[{own}]' if own else ''}"
        rest = {name: value for name, value in child.attrib.items() if name != known}
        if set(rest) == {"value"}:
            yield here, rest["value"]
        else:
            yield from ((f"{here} {name.rpartition('}')[2]}", value) for name, value in rest.items())
        text = (child.text or "").strip()
        if text or not (rest or len(child)):
            yield here, text
        yield from _settings(child, f"{here}/")
