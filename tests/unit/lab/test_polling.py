# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The detection of polling clients in the lab."""

import pytest

from ansible_collections.mailops.exchange.lab.polling import Asks, PollDetector


def rounds(questions: PollDetector, texts: list[str], count: int, generation: int = 1) -> list[int]:
    """Ask the queries ``count`` times, and return how many of each round count as polling."""
    waits = []
    for unused in range(count):
        found = 0
        for text in texts:
            found += questions.put(text, generation, small=True) is Asks.IN_VAIN
            questions.answered(text, generation, small=True)
        waits.append(found)
    return waits


@pytest.mark.parametrize("others", [0, 1, 30])
def test_each_round_of_small_questions_is_one_wait(others: int) -> None:
    texts = ["size", "size", *(f"service {number}" for number in range(others))]
    assert rounds(PollDetector(), texts, 8) == [0, 0, 1, 1, 1, 1, 1, 1]


def test_two_looks_at_the_same_are_no_wait() -> None:
    questions = PollDetector()
    assert rounds(questions, ["size", "size", "state"], 2) == [0, 0]
    assert rounds(questions, ["other"] * 2, 2) == [0, 0]


def test_a_whole_question_is_a_wait_when_it_comes_again() -> None:
    questions = PollDetector()
    assert questions.put("cluster group", 1, small=False) is Asks.ANEW
    questions.answered("cluster group", 1, small=False)
    assert questions.put("cluster group", 1, small=False) is Asks.IN_VAIN
    assert questions.put("cluster group", 2, small=False) is Asks.AGAIN


def test_time_passes_in_growing_steps_as_long_as_nothing_happens():
    """A client may repeat a query without waiting, so one wrong guess must not cost half an hour."""
    questions = PollDetector()
    assert [questions.patience(1, small=True) for unused in range(4)] == [60, 120, 240, 480]
    assert questions.patience(2, small=True) == 60
    assert questions.patience(2, small=False) == 3600
