# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Attributes that a domain controller does not return: missing, empty or of another type, they never become a value."""

from collections.abc import Mapping
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.attributes import Entry, fields
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.ldap_errors import DirectoryError

EVERY = [(class_, name) for class_, table in fields().items() for name in table]
GOOD: Mapping[str, tuple[list[str], Any]] = {
    "text": (["CN=A", "CN=B"], "CN=A"),
    "texts": (["a", "b"], ["a", "b"]),
    "number": (["17003"], 17003),
    "flag": (["FALSE"], False),
}


@pytest.mark.parametrize(("class_", "name"), EVERY, ids=[" ".join(each) for each in EVERY])
def test_each_attribute_by_its_kind(class_: str, name: str) -> None:
    kind = fields()[class_][name]
    told, read = GOOD[kind.rstrip("~")]
    assert Entry(class_, {name.lower(): told}, "ldaps://dc1")[name] == read
    odd: list[Mapping[str, list[str]]] = [{"dn": ["CN=EX1"]}, {"dn": ["CN=EX1"], name.lower(): []}]
    if kind == "number":
        odd.append({"dn": ["CN=EX1"], name.lower(): ["Unknown"]})
    for attributes in odd:
        entry = Entry(class_, attributes, "ldaps://dc1")
        if kind.endswith("~"):
            assert entry[name] is None
            continue
        with pytest.raises(DirectoryError) as said:
            entry[name]
        assert all(word in said.value.message for word in (name, "CN=EX1", "ldaps://dc1"))
        assert said.value.remedy
        assert entry.value(name, "nothing") == "nothing"
