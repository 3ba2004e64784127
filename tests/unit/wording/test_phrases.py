# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists and counts within a sentence."""

from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.counts import format_count
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.lists import (
    join_names,
    join_with,
    list_or_count,
    summarise_names,
)

NAMES = ["A", "B", "C", "D"]


def test_a_list_is_whole_up_to_its_limit() -> None:
    assert join_names(NAMES, 4) == summarise_names(NAMES, 4) == list_or_count(NAMES, "servers", 4) == "A, B, C, D"


def test_a_longer_list_says_how_many_names_it_leaves_out() -> None:
    assert join_names(NAMES, 3) == "A, B, C and 1 more"
    assert summarise_names(NAMES, 3, shown=1) == "A and 3 others"
    assert list_or_count(NAMES, "servers", 3) == "4 servers"


def test_a_conjunction_comes_before_the_last_of_several_names() -> None:
    assert [join_with("or", NAMES[:length]) for length in range(4)] == ["", "A", "A or B", "A, B or C"]


def test_only_one_is_singular() -> None:
    assert [format_count(number, "server") for number in range(3)] == ["0 servers", "1 server", "2 servers"]
