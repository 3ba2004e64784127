# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which names mean the same server."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.servers import Server, same_server, short


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("ex1.contoso.example", "EX1"),
        ("Ex1", "EX1"),
        ("10.0.0.5", "10.0.0.5"),
        ("1st.contoso.example", "1ST"),
        (None, ""),
    ],
)
def test_a_full_name_is_shortened_and_an_address_is_not(name: str | None, expected: str) -> None:
    assert short(name) == expected


@pytest.mark.parametrize(
    ("one", "other", "expected"),
    [
        ("ex1", "EX1.contoso.example", True),
        ("ex1.contoso.example.", "EX1.contoso.example", True),
        ("ex1", "ex10", False),
        ("", "", False),
        ("10.0.0.5", "10.0.0.5", True),
        ("10.0.0.5", "10.0.0.6", False),
        ("10.0.0.5", "10", False),
        ("::ffff:10.0.0.5", "::ffff:10.0.0.6", False),
        ("mail.rome", "mail.oslo", False),
        ("ex1", Server("10.0.0.5", "EX1"), True),
        ("10.0.0.5", Server("10.0.0.5", "EX1"), True),
        ("10.0.0.6", Server("10.0.0.5", "EX1"), False),
        ("ex1.contoso.example", Server("ex1.management.example", "EX1"), True),
        ("mail.rome", Server("mail.oslo", "EX2"), False),
        (Server("mail.rome", "ex1"), Server("10.0.0.5", "EX1"), True),
        (Server("primary", "EX1"), Server("primary", "EX2"), False),
    ],
)
def test_the_computer_name_decides_where_it_was_read(one: Server | str, other: Server | str, expected: bool) -> None:
    assert (same_server(one, other), same_server(other, one)) == (expected, expected)
