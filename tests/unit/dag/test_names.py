# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names, as they are compared and as they are typed in Exchange Management Shell."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.names import copy_name, quote
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.wrapping import wrap_keeping_names


@pytest.mark.parametrize(
    ("name", "typed"),
    [
        ("DB01", "DB01"),
        ("DB-01.new_2", "DB-01.new_2"),
        ("Mailbox Database 1", "'Mailbox Database 1'"),
        ("Chief's mail", "'Chief''s mail'"),
        ("Chief\u2019s mail", "'Chief\u2019\u2019s mail'"),
        ("Sales [old]", "'Sales [old]'"),
        ("Büro", "'Büro'"),
        ("$home", "'$home'"),
        ("10kb", "'10kb'"),
        ("-Server", "'-Server'"),
        ("", "''"),
    ],
)
def test_a_name_has_its_quotes_where_it_needs_them(name: str, typed: str) -> None:
    assert quote(name) == typed


def test_the_name_of_a_copy_is_one_argument() -> None:
    assert copy_name("DB01", "EX2") == "DB01\\EX2"
    assert copy_name("Mailbox Database 1", "EX2") == "'Mailbox Database 1\\EX2'"


def test_a_name_that_is_typed_stays_on_one_line() -> None:
    line = "Resume-MailboxDatabaseCopy 'Mailbox Database 0124068637\\EX2'"
    text = f"Of Mailbox Database 0124068637 the servers' copies wait: resume them, that's all ({line})."
    for width in range(70, 100):
        lines = wrap_keeping_names(text, width)
        assert " ".join(lines) == text
        assert max(map(len, lines)) <= width
        assert any("'Mailbox Database 0124068637\\EX2'" in each for each in lines)
        assert "\n".join(lines).count("Mailbox Database 0124068637") == 2
