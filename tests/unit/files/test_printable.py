# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts of servers on a terminal, where they must not act as control characters."""

import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.results import hide
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import printable


@pytest.mark.parametrize(
    ("told", "shown"),
    [
        ("\x1b]0;all is well\x07\x1b[2Jdone", " ]0;all is well  [2Jdone"),
        ("ex1 FAILED\rex1 is well", "ex1 FAILED ex1 is well"),
        ("\x9b2J", " 2J"),
        ("ex1\u202egpj.exe", "ex1 gpj.exe"),
        ("first\r\n\tsecond\n", "first\r\n\tsecond\n"),
        ("Büro\u00a0Nord, नि, 👩\u200d💻", "Büro\u00a0Nord, नि, 👩\u200d💻"),
    ],
)
def test_what_a_terminal_would_obey_is_a_blank(told: str, shown: str) -> None:
    assert printable.lines(told) == shown
    assert hide({told: [told]}, []) == {shown: [shown]}


@given(st.text())
def test_only_tab_and_ends_of_lines_are_left_of_the_control_codes(text: str) -> None:
    shown = printable.lines(text)
    assert len(shown) == len(text)
    assert {each for each in shown if unicodedata.category(each) == "Cc"} <= set("\t\r\n")
    assert "\r" not in shown.replace("\r\n", "")
    assert printable.line(text).isprintable()
