# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A check of the tables of fields: a field that is missing, null or of another type is unknown, and raises an error."""

from collections.abc import Callable, Mapping
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.typed_fields import Answer, Fields, NotKnown

GOOD: dict[str, Any] = {
    "text": "DB01",
    "word": "Healthy",
    "number": 3,
    "flag": True,
    "date": "20261122211459.000000+000",
    "list": ["EX1"],
    "texts": ["EX1", "EX2"],
    "any": "x",
}
#: Unexpected values for each kind of field.
OTHER: dict[str, tuple[Any, ...]] = {
    "text": (7, ["EX1"], " ", True),
    "word": (7, "not a state", ["Healthy"], False),
    "number": ("three", 2.5, True, [3]),
    "flag": ("yes", 1, ["True"]),
    "date": ("yesterday", 7, ["20261122211459.000000+000"]),
    "list": ("EX1", 7, {"Name": "EX1"}),
    "texts": (7, [7], {"Name": "EX1"}),
    "any": (),
}
READ = {**GOOD, "date": 1795382099.0}


def good(fields: Fields) -> dict[str, Any]:
    """Return an object in which every field is valid."""
    return {name: GOOD[kind.rstrip("?~")] for name, kind in fields.items()}


def check(fields: Fields, name: str, read: Callable[[Mapping[str, Any]], Answer | None], *told: str) -> None:
    """Check that a field follows its table.

    ``read`` returns the answer for an object, or None if it ignores the object. The error must contain the words
    ``told`` besides the name of the field.
    """
    kind, whole = fields[name], good(fields)
    plain = kind.rstrip("?~")
    found = read(whole)
    assert found is not None
    assert found[name] == READ[plain]

    without = {each: value for each, value in whole.items() if each != name}
    odd = [(without, kind.endswith("~")), (whole | {name: None}, kind[-1] in "?~")]
    odd += [(whole | {name: value}, False) for value in OTHER[plain]]
    for each, none_is_an_answer in odd:
        found = read(each)
        if found is None:
            assert name == next(iter(fields))
            continue
        if none_is_an_answer:
            assert found[name] is None
            continue
        with pytest.raises(NotKnown) as said:
            found[name]
        assert all(word in said.value.message for word in (name, *told))
        assert said.value.remedy
        assert found.value(name, "nothing") == "nothing"
