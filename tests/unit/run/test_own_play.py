# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which plays of a user can follow a plan, and the lines that the others get."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.own_play.written_plays import in_batches
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.own_play import (
    OwnPlay,
    order_refusal,
    play_refusal,
    smallest_batches,
)

WAVES = [["fe1", "fe2"], ["tools"], ["a1", "b1"], ["a2"]]
TURNS = {host: {"wave": number, "mates": [host], "set": None} for number, wave in enumerate(WAVES) for host in wave}
TURNS |= {host: {"wave": 0, "mates": WAVES[0], "set": "web"} for host in WAVES[0]}
TURNS["tools"]["tools"] = True
PLAN: Any = {"waves": WAVES, "front_waves": 1, "turns": TURNS, "hooks": []}


def refusal(batches: str, strategy: str = "linear", *, done: str = "fe1 fe2", plan: Any = PLAN, **more: bool) -> str:
    play = OwnPlay([batch.split() for batch in batches.split("|")], strategy, **more)
    return play_refusal(plan, play, done.split())


@pytest.mark.parametrize(
    ("batches", "strategy", "done", "words"),
    [
        ("fe1 fe2 | tools | a1 | b1 | a2", "linear", "", ""),
        ("b1 | a1 idle | a2 | tools", "linear", "fe1 fe2", ""),
        ("a1 b1 | a2", "free", "fe1 fe2", ""),
        ("a1 b1 | a2", "linear", "fe1 fe2", "need strategy free"),
        ("a1 | a2 | b1", "linear", "fe1 fe2", "b1 has to be updated before a2"),
        ("a1", "linear", "", "fe1 has to be updated before a1"),
        ("a1 b1 a2", "free", "fe1 fe2", "The batch is too large"),
        ("fe1 | fe2", "linear", "", "have to be updated together"),
        ("fe1 fe2", "ansible.builtin.host_pinned", "", "have to leave it together"),
    ],
)
def test_a_play_is_refused_for_its_first_mistake(batches: str, strategy: str, done: str, words: str) -> None:
    text = refusal(batches, strategy, done=done)
    assert words in text
    assert bool(text) == bool(words)


def test_no_server_waits_for_the_hooks_of_a_later_batch() -> None:
    assert "a1 runs the hooks before the wave of b1" in refusal("b1 | a1", plan={**PLAN, "hooks": ["before_wave"]})


def test_the_long_form_may_keep_strategy_linear() -> None:
    assert refusal("a1 b1 | a2", follows_start_run=False) == ""


def test_the_lines_to_write_follow_the_plan() -> None:
    sizes = smallest_batches(PLAN)
    assert sizes == [2, 1, 1, 1, 1]
    assert smallest_batches(PLAN, ["a1", "returned"]) == [1, *sizes]
    assert play_refusal(PLAN, OwnPlay(in_batches([host for wave in WAVES for host in wave], sizes), "linear")) == ""
    assert "\n  hosts: exchange_servers_to_update\n" in refusal("a2")
    assert "\n  serial: [2, 1, 1, 1, 1]\n" in refusal("a2", follows_start_run=False, group_is_in_order=False)


@pytest.mark.parametrize(
    ("serial", "sizes"),
    [(None, [5]), ([], [5]), (2, [2, 2, 1]), ([1, 3], [1, 3, 1]), ("50%", [2, 2, 1]), ([1, 0], [1, 4])],
)
def test_batches_are_those_of_ansible(serial: Any, sizes: list[int]) -> None:
    assert [len(batch) for batch in in_batches(list("abcde"), serial)] == sizes


@pytest.mark.parametrize(
    ("hosts", "order", "words"),
    [
        ("b1 a2", "inventory", ""),
        ("b1 a2", "sorted", "order: sorted, but b1 has to be updated before a2"),
        ("b1 a2", "reverse_sorted", ""),
        ("a1 a2", "reverse_inventory", "a1 has to be updated before a2"),
        ("a1 a2", "shuffle", "order: shuffle"),
        ("a1 b1", "shuffle", ""),
        ("idle a1 a2", "sorted", ""),
    ],
)
def test_the_keyword_order_is_refused_if_it_can_break_the_order_of_the_plan(hosts: str, order: str, words: str) -> None:
    text = order_refusal(PLAN, hosts.split(), order)
    assert words in text
    assert bool(text) == bool(words)
