# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The failure of a topology's role in a user's play, and the host that ends the run."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.filter.__internal.own_play import is_first_to_end
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.role_stop import stop_ends_playbook, stop_in_wave
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.run_end import due_at_end
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.run_state import RunState
from ansible_collections.mailops.exchange.tests.support.data.small_run import DONE, FAILED, READY, seen_by

LEFT = {"has_left_role": True}
GONE = {**FAILED, **LEFT}
UPDATING = {**READY, "status": "updating"}
NO_FAILBACK = {**DONE, **LEFT, "failback": "failed", "problems": ["It is offline."]}
SKIPPED = {**READY, **LEFT, "status": "skipped", "problems": ["A check."]}
LONG_FORM = {"run": {"in_apply": False}}
BOTH = ["ex1", "ex2"]
#: Case -> the run as ex2 sees it, and its batch; the beginning of why ex2 fails, and the other keys that are true.
CASES: dict[str, tuple[dict[str, Any], list[str], str, str]] = {
    "it is next": ({"ex1": DONE}, ["ex2"], "", ""),
    "it is updated": ({"others": {**DONE, **LEFT}}, ["ex2"], "", ""),
    "it is skipped": ({"ex2": SKIPPED}, ["ex2"], "", ""),
    "it has no turn": ({"ex1": {"status": "unprepared"}, "plan": {"turns": {}}}, ["ex2"], "", ""),
    "it has failed": ({"ex1": DONE, "ex2": GONE}, ["ex2"], "It failed.", "stops ends_run"),
    "its failback has failed": ({"ex1": DONE, "ex2": NO_FAILBACK}, ["ex2"], "It is offline.", "stops ends_run"),
    "the long form reports a failback later": ({"ex1": DONE, "ex2": NO_FAILBACK, **LONG_FORM}, ["ex2"], "", ""),
    "its whole batch has failed": ({"ex1": GONE, "ex2": GONE}, BOTH, "It failed.", "stops ends_run"),
    "another one is being updated": ({"ex1": UPDATING, "ex2": GONE}, BOTH, "It failed.", "stops"),
    "another one is on its way back": ({"ex1": FAILED, "ex2": GONE}, BOTH, "It failed.", "stops"),
    "it is done after another one has failed": ({"ex1": GONE, "ex2": {**DONE, **LEFT}}, ["ex2"], "", "stops ends_run"),
    "it is due after another one has failed": ({"ex1": GONE}, ["ex2"], "ex2 is skipped, because the update", "stops"),
    "it is due after a check": (
        {"ex1": SKIPPED},
        ["ex2"],
        "ex2 is skipped, because the run has stopped. A check",
        "stops",
    ),
    "it fails after the end of the run": ({"ex2": GONE, "run": {"started": False}}, ["ex2"], "It failed.", "stops"),
    "it comes too early in the long form": (LONG_FORM, ["ex2"], "ex2 is skipped, because ex1 is not prepared", "stops"),
    "an earlier update was cut short": ({"ex1": UPDATING}, ["ex2"], "", "stops needs_later_play"),
    "an update beside it was cut short": ({"ex1": UPDATING, "ex2": GONE}, ["ex2"], "It failed.", "stops"),
}


@pytest.mark.parametrize("case", CASES)
def test_what_the_role_does_in_a_play_of_a_user(case: str) -> None:
    run, batch, why, true_keys = CASES[case]
    stop = dict(stop_in_wave(seen_by("ex2", **run), batch))
    reason = str(stop.pop("why"))
    assert reason.startswith(why) is True, reason
    assert bool(reason) == bool(why), reason
    assert {key for key, value in stop.items() if value} == set(true_keys.split())


def test_a_refused_play_ends_the_run() -> None:
    stop = stop_in_wave(seen_by("ex1", ex1={**READY, **LEFT, "problems": ["No."]}), ["ex1"], refusal="No.")
    assert stop == {"stops": True, "why": "No.", "needs_later_play": False, "ends_run": True}


def test_a_refusal_is_told_once() -> None:
    assert stop_in_wave(seen_by("ex2"), BOTH, refusal="No.")["why"] == "ex2 is skipped for the same reason as ex1."


def test_only_one_host_ends_each_run() -> None:
    first, second = (RunState(began=began).plain() for began in (1.5, 2.5))
    assert [is_first_to_end(first, host) for host in ("ex2", "ex1", "ex2")] == [True, False, True]
    assert is_first_to_end(second, "ex1")


@pytest.mark.parametrize(
    ("batches", "is_free", "ex2", "ends"),
    [
        pytest.param([["ex1"], ["ex2"]], False, READY, False, id="the play has all servers"),
        pytest.param([["ex1"]], False, DONE, False, id="an earlier play had the other one"),
        pytest.param([["ex1", "idle"]], False, READY, True, id="a later play has the other one"),
        pytest.param([["ex1"], ["idle"]], True, READY, True, id="alone with strategy free"),
        pytest.param([["ex1", "idle"]], True, READY, False, id="several with strategy free"),
    ],
)
def test_when_a_stop_ends_the_playbook(batches: list[list[str]], is_free: bool, ex2: Any, ends: bool) -> None:
    hosts = seen_by("ex1", ex2=ex2, play=[host for batch in batches for host in batch])
    assert stop_ends_playbook(hosts, batches, is_free=is_free) is ends


def test_the_end_names_the_rescued_task_of_the_last_server() -> None:
    rescued = {"ansible_failed_task": {"name": "Mute"}}
    hosts = seen_by("ex1", ex1=DONE, results={"ex1": rescued, "ex2": rescued})
    still_open = due_at_end(hosts, [], closed=False, rehearsal=False)["still_open"]
    assert still_open.endswith("Not done: ex2. ex2 is not updated: the task 'Mute' has failed there, and was rescued.")
