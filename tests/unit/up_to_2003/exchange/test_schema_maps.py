# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The schema maps of Active Directory Connector: exact export, comparison, and restoring from the LDIF file."""

import base64

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.directory import schema_maps

ONE = "msExchServer1SchemaMap"
TWO = "msExchServer2SchemaMap"
POLICY = "CN=Default ADC Policy,CN=Active Directory Connections,CN=Microsoft Exchange,CN=Services,CN=Configuration,DC=x"
MAPS = st.dictionaries(st.sampled_from([ONE, TWO]), st.lists(st.binary(max_size=300), max_size=3), max_size=2)


def parse_ldif(text: str) -> tuple[str, dict[str, list[bytes]]]:
    """Parse a record that replaces attributes as an LDIF reader does (RFC 2849)."""
    lines: list[str] = []
    for line in text.split("\n"):
        if line.startswith(" "):
            lines[-1] += line[1:]
        else:
            lines.append(line)

    name, found, current = "", {}, ""
    assert lines[0] == "version: 1"
    assert lines[2] == "changetype: modify"
    for line in lines[1:]:
        key, rest = line.partition(":")[::2]
        value = base64.b64decode(rest[1:].strip()) if rest.startswith(":") else rest.removeprefix(" ").encode()
        if key == "dn":
            name = value.decode()
        elif key == "replace":
            current = value.decode()
            found[current] = []
        elif key == current and line:
            found[current].append(value)

    return name, found


@given(MAPS)
def test_an_export_comes_back_as_it_was(maps: dict[str, list[bytes]]) -> None:
    text = schema_maps.export_text("mbx1", POLICY, maps, "2026-11-22T21:04:11+00:00")
    assert schema_maps.parse_export(text, "x") == (POLICY, maps)


@given(MAPS)
def test_the_ldif_puts_back_exactly_that(maps: dict[str, list[bytes]]) -> None:
    text = schema_maps.ldif_text(POLICY, maps)
    assert parse_ldif(text) == (POLICY, maps)
    assert text.isascii()
    assert all(len(line) <= 76 for line in text.split("\n"))


@pytest.mark.parametrize(
    "text", ["", "[]", "{}", '{"policy": "x", "maps": {"a": ["%"]}}', '{"policy": "x", "maps": 5}']
)
def test_another_file_is_no_export(text: str) -> None:
    with pytest.raises(Refused, match="not a schema map export"):
        schema_maps.parse_export(text, "x")


def test_differences_by_line() -> None:
    found = schema_maps.differences(
        {ONE: [b"a\r\nb\r\n"], TWO: [b"x", b"y"]}, {ONE: [b"a\r\nc\r\n"], TWO: [b"y", b"x"]}
    )
    assert found == [{"attribute": ONE, "removed": ["b"], "added": ["c"]}]
    assert schema_maps.describe_differences(found) == f"{ONE} (1 lines removed, 1 added)"
    assert schema_maps.differences({ONE: []}, {}) == []
