# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Server names from a directory: valid names are accepted, and anything else is refused."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.host_names import (
    dns_name,
    host_name,
    inventory_name,
    printable_text,
)


@pytest.mark.parametrize(
    "name",
    ["EX1", "mail-01", "EXCH_01", "2010MBX", "BÜRO", "почта", "メール", "मेल", "ex1.contoso.example", "x" * 63, "MBX-"],
)
def test_names_of_real_servers(name: str) -> None:
    assert host_name(name) == name.lower()


@pytest.mark.parametrize(
    "name",
    [
        *("{{ 7 * 6 }}", "{{7*6}}", "{%x%}", "{#x#}", "ex1{", "a b", "", ".", "ex1..example", ".ex1", "x" * 64),
        *("ex1:5985", "ex[1:9]", "!ex1", "&ex1", "~ex1", "-ex1", "a.-b", "ex1,ex2", "@file", "ex1\n", "ex1\u2028x"),
        *("$(id)", "`id`", "ex1;id", "ex'1", 'ex"1', "ex/1", "ex\\1", "ex#1", "localhost", "ALL", "ungrouped"),
        *("a." * 127 + "a" * 3, None, "ex\u200b1", "\uff5b\uff5b7\uff5d\uff5d", "ex\u00a01"),
    ],
)
def test_an_invalid_host_name_is_rejected(name: str | None) -> None:
    assert host_name(name) is None


def test_a_name_in_dns_may_end_with_a_dot() -> None:
    assert dns_name("EX1.Contoso.Example.") == "ex1.contoso.example"
    assert dns_name("ex1..") is dns_name(None) is dns_name(".") is None


@pytest.mark.parametrize(
    ("name", "fqdn", "found", "word"),
    [
        ("EX1", "Ex1.contoso.example", ("ex1", "ex1.contoso.example"), ""),
        ("EX1", None, ("ex1", None), "set ansible_host"),
        ("EX1", "{{ 7 * 6 }}", ("ex1", None), '"(( 7 * 6 ))"'),
        ("R&D", "r-d.contoso.example", ("r-d.contoso.example", "r-d.contoso.example"), '"R&D"'),
        ("{{ 7 * 6 }}", None, (None, None), '"(( 7 * 6 ))"'),
    ],
)
def test_the_inventory_name_is_derived_from_name_and_fqdn(
    name: str, fqdn: str | None, found: tuple[str | None, str | None], word: str
) -> None:
    told = inventory_name({"name": name, "fqdn": fqdn})
    assert told[:2] == found
    assert word in told.remark
    assert bool(told.remark) is bool(word)


def test_an_address_outside_the_forest_is_reported_and_not_used() -> None:
    told = inventory_name({"name": "EX1", "fqdn": None, "elsewhere": "ex1.elsewhere.example"})
    assert told[:2] == ("ex1", None)
    assert 'has "ex1.elsewhere.example" as the address of ex1, which is not in a domain of the forest.' in told.remark
    assert "If you know that it is correct, set it as ansible_host." in told.remark


@settings(max_examples=200)
@given(st.text(max_size=100), st.none() | st.text(max_size=100))
def test_a_remark_is_one_plain_line(name: str, fqdn: str | None) -> None:
    for text in (inventory_name({"name": name, "fqdn": fqdn}).remark, printable_text(name)):
        assert text.isprintable()
        assert not {*"{}"} & {*text}
    assert len(printable_text(name)) <= 60
