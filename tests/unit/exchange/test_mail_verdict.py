# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A way into a server must prove as much after the update as before it."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.mail_verdict import (
    best_or_failure,
    best_or_untested,
    repeat_working_ways,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.mail_tests import (
    WAYS,
    MailTest,
    join_baselines,
    working_ways,
)


def sent(result: str) -> MailTest:
    return {"server": "ex1", "address": "", "result": result, "why": f"why {result}", "waiting": None}


def by_way(results: str) -> dict[str, str]:
    return dict(zip(WAYS, results.split(), strict=True))


@pytest.mark.parametrize(
    ("before", "after", "verdict"),
    [
        ("delivered delivered", "delivered delivered", "delivered"),
        ("delivered delivered", "stuck delivered", "stuck"),
        ("delivered delivered", "delivered refused", "refused"),
        ("delivered delivered", "delivered rejected", "refused"),
        ("delivered delivered", "delivered returned", "returned"),
        ("delivered delivered", "taken delivered", "lost"),
        ("delivered delivered", "untested delivered", "lost"),
        ("delivered delivered", "through through", "through"),
        ("delivered refused", "delivered refused", "delivered"),
        ("stuck delivered", "stuck delivered", "delivered"),
        ("delivered delivered", "delivered blocked", "refused"),
        ("delivered delivered", "delivered bypassed", "delivered"),
        ("untested delivered", "untested bypassed", "untested"),
        ("untested bypassed", "untested delivered", "delivered"),
        ("untested bypassed", "untested refused", "refused"),
        ("taken taken", "taken taken", "taken"),
        ("taken taken", "taken delivered", "delivered"),
        ("taken taken", "taken refused", "refused"),
    ],
)
def test_each_way_that_has_worked_must_prove_as_much(before: str, after: str, verdict: str) -> None:
    results = by_way(after)
    test = repeat_working_ways(working_ways(by_way(before)), lambda way, _: sent(results[way]), lambda *_: False)
    assert test["result"] == verdict


@pytest.mark.parametrize(
    ("results", "lenient", "strict"),
    [
        ("stuck through", "through", "through"),
        ("stuck bypassed", "untested", "stuck"),
        ("untested bypassed", "untested", "untested"),
        ("stuck refused", "untested", "stuck"),
        ("untested rejected", "untested", "refused"),
        ("untested untested", "untested", "untested"),
    ],
)
def test_without_a_baseline_the_better_way_counts(results: str, lenient: str, strict: str) -> None:
    tests = [sent(result) for result in results.split()]
    assert best_or_untested(tests)["result"] == lenient
    assert best_or_failure(tests)["result"] == strict


def test_an_untested_server_has_the_reason_of_each_way() -> None:
    why = best_or_untested([sent("untested"), sent("refused")])["why"]
    assert why == "why untested; no test message was accepted (why refused)"


def test_a_baseline_is_never_replaced_with_a_worse_one() -> None:
    joined = join_baselines({"ex1": by_way("delivered refused")}, {"ex1": by_way("stuck taken")})
    assert joined == {"ex1": by_way("delivered taken")}
