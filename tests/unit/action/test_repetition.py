# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A task that loses a response or WMI: how often it is repeated, and after which wait."""

from typing import Any, ClassVar
from unittest.mock import Mock

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.action import IN_TURN, HostAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.playbook_starts import APPLY
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting import repetition
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.preparations import MailStaysOffline
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.legacy_loader import legacy_for_node
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.progress import INSTALLED

from ...support.sessions.action_runner import FakeSession, make

LOST = ConnectionLost("the connection broke")
NO_WMI = Unreadable("WMI does not respond", fault="0x80070422")


def task(errors, *, is_repeatable=True, **variables):
    """Run a run's own task whose attempts raise these errors. Return its result, its attempts and its seconds."""
    attempts = Mock(side_effect=[*errors, {"changed": False}])

    class Action(HostAction):
        spec: ClassVar[dict[str, Any]] = {}
        repeatable = is_repeatable
        perform = attempts

    session = FakeSession()
    action = make(Action, {}, session)
    action._task.get_path = lambda: f"{APPLY}:1"
    started = session.clock.now()
    result = action.run(task_vars={"inventory_hostname": "n1", IN_TURN: True, **variables})
    return result, attempts.call_count, session.clock.now() - started


@pytest.fixture
def wmi_recovery(monkeypatch):
    """Return the stand-in for the wait for WMI, which finds that WMI was off and is back."""
    recovery = Mock(return_value=True)
    monkeypatch.setattr(repetition, "wait_for_wmi_recovery", recovery)
    return recovery


@pytest.mark.parametrize(
    ("losses", "fails", "attempts", "seconds"), [(1, False, 2, 30), (12, False, 13, 360), (13, True, 13, 360)]
)
def test_a_lost_response_is_resumed_twelve_times(losses, fails, attempts, seconds):
    result, *effort = task([LOST] * losses)

    assert result["failed"] is fails
    assert result["changed"] is True
    assert effort == [attempts, seconds]


def test_a_lost_response_ends_an_action_that_is_not_repeatable():
    result, attempts, seconds = task([LOST], is_repeatable=False)

    assert result["failed"] is True
    assert (attempts, seconds) == (1, 0)


@pytest.mark.parametrize("is_repeatable", [True, False])
def test_a_task_is_repeated_when_wmi_is_back(wmi_recovery, is_repeatable):
    result, attempts, _ = task([NO_WMI], is_repeatable=is_repeatable)

    assert result["failed"] is False
    assert attempts == 2


@pytest.mark.parametrize("second_error", [NO_WMI, LOST], ids=["WMI", "a lost response"])
def test_the_attempt_after_the_wait_for_wmi_is_the_last(wmi_recovery, second_error):
    result, attempts, _ = task([NO_WMI, second_error])

    assert result["failed"] is True
    assert (attempts, wmi_recovery.call_count) == (2, 1)


def test_a_fault_of_a_running_wmi_is_reported(wmi_recovery):
    wmi_recovery.return_value = False

    result, attempts, _ = task([NO_WMI])

    assert result["msg"] == "WMI does not respond."
    assert attempts == 1


NO_WAIT = {
    "another unreadable response": (Unreadable("no number"), {}),
    "the installer hangs": (NO_WMI, {INSTALLED: {"details": {"goes_on": True}}}),
    "mail is offline": (MailStaysOffline("n1 is down"), {}),
}


@pytest.mark.parametrize(("error", "variables"), NO_WAIT.values(), ids=NO_WAIT)
def test_other_failures_get_no_wait(wmi_recovery, error, variables):
    result, attempts, seconds = task([error], **variables)

    assert result["failed"] is True
    assert (attempts, seconds, wmi_recovery.call_count) == (1, 0, 0)


@pytest.mark.parametrize(("host", "is_legacy"), [("n1", True), ("ex1", False)])
def test_only_a_node_gets_the_legacy_code_for_its_silence(host, is_legacy):
    assert (legacy_for_node(host, {"n1": ["n2"], "n2": ["n1"]}) is not None) is is_legacy
