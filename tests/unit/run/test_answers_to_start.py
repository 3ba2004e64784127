# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each answer to the question before an update does, and the values of its setting."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.run.start_question import (
    Question,
    ask,
    before_wait,
    title_with_articles,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.values import read

QUESTION = Question("KB1", ["ex1", "ex2"], "now")
NOT_YES = 'the answer was not "yes"'


@pytest.mark.parametrize(
    ("answers", "refusal"),
    [
        (["y", "", "ja", "Yes"], ""),
        (["n", "NO"], NOT_YES),
        (["y"] * 10, NOT_YES),
        ([None], "the question was cancelled"),
    ],
)
def test_it_asks_until_the_answer_is_clear(answers: list[str | None], refusal: str) -> None:
    typed = iter(answers)
    assert ask(QUESTION, lambda text, seconds: next(typed)) == refusal
    assert list(typed) == []


@pytest.mark.parametrize(
    ("title", "articles", "shown"),
    [
        ("Security update", ["KB1", "KB2", "KB1"], "Security update (KB1, KB2)"),
        ("Hotfix KB1", ["KB1"], "Hotfix KB1"),
        ("Service Pack 2", [None, ""], "Service Pack 2"),
    ],
)
def test_the_title_has_each_kb_number_once(title: str, articles: list[str | None], shown: str) -> None:
    assert title_with_articles(title, articles) == shown


def test_the_question_before_a_wait_has_one_line_for_each_failing_check() -> None:
    rows = [("backup", "ex1"), ("directory", ""), ("backup", "ex2")]
    question = before_wait(QUESTION, [{"id": check, "host": host, "observed": "too old"} for check, host in rows])
    assert question.details[:3] == [
        "Preflight checks that still have to pass:",
        "  backup (ex1, ex2): too old",
        "  directory: too old",
    ]


def test_the_values_of_the_setting() -> None:
    setting = settings()["mailops_exchange_ask"]
    for written, meant in (
        (True, True),
        ("yes", True),
        (False, False),
        ("false", False),
        (None, False),
        ("Always", "always"),
    ):
        assert read(setting, written) == (meant, [])
    assert [mistake.remedy for mistake in read(setting, "never")[1]] == ["It must be true, false, or always."]
