# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The comparison of a record with the witness, which ``bench`` makes after each ``apply``."""

import math
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.data.planner_world import World
from ansible_collections.mailops.exchange.tests.support.data.records import EPOCH, at, ended, rolled
from ansible_collections.mailops.exchange.tests.support.playbooks.mail_history import Loss, Subject
from ansible_collections.mailops.exchange.tests.support.playbooks.truth import hidden_losses

OUTAGES = [{"from": at(10), "to": at(20)}]
DOUBTED = {"servers": {"ex1": {"outages": OUTAGES, "not_known": "why"}}}
OPEN = {"servers": {"ex1": {"outages": [{"from": at(10), "to": None}]}}, "no_mail": {"ex1": "why"}}


@pytest.mark.parametrize(
    ("end", "run_id", "keys", "expected"),
    [
        pytest.param(20.5, "run", {}, [], id="within the tolerance"),
        pytest.param(22, "run", {}, ["lack 120 s"], id="too short"),
        pytest.param(22, "run", DOUBTED, [], id="with a caveat"),
        pytest.param(22, "", {}, [], id="arranged before the run"),
        pytest.param(22, "other", {}, [], id="begun in a run whose record is lost"),
        pytest.param(math.inf, "", {}, ["is done", "but lasts"], id="silent"),
        pytest.param(math.inf, "run", DOUBTED, ["is done"], id="a caveat is no alarm"),
        pytest.param(math.inf, "run", {"no_mail": {"ex1": "why"}}, ["but lasts", "lack"], id="an alarm is no outage"),
        pytest.param(math.inf, "run", OPEN, [], id="alarm and open outage"),
        pytest.param(math.inf, "run", {"due": ["ex1: mount Store (EX1)."]}, [], id="a task names the store"),
    ],
)
def test_what_a_record_hides(end: float, run_id: str, keys: dict[str, Any], expected: list[str]) -> None:
    world = World()
    world.server("ex1")
    record = ended(rolled(world)) | {"servers": {"ex1": {"outages": OUTAGES}}} | keys
    loss = Loss(Subject("servers", "ex1", ("ex1",), ("Store (EX1)",)), EPOCH + 600, EPOCH + 60 * end, run_id)
    complaints = [complaint for _name, complaint in hidden_losses(record, [loss], EPOCH + 6000)]
    assert len(complaints) == len(expected)
    assert all(words in complaint for words, complaint in zip(expected, complaints, strict=True))
