# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A front-end whose Setup is reported as failed leaves its pool again, but only beside a confirmed member."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.run.pool_exit import ASKED, leaves_pool_again
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.pool_return import LEFT, UPDATED
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.progress import ROTATION
from ansible_collections.mailops.exchange.tests.support.data.small_run import DONE, seen_by

IN = {ROTATION: {"set": "web", "method": "nlb", "state": "in"}}
REJOINED = {**IN, LEFT: True, UPDATED: True}
TIMED_OUT = {ASKED: {"failed": True}}
UNCONFIRMED = {"unconfirmed_setups": [{"key": "sp2", "title": "SP2", "file": "confirm-sp2.txt"}]}


def report_of(host: str) -> dict[str, Any]:
    return {ASKED: {"failed": True, "details": {"failed_setup_of": host}}}


FAILED = REJOINED | report_of("ex1")
#: Case -> the variables of ex1, those of ex2, the facts of ex2's Exchange, and whether ex1 leaves.
CASES: dict[str, tuple[dict[str, Any], dict[str, Any], dict[str, Any], bool]] = {
    "the other one has had no update": (FAILED, IN, {}, True),
    "the other one has asked for it": (IN, IN | report_of("ex1"), {}, True),
    "a rerun has both answers": (IN | report_of("ex1"), IN | {ASKED: {"changed": False}}, UNCONFIRMED, True),
    "nobody has answered": (REJOINED | TIMED_OUT, IN, {}, False),
    "it has not rejoined": (IN | {LEFT: True} | report_of("ex1"), IN, {}, False),
    "the run switches no pool": (FAILED | {ROTATION: {"method": "none"}}, IN, {}, False),
    "both have failed": (FAILED, IN | report_of("ex2"), {}, False),
    "the other one's update has not ended": (FAILED, REJOINED | TIMED_OUT, {}, False),
    "the other one was not asked": (FAILED, IN, UNCONFIRMED, False),
    "the other one got no answer": (FAILED, IN | TIMED_OUT, UNCONFIRMED, False),
    "the other one has failed earlier": (FAILED, IN, {"failed_setup": "sp2-failed.txt"}, False),
    "the other one is out of the pool": (FAILED, {ROTATION: {"method": "nlb", "state": "out"}}, {}, False),
}


def leaves(first: dict[str, Any], second: dict[str, Any], exchange: dict[str, Any], **states: Any) -> bool:
    plan = {"load_balanced": {"web": ["ex1", "ex2"]}}
    facts = {"ex2": {"exchange": {"product": "2003", **exchange}}}
    return leaves_pool_again(seen_by(plan=plan, facts=facts, results={"ex1": first, "ex2": second}, **states))


@pytest.mark.parametrize(("first", "second", "exchange", "expected"), CASES.values(), ids=CASES)
def test_who_leaves(first: dict[str, Any], second: dict[str, Any], exchange: dict[str, Any], expected: bool) -> None:
    assert leaves(first, second, exchange) is expected


def test_it_leaves_beside_a_member_whose_update_is_done() -> None:
    assert leaves(FAILED, REJOINED, {}, ex2=DONE)
