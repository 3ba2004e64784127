# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what a run has stored on a server against its type, without changing it.

Unlike ``incoming.read_as``, this compares single values, too. It is lenient where releases differ: a field may be
missing or null, there may be others, and a state may be any word.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from enum import Enum, auto
from functools import cache
from types import NoneType, UnionType
from typing import (
    Annotated,
    Any,
    Literal,
    NotRequired,
    Required,
    Union,
    get_args,
    get_origin,
    get_type_hints,
    is_typeddict,
)

_MOST_SECONDS = 1e12
"""Each float is a number of seconds. The longest time span of .NET is below this, and a time in milliseconds above."""
_LATEST_TIME = 1e11
"""In the year 5138. Python has no dates after 9999."""


class Check(Enum):
    """A mark for ``Annotated``, which changes how a field is checked."""

    ESSENTIAL = auto()
    """It has no safe default, so it must be there, and must not be empty."""
    UNCHECKED = auto()
    """Any value is accepted."""
    UNCHECKED_CONTENT = auto()
    """Any mapping is accepted."""


@cache
def field_types(typed_dict: Any) -> dict[str, Any]:
    """Return the type of each field of a TypedDict, with its mark."""
    return get_type_hints(typed_dict, include_extras=True)


def has_type(value: object, annotation: Any) -> bool:
    """Return whether a value from JSON fits a type."""
    expected, mark = _unwrap(annotation)
    if mark is Check.UNCHECKED:
        return True
    if mark is Check.UNCHECKED_CONTENT:
        return isinstance(value, dict)
    if get_origin(expected) is Literal:
        return isinstance(value, str)
    if get_origin(expected) is list:
        (item_type,) = get_args(expected)
        return isinstance(value, list) and all(has_type(item, item_type) for item in value)
    if is_typeddict(expected) or get_origin(expected) in (dict, Mapping):
        return isinstance(value, dict) and all(
            content is None or has_type(content, _type_of_field(expected, name)) for name, content in value.items()
        )
    if expected is float:
        return isinstance(value, int | float) and abs(value) < _MOST_SECONDS
    return isinstance(value, expected)


def is_time(seconds: float) -> bool:
    """Return whether a number can be a time in epoch seconds."""
    return 0 <= seconds < _LATEST_TIME


def missing_fields(value: object, annotation: Any) -> Iterator[str]:
    """Yield the essential fields that a TypedDict lacks, or that one in its fields does."""
    expected, mark = _unwrap(annotation)
    if mark is not None or not is_typeddict(expected) or not isinstance(value, dict):
        return
    for name, field_type in field_types(expected).items():
        _type, field_mark = _unwrap(field_type)
        if field_mark is Check.ESSENTIAL and not value.get(name):
            yield name
        yield from missing_fields(value.get(name), field_type)


def _type_of_field(mapping_type: Any, name: str) -> Any:
    if is_typeddict(mapping_type):
        return field_types(mapping_type).get(name, object)
    _key_type, value_type = get_args(mapping_type)
    return value_type


def _unwrap(annotation: Any) -> tuple[Any, Check | None]:
    """Return a type without ``Required``, ``NotRequired`` and ``| None``, and its mark."""
    origin = get_origin(annotation)
    if origin in (Required, NotRequired, Union, UnionType):
        (inner,) = [option for option in get_args(annotation) if option is not NoneType]
        return _unwrap(inner)
    if origin is Annotated:
        inner, mark = get_args(annotation)
        return _unwrap(inner)[0], mark
    return annotation, None
