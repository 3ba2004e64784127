# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data from outside is checked against its type, and completed."""

from typing import Any, NotRequired, Required, TypedDict

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import WrongForm, read_as


class Copy(TypedDict, total=False):
    queue: Required[list[int]]
    status: str


class Database(TypedDict):
    name: str
    active: str | None
    copies: dict[str, Copy]
    best: Copy
    update: NotRequired[str | list[str]]
    details: NotRequired[dict[str, Any]]


def test_missing_keys_get_their_empty_values():
    assert read_as(Database, {"name": "DB1", "copies": {"ex1": {}}}, "database") == {
        "name": "DB1",
        "active": None,
        "copies": {"ex1": {"queue": []}},
        "best": {"queue": []},
    }


@pytest.mark.parametrize("nothing", [None, "", False, [], {}])
def test_every_way_to_write_nothing_is_an_empty_mapping(nothing):
    assert read_as(Database, {"name": "DB1", "copies": nothing}, "database")["copies"] == {}


def test_what_is_given_stays_and_is_not_changed():
    given = {"name": 7, "later": [1], "update": ("a", "b"), "details": {"x": [None]}}
    read = read_as(Database, given, "database")
    assert read["name"] == 7
    assert read["later"] == [1]
    assert read["update"] == ["a", "b"]
    assert read["details"] == {"x": [None]}
    assert list(given) == ["name", "later", "update", "details"]


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("DB1", "database is a single value. Expected is a mapping."),
        ({}, "database lacks the key name."),
        ({"name": ["DB1"]}, "database.name is a list. Expected is a single value."),
        ({"name": "DB1", "update": {"a": 1}}, "database.update is a mapping. Expected is a single value or a list."),
        (
            {"name": "DB1", "copies": {"ex1": {"queue": [1, {}]}}},
            "database.copies.ex1.queue[1] is a mapping. Expected is a single value.",
        ),
    ],
)
def test_a_wrong_form_is_named_with_its_place(value, message):
    with pytest.raises(WrongForm) as raised:
        read_as(Database, value, "database")
    assert str(raised.value) == message


KEYS = st.sampled_from(["name", "active", "copies", "best", "queue", "update", "other"])
JSON = st.recursive(st.none() | st.integers(0, 2) | KEYS, lambda inner: st.lists(inner) | st.dictionaries(KEYS, inner))


@pytest.mark.ci
@given(st.dictionaries(KEYS, JSON))
def test_any_data_is_refused_or_complete(value):
    try:
        read = read_as(Database, {"name": "DB1", **value}, "database")
    except WrongForm:
        return
    assert all(isinstance(copy["queue"], list) for copy in (read["best"], *read["copies"].values()))
    assert read_as(Database, read, "database") == read
