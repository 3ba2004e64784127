# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of ``make year`` that decide: what a year draws, what its operator reads, and which mails break a rule."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.tests.year import on_call, rules
from ansible_collections.mailops.exchange.tests.year.control_node import Mail
from ansible_collections.mailops.exchange.tests.year.months import WORDS, draw
from ansible_collections.mailops.exchange.tests.year.servers import Truth

LACKS = Truth({"ex1": ["KB5999901"]}, {}, [], set())
OUT = Truth({}, {"ex2": ["its node is paused"]}, ["ex2"], set())
DOWN = Truth({}, {"ex2": ["it is down"]}, [], {"ex2"})
PENDING = Truth({}, {}, ["post"], set())
PATCHED = 'exchange_patch_verdict{host="ex1",verdict="patched"} 1'
RERUN = "Fix the problems, then rerun:\n  ansible-playbook --vault-password-file x mailops.exchange.preflight\n"


@pytest.mark.parametrize("night", range(20810, 20830))
def test_a_year_has_many_kinds_of_mishaps_and_ends_calmly(night):
    months = draw(night)
    kinds = {each.kind for month in months for each in month.mishaps}
    assert months == draw(night) != draw(night + 1)
    assert len(months) == 12 and months[-1].calm and not months[-1].away
    assert len(kinds) >= len(WORDS) / 2 and {len(month.mishaps) for month in months} == {0, 1, 2}


@pytest.mark.parametrize(
    ("mail", "metrics", "truth", "broken"),
    [
        (Mail("verify", "success", "All 3 servers are patched"), "", LACKS, "succeeds without a warning"),
        (Mail("verify", "success", "WARNING: see the reasons"), PATCHED, LACKS, "the metrics call ex1 patched"),
        (Mail("verify", "success", "WARNING: see the reasons"), "", LACKS, ""),
        (Mail("verify", "exit-code", ""), "", LACKS, ""),
        (Mail("plan", "success", "OUT OF SERVICE: ex1 since 23:01, ex2 since 23:02."), "", OUT, ""),
        (Mail("plan", "success", "OUT OF SERVICE: ex1. Wave 1: ex2"), "", OUT, "ex2 is out of service"),
        (Mail("plan", "success", "\n" * rules.TOP + "OUT OF SERVICE: ex2."), "", OUT, "ex2 is out of service"),
        (Mail("apply", "exit-code", "OUT OF SERVICE: ex2."), "", OUT, "has not returned ex2"),
        (Mail("apply", "exit-code", "UNREACHABLE: ex2."), "", DOWN, ""),
        (Mail("apply", "signal", "OUT OF SERVICE: ex2."), "", OUT, ""),
        (Mail("apply", "signal", "Check the settings ..."), "", OUT, "ex2 is out of service"),
        (Mail("apply", "signal", "Check the settings ..."), "", DOWN, ""),
        (Mail("apply", "signal", "The preflight checks passed"), "", DOWN, "ex2 is out of service"),
        (Mail("apply", "exit-code", "7/18 Restart post, if needed"), "", PENDING, "with a restart pending"),
        (Mail("apply", "exit-code", "- post needs a restart"), "", PENDING, ""),
    ],
)
def test_a_misleading_mail_breaks_a_rule(mail, metrics, truth, broken):
    assert [broken in each for each in rules.broken_by(mail, metrics, truth)] == [True] * bool(broken)


@pytest.mark.parametrize(
    ("truth", "differences"), [(LACKS, []), (DOWN, []), (PENDING, []), (Truth({}, {}, [], set()), ["DB01 is on ex2"])]
)
def test_whatever_is_left_after_a_calm_month_breaks_a_rule(truth, differences):
    assert len([*rules.left_after_a_calm_month(truth, differences)]) == 1


def test_the_operator_takes_the_arguments_from_the_mail():
    text = f"    do: Read them\n    (https://support.microsoft.com/help/5999903), and confirm it.\n\n{RERUN}"
    assert on_call.read(text) == on_call.Advice([("confirm", "5999903")], "preflight")


@pytest.mark.parametrize("text", ["FAILED: it has not worked", f"    do: Make it work.\n\n{RERUN}"])
def test_a_failure_without_a_remedy_that_the_operator_can_follow_is_a_fault(text):
    with pytest.raises(on_call.CannotFollow):
        on_call.read(text)
