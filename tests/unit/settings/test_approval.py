# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Approvals under a wrong name: they are detected, while custom variables are ignored."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import digest_line
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.misspelled_approval import approves_by_mistake
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.values import read

DIGEST = "3f9c" * 16


@pytest.mark.parametrize(
    ("name", "value"),
    [
        *((name, "whatever") for name in ("aproved_plan", "approved-plan", "APPROVED_PLAN", "approvedPlan")),
        *((name, "whatever") for name in ("approved_plans", "plan_approved", "approved_digest")),
        *((name, DIGEST) for name in ("approved", "plan", "digest", "approval", "change_approved")),
        ("plan", f"Plan {DIGEST}"),
    ],
)
def test_meant_as_an_approval(name: str, value: str) -> None:
    assert approves_by_mistake(name, value)


@pytest.mark.parametrize(
    ("name", "value"),
    [
        *(
            (name, DIGEST)
            for name in ("approved_plan", "mailops_exchange_approved_plan", "exchange_roll_approved_plan")
        ),
        *((name, "CHG0031") for name in ("approved_by", "approved_change", "approved_plan_id", "plan", "approved")),
        ("package_sha256", DIGEST),
        ("approved_digest", ""),
    ],
)
def test_an_approval_that_counts_and_what_is_none(name: str, value: str) -> None:
    assert not approves_by_mistake(name, value)


def test_the_whole_line_of_the_plan_can_be_pasted() -> None:
    setting = settings()[f"{PREFIX}approved_plan"]
    line = digest_line({"digest": DIGEST})
    assert line.split()[:2] == ["Plan", DIGEST]
    for pasted in (line, line.removeprefix("Plan ")):
        assert read(setting, pasted) == (DIGEST, [])
        assert approves_by_mistake("plan", pasted)
