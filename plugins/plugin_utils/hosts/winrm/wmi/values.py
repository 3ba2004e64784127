# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Instances of WMI in WS-Management messages, as plain data. Pure.

Their form was read from responses of Windows Server 2003 to 2012 [V, recordings that monitoring tools publish as their
test data]. A whole instance is in an element of its class; properties that were requested by name are in an
``XmlFragment`` without namespaces. Null is ``xsi:nil``, a date is wrapped in another element, a list is a repeated
element, and a reference has the keys of its target. The types of properties are not in the response, so the caller must
know them.
"""

from collections.abc import Mapping
from typing import Any
from xml.etree.ElementTree import Element

from ...errors import Unreadable

Instance = dict[str, Any]
"""Property -> text, None for null, an Instance for an embedded object, the key of a reference's target, or a list of
these if the property is repeated."""

_TIME_ELEMENTS = ("Datetime", "Date", "Time", "Interval")


def local(element: Element) -> str:
    """Return the element's name without its namespace."""
    return element.tag.rpartition("}")[2]


def instance(element: Element) -> Instance:
    """Return the properties below an element."""
    properties: Instance = {}
    for child in element:
        name = local(child)
        value = _value(child)
        if name not in properties:
            properties[name] = value
        elif isinstance(properties[name], list):
            properties[name].append(value)
        else:
            properties[name] = [properties[name], value]
    return properties


def _value(element: Element) -> Any:
    if any(name.rpartition("}")[2] == "nil" and value in ("true", "1") for name, value in element.attrib.items()):
        return None
    if len(element) == 1 and local(element[0]) in _TIME_ELEMENTS:
        return (element[0].text or "").strip()
    embedded = instance(element)
    if not embedded:
        return element.text or ""
    return _reference_key(embedded) or embedded


def _reference_key(properties: Instance) -> str:
    """Return the key of a reference's target, if its class has a single key, and empty for anything else."""
    selector: Any = properties
    for part in ("ReferenceParameters", "SelectorSet", "Selector"):
        selector = selector.get(part) if isinstance(selector, dict) else None
    return selector if isinstance(selector, str) else ""


def text(properties: Mapping[str, Any], name: str) -> str:
    """Return a property as text, or empty if it is null, missing or not a text."""
    value = properties.get(name)
    return value if isinstance(value, str) else ""


def page(answer: Element) -> tuple[list[Instance], str | None]:
    """Return the instances in the response to an Enumerate or Pull, and the context for more, or None at the end.

    Raises Unreadable if the response has another form.
    """
    response = next((child for child in answer if local(child) in ("EnumerateResponse", "PullResponse")), None)
    if response is None:
        raise Unreadable("WMI answered a query in an unknown format")
    parts = {local(child): child for child in response}
    context = (
        None if "EndOfSequence" in parts or "EnumerationContext" not in parts else parts["EnumerationContext"].text
    )
    return [instance(child) for child in parts.get("Items", ())], (context or "").strip() or None


def output(answer: Element, method: str) -> Instance | None:
    """Return the result of a method, or None if the response has another form."""
    return next((instance(child) for child in answer if local(child) == f"{method}_OUTPUT"), None)
